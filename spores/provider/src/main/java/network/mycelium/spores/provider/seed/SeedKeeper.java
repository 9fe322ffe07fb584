package network.mycelium.spores.provider.seed;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.identity.SeedSpores;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// Keeps the seed spore right at all places that the network's operators named, while members come, go and move.
@Component(
        service = {SeedKeeper.class, HealthCheck.class},
        immediate = true,
        configurationPid = SeedConfig.PID)
@Designate(ocd = SeedConfig.class)
public final class SeedKeeper implements HealthCheck {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final SeedSpores seeds;
    private final Neighbourhood neighbourhood;
    private final ControlLoop loop =
            ControlLoop.every("seed keeper", PERIOD, () -> look(Instant.now())).aligned();
    private volatile SeedConfig config;
    private volatile List<KeptPlace> places = List.of();

    @Activate
    public SeedKeeper(SeedConfig config, @Reference SeedSpores seeds, @Reference Neighbourhood neighbourhood) {
        this.config = config;
        this.seeds = seeds;
        this.neighbourhood = neighbourhood;
    }

    @Activate
    void start() {
        loop.start();
    }

    @Modified
    void change(SeedConfig changed) {
        config = changed;
    }

    void look(Instant now) {
        List<KeptPlace> kept = new ArrayList<>();
        for (URI place : seeds.places()) {
            kept.add(places.stream()
                    .filter(one -> one.place().equals(place))
                    .findFirst()
                    .orElseGet(() -> new KeptPlace(place)));
        }
        places = List.copyOf(kept);
        for (KeptPlace place : places) {
            place.look(seeds, authorization(place.place()), neighbourhood, now);
        }
    }

    /// What the web server of a place asks for, and no other host gets to see; empty for none.
    String authorization(URI place) {
        return Stream.of(config.credentials())
                .map(line -> line.strip().split("\\s+", 2))
                .filter(words -> words.length == 2 && words[0].equalsIgnoreCase(place.getHost()))
                .map(words -> words[1])
                .findFirst()
                .orElse("");
    }

    @Override
    public String name() {
        return "seed spore";
    }

    @Override
    public Finding look() {
        List<KeptPlace> all = places;
        List<Problem> problems = all.stream()
                .filter(place -> !place.problem().isEmpty())
                .map(place -> new Problem(
                        place.problem(),
                        "Fix the location, or remove it with `spore seed remove %s`.".formatted(place.place())))
                .toList();
        return new Finding("stored at %d locations".formatted(all.size()), problems);
    }

    @Deactivate
    void close() {
        loop.close();
    }
}
