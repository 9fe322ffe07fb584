package network.mycelium.spores.provider.seed;

import java.io.PrintStream;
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
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:seed` shows and says where the network keeps its seed spores.
@Component(service = CommandGroup.class)
public final class SeedCommands implements CommandGroup {
    private static final String USAGE = "[add FILE-OR-URL [--first] [--shared] | remove FILE-OR-URL]";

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
                        List.of(Command.of("seed", USAGE, "Where signed addresses of members are kept", 0, 2)
                                .flags("--first", "--shared")))
                .usesKey("seed")
                .localOnly("seed");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        SeedSpores all = NetworkIdentity.needed(seeds);
        if (a.words().isEmpty()) {
            return table(all);
        }
        URI place = SeedSpores.place(a.location(a.word(1)));
        List<URI> places = new ArrayList<>(all.places());
        boolean known = places.removeIf(one -> one.equals(place) || one.equals(SeedSpores.shared(place)));
        switch (a.word(0)) {
            case "add" ->
                places.add(a.has("--first") ? 0 : places.size(), a.has("--shared") ? SeedSpores.shared(place) : place);
            case "remove" -> {
                if (!known) {
                    throw new IllegalArgumentException(
                            "No seed spore is kept at %s; `spore seed` shows where.".formatted(place));
                }
            }
            default -> throw new UsageException("spore seed " + USAGE);
        }
        Statement said = all.keepAt(places);
        return NetworkIdentity.needed(statements).told(said.kind(), said.key());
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
                spore.trusted() ? "" : "its signer is not known here");
    }
}
