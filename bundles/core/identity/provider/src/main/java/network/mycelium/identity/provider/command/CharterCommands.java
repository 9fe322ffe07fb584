package network.mycelium.identity.provider.command;

import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.TEXT;
import static network.mycelium.node.command.ValueType.integer;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.Charters;
import network.mycelium.identity.Charters.Change;
import network.mycelium.identity.Charters.Charter;
import network.mycelium.identity.Charters.Keep;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network charter` and `network sign`: the operators, and how many must sign what.
@Component(service = CommandGroup.class)
public final class CharterCommands implements CommandGroup {
    static final String TOPIC = "Charter and keys";

    private static final int MAX_CODES = 16;

    private final NetworkIdentity identity;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Charters charters;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Host host;

    @Activate
    public CharterCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        CommandBuilder charter = Command.named(
                        "charter", "Show or change the charter: the operators, and who must sign what")
                .option("--code FILE", PATH, NetworkArguments.CODES)
                .usesKey()
                .localOnly()
                .example("add birch --code codes.txt");
        changes().forEach(charter::subcommand);
        others().forEach(charter::subcommand);
        Command sign = Command.named("sign", "Show an exported charter, and sign it offline with recovery codes")
                .argument("FILE", PATH, "The file that `network charter export` wrote; the signatures are added to it")
                .option("--code FILE", PATH, NetworkArguments.CODES)
                .example("next.charter --code codes.txt")
                .runs(this::signExported);
        return CommandList.of("network", charter.runs(this::present), sign).topic(TOPIC);
    }

    private List<Command> changes() {
        Command add = changing("add", "Add an operator")
                .argument("MEMBER", "Name of the member, or the name to give to PEER")
                .argument("[PEER]", NetworkArguments.PEER, "Peer ID of a node that is not a member")
                .example("birch --code codes.txt")
                .runs((a, out) -> change(add(a), a, out));
        Command remove = keeping(aboutOperator("remove", "Remove an operator"))
                .option("--stay", "Keep the node as an ordinary member")
                .example("birch --keep all")
                .runs((a, out) -> change(new Change.Remove(operator(a), keep(a), a.has("--stay")), a, out));
        Command replace = keeping(aboutOperator("replace", "Replace an operator's key"))
                .argument("PEER", NetworkArguments.PEER, "Peer ID of the new key")
                .example("birch " + NetworkArguments.SOME_PEER + " --keep before:2026-05-01T12:00:00Z")
                .runs((a, out) ->
                        change(new Change.Replace(operator(a), a.get("PEER", PeerId.class), keep(a)), a, out));
        Command rename = aboutOperator("rename", "Change the name of an operator")
                .argument("NAME", "The new name")
                .example("founder oak --code codes.txt")
                .runs((a, out) -> change(new Change.Rename(operator(a), a.text("NAME")), a, out));
        Command rule = changing("rule", "Set who must sign statements of a kind")
                .argument("KIND,...", "Kinds of statement, or * for all without a rule of their own")
                .argument("N", integer(0, 99).or("quorum"), "Number of operators, or quorum for the validators")
                .option("--validators MEMBER,...", "The members that validate. Default: the current validators")
                .example("directive 2")
                .example("directive quorum --validators oak,birch,elm,ash")
                .runs(this::rule);
        Command close = changing("close", "Replace all past signatures with one list of the statements in effect")
                .alias("checkpoint")
                .example("--code codes.txt")
                .runs((a, out) -> change(new Change.Close(), a, out));
        Command rebase = withHash(changing("rebase", "Propose the changes of a charter that lost a fork again"))
                .runs((a, out) -> change(new Change.Rebase(a.text("HASH")), a, out));
        Command codes = changing("new-codes", "Replace the recovery codes")
                .argument("[N]", integer(0, MAX_CODES), "Number of codes. Default: as many as the charter has")
                .requiredOption("--recovery-file FILE", PATH, "Write the codes to this new file")
                .example("--recovery-file new-codes.txt --code codes.txt")
                .runs(this::newCodes);
        return List.of(add, remove, replace, rename, rule, close, rebase, codes);
    }

    private List<Command> others() {
        return List.of(
                Command.named("log", "List past, proposed and rival charters").runs(a -> CharterOutput.log(office())),
                withHash(changing("sign", "Sign a proposed charter")).runs(this::sign),
                withHash(Command.named("pin", "Choose the charter that this node follows after a fork"))
                        .runs(this::pin),
                Command.named("check-code", "Verify recovery codes from --code or standard input")
                        .runs(this::checkCode),
                Command.named("export", "Write a proposed charter to a file for offline signing")
                        .argument("HASH", "The first digits of the charter's hash")
                        .argument("FILE", PATH, "The file to write")
                        .example("a5a2c3ec6dbe next.charter")
                        .runs(this::export),
                Command.named("import", "Import a charter that was signed offline")
                        .argument("FILE", PATH, "The file that `network sign` has signed")
                        .example("next.charter")
                        .runs(a -> CharterOutput.state(office().take(NetworkArguments.document(a.file("FILE"))))));
    }

    private static CommandBuilder changing(String name, String summary) {
        return Command.named(name, summary).option("--dry-run|--preview", "Show the effect and sign nothing");
    }

    private static CommandBuilder aboutOperator(String name, String summary) {
        return changing(name, summary).argument("OPERATOR", "Name or peer ID of the operator");
    }

    private static CommandBuilder keeping(CommandBuilder command) {
        return command.requiredOption(
                        "--keep KEEP",
                        TEXT.or("all", "none"),
                        "Which of its statements stay in effect: all, none, before:TIME (by arrival on this node), or a file with KIND KEY on each line")
                .option("--drop-revocations", "Also invalidate the revocations that it signed");
    }

    private static CommandBuilder withHash(CommandBuilder command) {
        return command.argument("HASH", "The first digits of the charter's hash")
                .example("a5a2c3ec6dbe");
    }

    private Charters office() {
        return NetworkIdentity.needed(charters);
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return NetworkArguments.names(identity, kind);
    }

    private Object present(Arguments a) {
        return Table.single(CharterOutput.values(office().present(), office().alarms()));
    }

    private Change add(Arguments a) {
        String name = a.text("MEMBER");
        PeerId peer = a.has("PEER")
                ? a.get("PEER", PeerId.class)
                : identity.named(name).peer();
        return new Change.Add(identity.member(peer).map(m -> m.name()).orElse(name), peer);
    }

    private PeerId operator(Arguments a) {
        String nameOrPeer = a.text("OPERATOR");
        return office().present().operators().stream()
                .filter(o -> o.name().equals(nameOrPeer) || o.peer().toString().equals(nameOrPeer))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no operator %s; `network charter` lists them.".formatted(nameOrPeer)))
                .peer();
    }

    private Object rule(Arguments a, PrintStream out) throws Exception {
        Charter before = office().present();
        List<PeerId> validators = a.has("--validators")
                ? a.list("--validators", "").stream()
                        .map(name -> identity.named(name).peer())
                        .toList()
                : null;
        var change = new Change.Decide(a.text("KIND"), a.is("N", "quorum") ? 0 : a.number("N"), validators);
        Object state = change(change, a, out);
        if (change.operators() == 0 && !a.has("--json")) {
            List<String> idle = (validators == null ? before.validators() : validators)
                    .stream()
                            .filter(peer -> !runsValidator(peer))
                            .map(peer ->
                                    identity.member(peer).map(m -> m.name()).orElse(peer.toString()))
                            .toList();
            QuorumWarnings.of(before.rules(), Set.copyOf(a.list("KIND", "")), idle)
                    .forEach(out::println);
        }
        return state;
    }

    /// By the protocols that it offers. A member that this node never talked to is given the benefit of the doubt.
    private boolean runsValidator(PeerId peer) {
        Host self = host;
        if (self == null) {
            return true;
        }
        Collection<String> protocols = peer.equals(self.id())
                ? self.protocols()
                : self.peer(peer).map(PeerInfo::protocols).orElse(Set.of());
        return protocols.isEmpty() || protocols.stream().anyMatch(name -> name.startsWith("/mycelium/bft/"));
    }

    private static Keep keep(Arguments a) throws IOException {
        boolean revocations = !a.has("--drop-revocations");
        String what = a.text("--keep");
        if (what.equals("all")) {
            return new Keep(null, null, revocations);
        }
        if (what.equals("none")) {
            return new Keep(null, Set.of(), revocations);
        }
        if (what.startsWith("before:")) {
            try {
                return new Keep(Instant.parse(what.substring("before:".length())), null, revocations);
            } catch (DateTimeParseException e) {
                throw new UsageException(
                        "Invalid --keep \"%s\": expected a time such as before:2026-05-01T12:00:00Z.".formatted(what),
                        e);
            }
        }
        if (what.isEmpty()) {
            throw new UsageException("Invalid --keep \"\": expected all, none, before:TIME or a file.");
        }
        Set<String> only = NetworkArguments.lines(a.path(what)).stream()
                .map(line -> line.replaceFirst("\\s+", " "))
                .collect(Collectors.toSet());
        return new Keep(null, only, revocations);
    }

    private Object change(Change change, Arguments a, PrintStream out) throws Exception {
        return change(change, NetworkArguments.codes(a), a, out);
    }

    private Object change(Change change, List<String> codes, Arguments a, PrintStream out) throws Exception {
        CharterOutput.show(office().preview(change), out, a.has("--json"));
        return a.has("--dry-run") ? null : CharterOutput.state(office().propose(change, codes));
    }

    /// The codes are on the disk before the charter that names them can hold.
    private Object newCodes(Arguments a, PrintStream out) throws Exception {
        Path file = a.file("--recovery-file");
        int number = a.number("N", office().present().recovery().size());
        List<Charters.RecoveryCode> codes = office().newCodes(number);
        if (!a.has("--dry-run")) {
            NetworkArguments.writeCodes(
                    NetworkArguments.ownersFile(file),
                    codes.stream().map(Charters.RecoveryCode::words).toList());
        }
        var change = new Change.Recovery(
                codes.stream().map(Charters.RecoveryCode::key).toList());
        // A majority of the new charter's keys must sign it too.
        List<String> signing = new ArrayList<>(NetworkArguments.codes(a));
        codes.forEach(code -> signing.add(code.words()));
        Object state = change(change, signing, a, out);
        return state == null ? null : state + " The new codes are in %s; keep them off this host.".formatted(file);
    }

    private Object signExported(Arguments a) throws Exception {
        Path file = a.file("FILE");
        List<String> codes = NetworkArguments.codes(a);
        NetworkIdentity.ExportedCharter exported = identity.signExported(NetworkArguments.document(file), codes);
        if (!codes.isEmpty()) {
            AtomicFiles.write(file, exported.file());
        }
        Map<String, Object> values = CharterOutput.values(exported.charter(), List.of());
        values.remove("alarms");
        values.put(
                "signed by", exported.signers().stream().map(PeerId::toString).toList());
        return Table.single(values);
    }

    private Object sign(Arguments a, PrintStream out) throws Exception {
        if (!a.has("--json")) {
            office().undoes(a.text("HASH"))
                    .forEach(other -> out.printf(
                            "This node already signed %s, another successor of the same charter. If that is in effect on unreachable nodes, this charter undoes it there.%n",
                            other.substring(0, CharterOutput.BRIEF)));
        }
        boolean holds =
                office().path().stream().anyMatch(charter -> charter.hash().startsWith(a.text("HASH")));
        if (!holds) {
            CharterOutput.show(office().preview(a.text("HASH")), out, a.has("--json"));
        }
        return a.has("--dry-run")
                ? null
                : CharterOutput.state(office().sign(a.text("HASH"), NetworkArguments.codes(a)));
    }

    private Object pin(Arguments a) throws Exception {
        String hash = a.text("HASH");
        office().pin(hash);
        return "This node is pinned to charter %s and ignores its rivals.".formatted(hash.toLowerCase(Locale.ROOT));
    }

    private Object checkCode(Arguments a) throws Exception {
        List<String> codes = a.has("--code") ? NetworkArguments.codes(a) : List.of(a.firstLineOf("-"));
        for (String code : codes) {
            if (!office().checkCode(code)) {
                throw new IllegalArgumentException("A recovery code does not belong to the current charter.");
            }
        }
        return "Valid recovery codes of the current charter: %d.".formatted(codes.size());
    }

    private Object export(Arguments a) throws Exception {
        Path file = a.file("FILE");
        Files.write(file, office().export(a.text("HASH")));
        return "Written to %s. Sign it with `network sign`, then run `network charter import`.".formatted(file);
    }
}
