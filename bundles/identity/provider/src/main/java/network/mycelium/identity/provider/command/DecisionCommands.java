package network.mycelium.identity.provider.command;

import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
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
import network.mycelium.libp2p.Multiaddr;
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

/// `network:` what whoever the charter names decides about members, and proofs of what was decided.
@Component(service = CommandGroup.class)
public final class DecisionCommands implements CommandGroup {
    private static final int MAX_DAYS = 36_500;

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
        return CommandList.of(
                        "network",
                        List.of(
                                Command.of(
                                                "exclude",
                                                "NAME REASON [--days N]",
                                                "Have a member cut off on every node",
                                                2,
                                                2)
                                        .valued("--days"),
                                Command.of("include", "NAME [REASON]", "End an exclusion", 1, 2),
                                Command.of(
                                                "admit",
                                                "PEER NAME [--access LEVEL] [--roles R,...] [--labels K=V,...]",
                                                "Have a node let in that has no ticket; it comes by `network enter`",
                                                2,
                                                2)
                                        .valued("--access", "--roles", "--labels"),
                                Command.of(
                                        "enter",
                                        "GENESIS-FILE ADDRESS",
                                        "Take this node's place in a network that let it in",
                                        2,
                                        2),
                                Command.of(
                                        "prove", "KIND KEY FILE", "Write a proof that something holds to a file", 3, 3),
                                Command.of(
                                                "verify-proof",
                                                "FILE [--genesis FILE]",
                                                "Check a proof, on a node that need not belong to the network",
                                                1,
                                                1)
                                        .valued("--genesis")))
                .usesKey("exclude", "include", "admit", "enter")
                .localOnly("enter", "prove", "verify-proof");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "exclude" -> exclude(a);
            case "include" -> include(a);
            case "admit" -> admit(a);
            case "enter" ->
                "This node is a member of %s."
                        .formatted(identity.enter(NetworkArguments.document(a.path(0)), a.word(1, Multiaddr::parse))
                                .name());
            case "prove" -> prove(a);
            case "verify-proof" -> verify(a);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return command.equals("include") && kind.equals("NAME") && statements != null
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
        int days = a.number("--days", MAX_DAYS);
        if (days < 1 || days > MAX_DAYS) {
            throw new UsageException("Somebody is excluded for 1 to %d days.".formatted(MAX_DAYS));
        }
        return told(office().exclude(identity.named(a.word(0)).peer(), a.word(1), new byte[0], Duration.ofDays(days)));
    }

    private Object include(Arguments a) throws Exception {
        Member member = NetworkArguments.anyMember(identity, a.word(0));
        if (!isExcluded(member)) {
            throw new IllegalArgumentException(
                    member.revoked()
                            ? "%s is revoked, not excluded; `network readmit` lets it in again."
                                    .formatted(member.name())
                            : "%s is not excluded.".formatted(member.name()));
        }
        return told(office().include(member.peer(), a.word(1, "")));
    }

    private boolean isExcluded(Member member) {
        Statements said = NetworkIdentity.needed(statements);
        return member.keys()
                .flatMap(key -> said.find(MemberDecisions.EXCLUSION, key.toString()).stream())
                .anyMatch(exclusion -> Exclusion.excludes(exclusion.body()));
    }

    private Object admit(Arguments a) throws Exception {
        return told(office().admit(
                        a.word(0, PeerId::parse),
                        a.word(1),
                        Access.parse(a.option("--access", "standard")),
                        a.list("--roles", "hypha"),
                        a.pairs("--labels")));
    }

    private Object prove(Arguments a) throws Exception {
        Files.write(a.path(2), NetworkIdentity.needed(statements).prove(a.word(0), a.word(1)));
        return "Written to %s; `mycelium verify-proof` checks it anywhere.".formatted(a.word(2));
    }

    private Object verify(Arguments a) throws Exception {
        Proven proven = identity.verify(NetworkArguments.document(a.path(0)));
        if (a.has("--genesis")) {
            String network = Hash.sha256(NetworkArguments.document(a.path(a.option("--genesis", ""))))
                    .toString();
            if (!network.equals(proven.network().id())) {
                throw new UsageException("The proof is of the network %s, not of %s."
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
