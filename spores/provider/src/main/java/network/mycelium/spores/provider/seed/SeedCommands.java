package network.mycelium.spores.provider.seed;

import static network.mycelium.node.command.ValueType.LOCATION;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SeedSpores;
import network.mycelium.identity.SeedSpores.SeedSpore;
import network.mycelium.identity.SeedSpores.Whereabouts;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:seed` lists and changes the locations of the network's seed spores.
@Component(service = CommandGroup.class)
public final class SeedCommands implements CommandGroup {
    private static final String PLACE = "FILE-OR-URL";

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile SeedSpores seeds;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Neighbourhood neighbourhood;

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        Command.named("seed", "List, add or remove the locations of seed spores")
                                .details(
                                        "A seed spore is a signed list of member addresses, with which nodes find the network.")
                                .subcommand(Command.named("add", "Add a location")
                                        .argument(PLACE, LOCATION, "A file, or an HTTP or HTTPS URL")
                                        .option("--first", "Try this location before the others")
                                        .option(
                                                "--shared",
                                                "Declare that all nodes see the same file, as on a network file system")
                                        .example("https://example.org/home.spore --first")
                                        .runs(a -> change(a, true)))
                                .subcommand(Command.named("remove", "Remove a location")
                                        .alias("rm")
                                        .argument(PLACE, LOCATION, "The location, as `spore seed` lists it")
                                        .option("--shared", "Optional: a shared location is removed with or without it")
                                        .example("https://example.org/home.spore")
                                        .runs(a -> change(a, false)))
                                .usesKey()
                                .localOnly()
                                .runs(_ -> table(NetworkIdentity.needed(seeds))))
                .topic("Backups and recovery");
    }

    private String change(Arguments a, boolean add) throws Exception {
        SeedSpores all = NetworkIdentity.needed(seeds);
        URI place = SeedSpores.place(a.location(a.text(PLACE)));
        List<URI> places = new ArrayList<>(all.places());
        boolean known = places.removeIf(one -> one.equals(place) || one.equals(SeedSpores.shared(place)));
        if (add) {
            places.add(a.has("--first") ? 0 : places.size(), a.has("--shared") ? SeedSpores.shared(place) : place);
        } else if (!known) {
            throw new IllegalArgumentException("No seed spore is kept at %s. See `spore seed`.".formatted(place));
        }
        Statement signed = all.keepAt(places);
        return NetworkIdentity.needed(statements).told(signed.kind(), signed.key());
    }

    private Table table(SeedSpores all) {
        Table table = Table.of("place", "version", "epoch", "written", "by", "members", "problem");
        for (URI place : all.places()) {
            try {
                all.read(place)
                        .ifPresentOrElse(
                                spore -> row(table, place, spore),
                                () -> table.row(place, "", "", "", "", List.of(), "there is none yet"));
            } catch (IdentityException e) {
                table.row(place, "", "", "", "", List.of(), e.getMessage());
            }
        }
        return table;
    }

    private void row(Table table, URI place, SeedSpore spore) {
        Neighbourhood known = neighbourhood;
        table.row(
                place,
                spore.version(),
                spore.content().epoch(),
                spore.made(),
                known == null ? spore.signer() : known.name(spore.signer()),
                spore.content().backbone().stream()
                        .map(Whereabouts::peer)
                        .map(peer -> known == null ? peer.toString() : known.name(peer))
                        .toList(),
                spore.trusted() ? "" : "its signer is unknown to this node");
    }
}
