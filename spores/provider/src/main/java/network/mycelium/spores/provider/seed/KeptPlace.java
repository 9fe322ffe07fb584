package network.mycelium.spores.provider.seed;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SeedSpores;
import network.mycelium.identity.SeedSpores.Content;
import network.mycelium.identity.SeedSpores.SeedSpore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.rate.Backoff;

/// One place at which the seed spore is kept right. Of many nodes that see what is wrong there, the heaviest
/// writes first and the others find it done. [#look] comes from one thread at a time; all else may come from any.
final class KeptPlace {
    /// Between two nodes that see the same.
    static final Duration TURN = Duration.ofSeconds(2);

    static final int MAX_TURNS = 15;
    /// Between two requests, so that parts of a split network that each want others in it do not take turns for
    /// ever.
    static final Duration PAUSE = Duration.ofSeconds(10);
    /// After so long what is there is read again, for somebody may have damaged it.
    static final Duration READ_AGAIN = Duration.ofMinutes(10);

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(5), READ_AGAIN);
    private static final Logger LOG = System.getLogger(KeptPlace.class.getName());

    private final URI place;
    private volatile Optional<SeedSpore> there = Optional.empty();
    private volatile String problem = "";
    private Optional<Instant> wrongSince = Optional.empty();
    private Instant next = Instant.MIN;
    private Instant readAgain = Instant.MIN;
    private int retries;

    KeptPlace(URI place) {
        this.place = place;
    }

    URI place() {
        return place;
    }

    /// Why it cannot be kept right; empty if it can.
    String problem() {
        return problem;
    }

    /// Reads and writes if it is time to.
    void look(SeedSpores seeds, String authorization, Neighbourhood neighbourhood, Instant now) {
        if (now.isBefore(next)) {
            return;
        }
        List<Backbone.Node> heard = Backbone.ordered(neighbourhood.heard());
        Function<Optional<SeedSpore>, Optional<Content>> change =
                before -> Backbone.next(before.map(SeedSpore::content), heard, neighbourhood::isMember, now);
        if (change.apply(there).isEmpty()) {
            wrongSince = Optional.empty();
            if (now.isBefore(readAgain)) {
                return;
            }
        } else {
            wrongSince = wrongSince.or(() -> Optional.of(now));
            int turn = heard.stream().map(Backbone.Node::peer).toList().indexOf(neighbourhood.self());
            if (now.isBefore(wrongSince.get().plus(TURN.multipliedBy(Math.clamp(turn, 0, MAX_TURNS))))) {
                return;
            }
        }
        try {
            there = seeds.write(place, authorization, change);
            next = now.plus(PAUSE);
            problem = "";
            retries = 0;
            readAgain = now.plus(READ_AGAIN);
            seekOthers(neighbourhood, heard);
        } catch (IdentityException e) {
            if (!e.getMessage().equals(problem)) {
                LOG.log(Level.WARNING, e.getMessage());
            }
            problem = e.getMessage();
            next = now.plus(BACKOFF.delay(retries++));
        }
    }

    /// Two parts of a network that each hold together do not miss each other otherwise.
    private void seekOthers(Neighbourhood neighbourhood, List<Backbone.Node> heard) {
        Set<PeerId> known = heard.stream().map(Backbone.Node::peer).collect(Collectors.toSet());
        there.stream()
                .flatMap(spore -> spore.content().backbone().stream())
                .filter(member -> !known.contains(member.peer()) && neighbourhood.isMember(member.peer()))
                .forEach(neighbourhood::seek);
    }
}
