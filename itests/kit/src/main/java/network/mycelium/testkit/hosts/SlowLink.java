package network.mycelium.testkit.hosts;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// A home's line between a host and its switch. Threads of this process carry the frames between two TAP devices,
/// because not every kernel has `netem`. The sender gets no backpressure from the queue, as behind a modem.
final class SlowLink implements AutoCloseable {
    static final int MTU = 1400;

    private static final Duration QUEUE = Duration.ofMillis(500);
    private static final Duration ONE_WAY = Duration.ofMillis(50);
    private static final double UPLINK_LOSS = 0.005;
    private static final long DOWNLINK_BITS = 50_000_000;

    /// Moves the host's port from the switch to a bridge of its own, and joins the two by the TAP devices.
    private static final String INSERT = """
            switch=$(basename "$(readlink /sys/class/net/$1/master)")
            ip link add $1line type bridge mcast_snooping 0
            ip link set $1 master $1line
            ip link set $1near master $1line up
            ip link set $1far master $switch up
            ip link set $1line up
            """;

    private final Namespaces cable;
    private final String port;
    private final TapDevice near;
    private final TapDevice far;
    private final AtomicLong uploaded = new AtomicLong();
    private final List<Thread> readers = new ArrayList<>();
    private final ScheduledExecutorService arrivals;

    /// @param port the host's interface in the namespace of the switch
    SlowLink(Namespaces cable, String port, long uplinkBits) throws IOException {
        this.cable = cable;
        this.port = port;
        near = cable.call(() -> new TapDevice(port + "near"));
        far = cable.call(() -> new TapDevice(port + "far"));
        cable.run("sh", "-ec", INSERT, "insert", port);
        arrivals = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("link-" + port).factory());
        var random = new SplittableRandom(port.hashCode());
        carry(near, far, new LinkQueue(uplinkBits, QUEUE, ONE_WAY, UPLINK_LOSS, random.split()), uploaded);
        carry(far, near, new LinkQueue(DOWNLINK_BITS, QUEUE, ONE_WAY, 0, random.split()), new AtomicLong());
    }

    private void carry(TapDevice from, TapDevice to, LinkQueue queue, AtomicLong carried) {
        readers.add(Thread.ofPlatform().daemon().name("link-" + port).start(() -> {
            for (Optional<byte[]> next = from.read(); next.isPresent(); next = from.read()) {
                byte[] frame = next.get();
                queue.send(frame.length, System.nanoTime()).ifPresent(arrival -> {
                    Runnable deliver = () -> {
                        carried.addAndGet(frame.length);
                        to.write(frame);
                    };
                    var _ = arrivals.schedule(deliver, arrival - System.nanoTime(), TimeUnit.NANOSECONDS);
                });
            }
        }));
    }

    /// The bytes that have crossed the uplink, with all headers.
    long uploaded() {
        return uploaded.get();
    }

    @Override
    public void close() throws IOException {
        // This ends the reads.
        cable.run("sh", "-ec", "ip link del $1near; ip link del $1far", "remove", port);
        try {
            for (Thread reader : readers) {
                reader.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        arrivals.shutdownNow();
        arrivals.close();
        near.close();
        far.close();
    }
}
