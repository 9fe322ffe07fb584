package network.mycelium.spores.provider.seed;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SeedSpores;
import network.mycelium.identity.SeedSpores.Content;
import network.mycelium.identity.SeedSpores.SeedSpore;
import network.mycelium.identity.SeedSpores.Whereabouts;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.provider.group.EpochArbiter;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Decides by the seed spore at the first shared location which partition continues: the one that replaces it with a
/// seed spore of the next epoch. It elects no leader.
///
/// The document names the heaviest members first, and both parts have the same one. So the part of the first of
/// them asks at once, and others ever later.
@Component
public final class SeedArbiter implements EpochArbiter {
    /// Between the parts of one member and the next.
    static final Duration TURN = Duration.ofSeconds(5);

    static final int MAX_TURNS = 4;

    private final SeedSpores seeds;
    private final Neighbourhood neighbourhood;
    private final SeedKeeper keeper;
    private final LongSupplier nanos;
    private long asked;
    private long askedSince;

    @Activate
    public SeedArbiter(
            @Reference SeedSpores seeds, @Reference Neighbourhood neighbourhood, @Reference SeedKeeper keeper) {
        this(seeds, neighbourhood, keeper, System::nanoTime);
    }

    SeedArbiter(SeedSpores seeds, Neighbourhood neighbourhood, SeedKeeper keeper, LongSupplier nanos) {
        this.seeds = seeds;
        this.neighbourhood = neighbourhood;
        this.keeper = keeper;
        this.nanos = nanos;
    }

    @Override
    public synchronized boolean take(long epoch) throws IOException {
        URI first = seeds.places().stream()
                .filter(SeedSpores::isShared)
                .findFirst()
                .orElseThrow(() -> new IOException("the network has no seed spore that could decide; `spore seed add`"
                        + " names a web server, or with --shared a file that all nodes reach"));
        try {
            awaitTurn(epoch, known(first));
            return seeds.write(first, keeper.authorization(first), before -> next(before, epoch))
                    .filter(this::isHeldHere)
                    .filter(spore -> spore.content().epoch() == epoch)
                    .isPresent();
        } catch (IdentityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Another place may have got a newer one before the split: then the first one's is refused, and replaced.
    private Optional<SeedSpore> known(URI first) throws IdentityException {
        try {
            return seeds.read(first);
        } catch (IdentityException e) {
            if (e.kind() != IdentityException.Kind.INVALID) {
                throw e;
            }
            return seeds.newest();
        }
    }

    private boolean isHeldHere(SeedSpore spore) {
        return spore.content().holder().equals(Optional.of(neighbourhood.self()));
    }

    /// A partition keeps an epoch that it has claimed, and claims no later one for the same purpose.
    private Optional<Content> next(Optional<SeedSpore> before, long epoch) {
        return before.map(SeedSpore::content)
                .filter(content -> content.epoch() < epoch)
                .map(content -> new Content(content.backbone(), epoch, Optional.of(neighbourhood.self())));
    }

    private void awaitTurn(long epoch, Optional<SeedSpore> spore) throws IOException {
        if (asked != epoch) {
            asked = epoch;
            askedSince = nanos.getAsLong();
        }
        Set<PeerId> heard =
                neighbourhood.heard().stream().map(Backbone.Node::peer).collect(Collectors.toSet());
        List<PeerId> order = spore.stream()
                .flatMap(known -> known.content().backbone().stream())
                .map(Whereabouts::peer)
                .toList();
        int turn = 0;
        while (turn < Math.min(order.size(), MAX_TURNS) && !heard.contains(order.get(turn))) {
            turn++;
        }
        Duration left = TURN.multipliedBy(turn).minusNanos(nanos.getAsLong() - askedSince);
        if (left.isPositive()) {
            throw new IOException("the partition of %s has priority for another %d seconds"
                    .formatted(neighbourhood.name(order.getFirst()), left.toSeconds() + 1));
        }
    }
}
