package network.mycelium.identity.provider.command;

import static network.mycelium.node.command.ValueType.PATH;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import network.mycelium.identity.Statements;
import network.mycelium.identity.Statements.Proposal;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// What operators sign together: `network:proposals`, `approve`, `fallen`, `endorse`.
@Component(service = CommandGroup.class)
public final class StatementCommands implements CommandGroup {
    static final String TOPIC = "Proposals";

    private static final int BRIEF = 12;

    private final NetworkIdentity identity;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Host host;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<StatementDescriber> describers = List.of();

    @Activate
    public StatementCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        Command proposals = Command.named(
                        "proposals", "List the statements that need more signatures, with their content")
                .access(Access.READ_ONLY)
                .answers("[kind, key, number:integer, signers:texts, id, proposed by, state, detail:texts]")
                .runs(a -> proposals(said()));
        Command approve = NetworkArguments.withStatement(Command.named("approve", "Sign a proposal"))
                .option("--id ID", "ID of the proposal, if several have this kind and key")
                .usesKey()
                .example("directive weather")
                .runs(a -> approve(
                        said(),
                        a.text("KIND"),
                        a.text("KEY"),
                        a.option("--id", "").toLowerCase(Locale.ROOT)));
        Command export = NetworkArguments.withStatement(
                        Command.named("export-proposal", "Write a proposal or statement to a file for an offline node"))
                .argument("FILE", PATH, "The file to write")
                .example("directive weather weather.proposal")
                .runs(this::export);
        Command take = Command.named("import-proposal", "Import a proposal or statement that another node exported")
                .argument("FILE", PATH, "The file that `network export-proposal` wrote")
                .example("weather.proposal")
                .runs(a -> table(said().take(NetworkArguments.document(a.file("FILE")))));
        Command fallen = Command.named(
                        "fallen", "List statements that became invalid when a charter change removed their signers")
                .alias("invalidated")
                .access(Access.READ_ONLY)
                .answers("[kind, key, number:integer, signers:texts, detail:texts]")
                .runs(a -> table(said().fallen()));
        Command endorse = Command.named(
                        "endorse", "Co-sign statements so that they outlast the removal of their signer")
                .argument("[KIND]", "Kind of the statement, such as directive")
                .argument("[KEY]", "Key of the statement, such as a component's name")
                .option("--signed-by NAME-OR-PEER", "Endorse all statements of this operator except certificates")
                .usesKey()
                .example("directive weather")
                .example("--signed-by birch")
                .runs(a -> a.has("--signed-by") ? endorseAll(said(), a.text("--signed-by")) : endorse(said(), a));
        return CommandList.of("network", proposals, approve, export, take, fallen, endorse)
                .topic(TOPIC);
    }

    private Statements said() {
        return NetworkIdentity.needed(statements);
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return NetworkArguments.names(identity, kind);
    }

    private Table table(List<Statement> all) {
        Table table = Table.of("kind", "key", "number", "signers", "detail");
        all.forEach(s ->
                table.row(s.kind(), s.key(), s.sequence(), signers(s), StatementDescriber.describe(describers, s)));
        return table;
    }

    private static List<String> signers(Statement statement) {
        return statement.signers().stream().map(PeerId::toString).toList();
    }

    private Table proposals(Statements said) {
        Table table = Table.of("kind", "key", "number", "signers", "id", "proposed by", "state", "detail");
        for (Proposal proposal : said.pending()) {
            Statement s = proposal.statement();
            List<String> names = s.signers().stream()
                    .map(peer -> identity.member(peer).map(Member::name).orElse(peer.toString()))
                    .toList();
            table.row(
                    s.kind(),
                    s.key(),
                    s.sequence(),
                    signers(s),
                    brief(proposal),
                    String.join(", ", names),
                    proposal.state(),
                    StatementDescriber.describe(describers, s));
        }
        return table;
    }

    private static String brief(Proposal proposal) {
        return proposal.id().substring(0, Math.min(BRIEF, proposal.id().length()));
    }

    private Object approve(Statements said, String kind, String key, String id) throws Exception {
        List<Proposal> rivals = said.pending().stream()
                .filter(one -> one.approvable() && one.id().startsWith(id))
                .filter(one -> one.statement().kind().equals(kind)
                        && one.statement().key().equals(key))
                .toList();
        if (rivals.size() > 1) {
            List<String> lines = rivals.stream()
                    .map(one -> "  --id %s: %s"
                            .formatted(
                                    brief(one),
                                    String.join(", ", StatementDescriber.describe(describers, one.statement()))))
                    .toList();
            throw new IllegalArgumentException("There are %d proposals for %s %s. Choose one:\n%s"
                    .formatted(rivals.size(), kind, key, String.join("\n", lines)));
        }
        said.approve(kind, key, rivals.isEmpty() ? id : rivals.getFirst().id());
        return said.waits(kind, key) ? "Signed; more signatures are required." : "Signed; the change is in effect.";
    }

    private static Object endorse(Statements said, Arguments a) throws Exception {
        Statement statement = said.endorse(a.text("KIND"), a.text("KEY"));
        return said.told(statement.kind(), statement.key());
    }

    /// Certificates stay the operators' own decisions, one at a time. What cannot be endorsed stops nothing else.
    private Object endorseAll(Statements said, String who) throws Exception {
        PeerId signer = NetworkArguments.signer(identity, who);
        int endorsed = 0;
        List<String> refused = new ArrayList<>();
        for (Statement statement : said.signedBy(signer)) {
            boolean certificate =
                    statement.kind().equals("member") || statement.kind().equals("renewal");
            if (certificate || statement.signers().stream().anyMatch(this::isSelf)) {
                continue;
            }
            try {
                said.endorse(statement.kind(), statement.key());
                endorsed++;
            } catch (IdentityException e) {
                refused.add("%s %s: %s".formatted(statement.kind(), statement.key(), e.getMessage()));
            }
        }
        String done = "Endorsed %d statements of %s.".formatted(endorsed, who);
        if (!refused.isEmpty()) {
            throw new IllegalStateException(
                    "%s %d failed:\n%s".formatted(done, refused.size(), String.join("\n", refused)));
        }
        return done;
    }

    private boolean isSelf(PeerId peer) {
        Host there = host;
        return there != null && there.id().equals(peer);
    }

    private Object export(Arguments a) throws Exception {
        Files.write(a.file("FILE"), said().export(a.text("KIND"), a.text("KEY")));
        return "Written to %s. Run `network import-proposal` on the other node.".formatted(a.file("FILE"));
    }
}
