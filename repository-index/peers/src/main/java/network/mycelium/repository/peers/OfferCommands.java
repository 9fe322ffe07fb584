package network.mycelium.repository.peers;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.repository.NetworkRepository;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network:` whose bundles the network uses.
@Component
public final class OfferCommands implements CommandGroup {
    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile NetworkRepository repository;

    /// @param identity these commands are there as long as it is
    @Activate
    public OfferCommands(@Reference NetworkIdentity identity) {}

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "network",
                        List.of(
                                Command.of(
                                        "publish",
                                        "FOLDER PUBLISHER",
                                        "Offer a repository folder to the whole network",
                                        2,
                                        2),
                                Command.of("repositories", "", "The publishers whom the network uses", 0, 0)))
                .allow(Access.READ_ONLY, "repositories")
                .usesKey("publish")
                .localOnly("publish")
                .answers("[publisher, sequence:integer, bundles:integer, problem]", "repositories");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        NetworkRepository all = NetworkIdentity.needed(repository);
        return switch (command) {
            case "publish" -> publish(all, a.path(0), a.word(1));
            case "repositories" -> repositories(all);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    private static Object publish(NetworkRepository all, Path folder, String publisher) throws Exception {
        Table table = Table.of("bundle", "version", "bytes");
        all.offer(folder, publisher).forEach(ref -> table.row(ref.symbolicName(), ref.version(), ref.size()));
        return table;
    }

    private static Object repositories(NetworkRepository all) {
        Table table = Table.of("publisher", "sequence", "bundles", "problem");
        all.offers().forEach(o -> table.row(o.publisher(), o.sequence(), o.bundles(), o.problem()));
        return table;
    }
}
