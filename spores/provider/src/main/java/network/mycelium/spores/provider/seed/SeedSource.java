package network.mycelium.spores.provider.seed;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.SeedSpores;
import network.mycelium.identity.SeedSpores.SeedSpore;
import network.mycelium.identity.SeedSpores.Whereabouts;
import network.mycelium.spores.provider.command.SporeSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The newest seed spore that this node has seen, as a source of facts: where members are.
@Component
public final class SeedSource implements SporeSource {
    private final SeedSpores seeds;
    private final Neighbourhood neighbourhood;

    @Activate
    public SeedSource(@Reference SeedSpores seeds, @Reference Neighbourhood neighbourhood) {
        this.seeds = seeds;
        this.neighbourhood = neighbourhood;
    }

    @Override
    public Kind kind() {
        return Kind.SEED;
    }

    private static Duration since(Instant then) {
        Duration age = Duration.between(then, Instant.now());
        return age.isNegative() ? Duration.ZERO : age;
    }

    @Override
    public State state() {
        int places = seeds.places().size();
        if (places == 0) {
            return new State("no location; add one with `spore seed add`", Optional.empty());
        }
        Optional<SeedSpore> newest = seeds.newest();
        return newest.isEmpty()
                ? new State("%d locations, none read yet".formatted(places), Optional.empty())
                : new State(
                        "%d locations, version %d of epoch %d, %d members"
                                .formatted(
                                        places,
                                        newest.get().version(),
                                        newest.get().content().epoch(),
                                        newest.get().content().backbone().size()),
                        Optional.of(since(newest.get().made())));
    }

    @Override
    public List<Statement> about(String name) {
        return seeds.newest().stream()
                .flatMap(spore -> spore.content().backbone().stream())
                .filter(one -> one.peer().toString().equals(name)
                        || neighbourhood.name(one.peer()).equals(name))
                .map(SeedSource::statement)
                .toList();
    }

    private static Statement statement(Whereabouts one) {
        return new Statement("at " + one.addresses(), since(one.seen()));
    }
}
