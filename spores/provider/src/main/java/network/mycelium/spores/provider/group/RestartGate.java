package network.mycelium.spores.provider.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import network.mycelium.component.RolloutGate;
import network.mycelium.libp2p.Host;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Lock;
import network.mycelium.spores.Session;
import network.mycelium.spores.provider.access.ProtectedKeys;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Makes the voters of the primary spore restart one at a time in a rollout: see [Restarts]. The turn is a lock,
/// which is released when this node stops.
@Component
public final class RestartGate implements RolloutGate {
    /// What stops this node's member when it is updated.
    private static final Set<String> STOPPING = Set.of("core", "spores");

    private static final Duration LIFE = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /// Not asked for so long, the turn goes to the next.
    private static final Duration FORGOTTEN = Duration.ofSeconds(15);
    /// Who may go fetches the new version first, and may ask nothing while it does.
    private static final Duration FETCHED = Duration.ofMinutes(5);

    private static final Logger LOG = System.getLogger(RestartGate.class.getName());

    private final Coordination store;
    private final BooleanSupplier votes;
    private final Function<Optional<Duration>, Optional<String>> judge;
    private final byte[] self;
    /// Guarded by this, as all that follows.
    private Thread turn;

    private long asked;
    /// Whether this node was told that it may go, in this turn.
    private boolean goes;
    /// When this node got the turn; 0 while it has not.
    private long since;

    @Activate
    public RestartGate(@Reference Coordination store, @Reference PrimarySpore spore, @Reference Host host) {
        this(store, host.id().toString(), spore::votes, spore::objection);
    }

    /// @param votes whether this node's vote counts
    /// @param judge says why the node must wait, by how long it has had the turn
    RestartGate(
            Coordination store,
            String self,
            BooleanSupplier votes,
            Function<Optional<Duration>, Optional<String>> judge) {
        this.store = store;
        this.self = self.getBytes(UTF_8);
        this.votes = votes;
        this.judge = judge;
    }

    @Override
    public Optional<String> objection(String component) {
        if (!STOPPING.contains(component) || !votes.getAsBoolean()) {
            return Optional.empty();
        }
        Optional<String> objection = judge.apply(held());
        if (objection.isEmpty()) {
            goes();
        }
        return objection;
    }

    private synchronized void goes() {
        goes = true;
    }

    private synchronized Optional<Duration> held() {
        asked = System.nanoTime();
        if (turn == null) {
            turn = Thread.ofVirtual().name("spores restart").start(this::take);
        }
        return since == 0 ? Optional.empty() : Optional.of(Duration.ofNanos(asked - since));
    }

    private void take() {
        try (Session session = store.open(LIFE);
                Lock lock = session.lock(ProtectedKeys.RESTART, self, TIMEOUT)) {
            began(System.nanoTime());
            while (lock.isHeld() && isWanted()) {
                Thread.sleep(Duration.ofMillis(500));
            }
        } catch (CoordinationException e) {
            LOG.log(Level.DEBUG, "this node waits for its turn to restart: {0}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            ended();
        }
    }

    private synchronized boolean isWanted() {
        return isWanted(goes, Duration.ofNanos(System.nanoTime() - asked));
    }

    /// Whether a turn is kept that was not asked for so long.
    static boolean isWanted(boolean goes, Duration unasked) {
        return unasked.compareTo(goes ? FETCHED : FORGOTTEN) < 0;
    }

    private synchronized void began(long now) {
        since = now;
    }

    private synchronized void ended() {
        since = 0;
        goes = false;
        turn = null;
    }

    @Deactivate
    synchronized void deactivate() {
        if (turn != null) {
            turn.interrupt();
        }
    }
}
