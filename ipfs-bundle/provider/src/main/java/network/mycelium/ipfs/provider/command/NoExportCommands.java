package network.mycelium.ipfs.provider.command;

import static network.mycelium.ipfs.ContentSharing.NO_EXPORT;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import network.mycelium.identity.Statements;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.libp2p.multiformats.Cid;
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

/// `ipfs:no-export` marks content that must not leave the network. The body of a mark is its reason.
@Component
public final class NoExportCommands implements CommandGroup, StatementDescriber {
    private static final Duration FOREVER = Duration.ofDays(100 * 365);
    private static final int MAX_REASON = 500;

    /// An empty body would remove the mark.
    private static final String NO_REASON = "-";

    private final IpfsNode node;

    // Only in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Activate
    public NoExportCommands(@Reference IpfsNode node) {
        this.node = node;
    }

    @Override
    public CommandList commands() {
        Command marks = Command.named("no-export", "Mark content that must not leave the network")
                .details("No block under a marked root is served to a federated network or to public IPFS.")
                .usesKey()
                .subcommand(Command.named("add", "Mark content, and pin it")
                        .argument("CID", Words.CID, "The root of the content")
                        .option("--reason TEXT", "A note that `ipfs no-export ls` shows")
                        .example("bafkqaaa --reason licence")
                        .runs(this::add))
                .subcommand(Command.named("rm", "Remove a mark; the pin stays")
                        .alias("remove")
                        .argument("CID", Words.CID, "The marked root")
                        .example("bafkqaaa")
                        .runs(this::remove))
                .subcommand(Command.named("ls", "List the marks").alias("list").runs(a -> list()))
                .build();
        return CommandList.of("ipfs", marks).topic("Pins and replicas");
    }

    private String add(Arguments a) throws IOException, IdentityException {
        Statements signed = NetworkIdentity.needed(statements);
        Cid root = Words.cid(a);
        String reason = a.option("--reason", "").strip();
        if (reason.length() > MAX_REASON) {
            throw new UsageException("Invalid --reason: expected at most %d characters.".formatted(MAX_REASON));
        }
        // Nothing is exported while marked content cannot be read.
        if (node.store().pins().of(root).filter(pin -> pin.recursive()).isEmpty()) {
            node.pin(root);
        }
        byte[] body = (reason.isEmpty() ? NO_REASON : reason).getBytes(StandardCharsets.UTF_8);
        signed.publish(NO_EXPORT, root.toString(), body, FOREVER);
        return signed.told(NO_EXPORT, root.toString());
    }

    private String remove(Arguments a) throws IdentityException {
        Statements signed = NetworkIdentity.needed(statements);
        String key = Words.cid(a).toString();
        if (signed.find(NO_EXPORT, key).filter(NoExportCommands::isMark).isEmpty()) {
            throw new IllegalArgumentException("%s is not marked; `ipfs no-export ls` lists the marks.".formatted(key));
        }
        signed.publish(NO_EXPORT, key, new byte[0], Duration.ofSeconds(1));
        return signed.told(NO_EXPORT, key);
    }

    private Table list() {
        Table table = Table.of("cid", "reason");
        NetworkIdentity.needed(statements).of(NO_EXPORT).stream()
                .filter(NoExportCommands::isMark)
                .forEach(mark -> table.row(mark.key(), reason(mark)));
        return table;
    }

    private static boolean isMark(Statement statement) {
        return statement.body().length > 0;
    }

    private static String reason(Statement mark) {
        return new String(mark.body(), StandardCharsets.UTF_8);
    }

    @Override
    public Optional<List<String>> describe(Statement statement) {
        if (!statement.kind().equals(NO_EXPORT)) {
            return Optional.empty();
        }
        return Optional.of(
                isMark(statement)
                        ? List.of("must not leave the network", "reason: " + reason(statement))
                        : List.of("may leave the network again"));
    }
}
