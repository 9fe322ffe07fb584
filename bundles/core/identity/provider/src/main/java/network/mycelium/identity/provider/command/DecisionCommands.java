package network.mycelium.identity.provider.command;

import static java.time.temporal.ChronoUnit.DAYS;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.duration;

import java.nio.file.Files;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.Proven;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import network.mycelium.identity.Statements;
import network.mycelium.identity.core.member.Exclusion;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The `network` commands that admit and exclude members by decision, and prove decisions.
@Component(service = CommandGroup.class)
public final class DecisionCommands implements CommandGroup {
    private static final String LONGEST = "36500d";

    private final NetworkIdentity identity;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile MemberDecisions decisions;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<StatementDescriber> describers = List.of();

    @Activate
    public DecisionCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        Command exclude = Command.named("exclude", "Block a member on all nodes without revoking its certificate")
                .argument("MEMBER", NetworkArguments.MEMBER)
                .argument("REASON", "The reason, which is signed with the decision")
                .option(
                        "--duration|--days DURATION",
                        duration(DAYS).between("1s", LONGEST).orElse(LONGEST),
                        "How long the exclusion lasts")
                .usesKey()
                .example("birch 'sends corrupt blocks' --duration 7d")
                .runs(this::exclude);
        Command include = Command.named("include", "End the exclusion of a member")
                .argument("MEMBER", NetworkArguments.MEMBER)
                .argument("[REASON]", "The reason, which is signed with the decision")
                .usesKey()
                .example("birch 'disk replaced'")
                .runs(this::include);
        Command admit = NetworkArguments.withTerms(
                        Command.named("admit", "Admit a node by its peer ID, without a ticket"))
                .details("The node then joins with `network enter`.")
                .argument("PEER", NetworkArguments.PEER, "Peer ID of the node")
                .argument("NAME", "Name of the new member")
                .usesKey()
                .example(NetworkArguments.SOME_PEER + " birch --labels zone=a")
                .runs(this::admit);
        Command prove = NetworkArguments.withStatement(
                        Command.named("prove", "Write a proof that a statement is in effect to a file"))
                .alias("export-proof")
                .argument("FILE", PATH, "The file to write")
                .topic(StatementCommands.TOPIC)
                .example("directive weather weather.proof")
                .runs(this::prove);
        Command verify = Command.named("verify-proof", "Verify a proof; this node need not be a member")
                .argument("FILE", PATH, "The file that `network prove` wrote")
                .option("--genesis FILE", PATH, "Require the proof to belong to the network of this genesis document")
                .topic(StatementCommands.TOPIC)
                .example("weather.proof --genesis home.genesis")
                .runs(this::verify);
        return CommandList.of("network", exclude, include, admit, prove, verify).topic("Members");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return command.equals("include") && kind.equals("MEMBER") && statements != null
                ? identity.members().stream()
                        .filter(this::isExcluded)
                        .map(Member::name)
                        .toList()
                : NetworkArguments.names(identity, kind);
    }

    private MemberDecisions office() {
        return NetworkIdentity.needed(decisions);
    }

    private String told(Statement said) {
        return NetworkIdentity.needed(statements).told(said.kind(), said.key());
    }

    private Object exclude(Arguments a) throws Exception {
        PeerId peer = identity.named(a.text("MEMBER")).peer();
        return told(office().exclude(peer, a.text("REASON"), new byte[0], a.duration("--duration")));
    }

    private Object include(Arguments a) throws Exception {
        Member member = NetworkArguments.anyMember(identity, a.text("MEMBER"));
        if (!isExcluded(member)) {
            throw new IllegalArgumentException(
                    member.revoked()
                            ? "%s is revoked, not excluded. Use `network readmit`.".formatted(member.name())
                            : "%s is not excluded.".formatted(member.name()));
        }
        return told(office().include(member.peer(), a.option("REASON", "")));
    }

    private boolean isExcluded(Member member) {
        Statements said = NetworkIdentity.needed(statements);
        return member.keys()
                .flatMap(key -> said.find(MemberDecisions.EXCLUSION, key.toString()).stream())
                .anyMatch(exclusion -> Exclusion.excludes(exclusion.body()));
    }

    private Object admit(Arguments a) throws Exception {
        return told(office().admit(
                        a.get("PEER", PeerId.class),
                        a.text("NAME"),
                        a.get("--access", Access.class),
                        NetworkArguments.roles(a),
                        a.pairs("--labels")));
    }

    private Object prove(Arguments a) throws Exception {
        Files.write(a.file("FILE"), NetworkIdentity.needed(statements).prove(a.text("KIND"), a.text("KEY")));
        return "Written to %s; `mycelium verify-proof` checks it anywhere.".formatted(a.file("FILE"));
    }

    private Object verify(Arguments a) throws Exception {
        Proven proven = identity.verify(NetworkArguments.document(a.file("FILE")));
        if (a.has("--genesis")) {
            String network =
                    Hash.sha256(NetworkArguments.document(a.file("--genesis"))).toString();
            if (!network.equals(proven.network().id())) {
                throw new UsageException("The proof belongs to network %s, not to %s."
                        .formatted(proven.network().id(), network));
            }
        }
        Statement said = proven.statement();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("network", proven.network().name());
        values.put("id", proven.network().id());
        values.put("kind", said.kind());
        values.put("key", said.key());
        values.put("number", said.sequence());
        values.put("detail", StatementDescriber.describe(describers, said));
        values.put("said", said.issued());
        values.put("holds by charter", proven.charter());
        values.put("signers", said.signers().stream().map(PeerId::toString).toList());
        return Table.single(values);
    }
}
