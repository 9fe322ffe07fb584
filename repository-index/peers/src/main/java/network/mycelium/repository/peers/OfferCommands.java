package network.mycelium.repository.peers;

import static network.mycelium.node.command.ValueType.PATH;

import java.nio.file.Path;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Access;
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
                        Command.named("publish", "Offer a signed repository to the whole network")
                                .argument("DIRECTORY", PATH, "The repository that `repo publish` wrote")
                                .argument("PUBLISHER", "The public key that signed it, as `repo keygen` printed it")
                                .usesKey()
                                .example("./repo ed25519:KEY")
                                .runs(a -> publish(
                                        NetworkIdentity.needed(repository), a.file("DIRECTORY"), a.text("PUBLISHER"))),
                        Command.named("repositories", "List the publishers whose bundles the network uses")
                                .access(Access.READ_ONLY)
                                .answers("[publisher, sequence:integer, bundles:integer, problem]")
                                .runs(a -> repositories(NetworkIdentity.needed(repository))))
                .topic("Repositories");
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
