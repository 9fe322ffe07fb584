package network.mycelium.ipfs.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import network.mycelium.ipfs.store.Pins;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.rate.Backoff;

/// Tells others which pins this node has: each when it is made, and all of them now and then, since that is forgotten.
/// What is below a pin is found by way of its root.
final class PinAnnouncer {
    private static final Logger LOG = System.getLogger(PinAnnouncer.class.getName());

    /// Records live for 48 hours where nothing else is said (libp2p/specs, kad-dht).
    private static final Duration PERIOD = Duration.ofHours(22);
    /// After nobody took one for the first time; each time it takes twice as long, up to an hour.
    private static final Duration AGAIN = Duration.ofSeconds(10);

    private static final Duration MOST = Duration.ofHours(1);
    /// Pins that wait; more of them are told with all others.
    private static final int MAX_WAITING = 10_000;

    private final Pins pins;
    private final ContentRouting routing;
    private final Backoff backoff;
    private int retries;
    private final BlockingQueue<Cid> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    private final Thread thread = Thread.ofVirtual().name("ipfs-announce").unstarted(this::run);
    /// When all are told next, by [System#nanoTime].
    private volatile long next = System.nanoTime();

    PinAnnouncer(Pins pins, ContentRouting routing) {
        this(pins, routing, AGAIN);
    }

    PinAnnouncer(Pins pins, ContentRouting routing, Duration again) {
        this.pins = pins;
        this.routing = routing;
        this.backoff = new Backoff(again, MOST);
    }

    void start() {
        thread.start();
    }

    /// Never waits.
    void pinned(Cid root) {
        if (!waiting.offer(root)) {
            next = System.nanoTime();
        }
    }

    private void run() {
        try {
            while (!thread.isInterrupted()) {
                Cid cid = waiting.poll(Math.max(0, next - System.nanoTime()), TimeUnit.NANOSECONDS);
                if (cid == null) {
                    next = System.nanoTime() + PERIOD.toNanos();
                    pins.forEach(pin -> tell(pin.root()));
                } else {
                    tell(cid);
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "pins are no longer announced");
        }
    }

    /// @return whether to continue: if no member accepts one announcement, none accepts the others
    private boolean tell(Cid cid) {
        try {
            routing.provide(cid);
            retries = 0;
            return !thread.isInterrupted();
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "cannot announce {0}: {1}", cid, e.getMessage());
            next = System.nanoTime() + backoff.delay(retries++).toNanos();
            return false;
        }
    }

    void stop() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }
}
