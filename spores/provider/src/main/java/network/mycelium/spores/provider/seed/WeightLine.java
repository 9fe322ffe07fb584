package network.mycelium.spores.provider.seed;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.node.command.Shown;
import network.mycelium.node.status.StatusLine;
import network.mycelium.storage.StoreAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Tells the network how much hangs on this node, so that all see the same order.
@Component
public final class WeightLine implements StatusLine {
    private static final long PERIOD = Duration.ofMinutes(1).toNanos();

    private final StoreAdmin stores;
    private final Instant since = Instant.now();
    private final AtomicLong measured = new AtomicLong(System.nanoTime() - PERIOD);
    private volatile long bytes;

    @Activate
    public WeightLine(@Reference StoreAdmin stores) {
        this.stores = stores;
    }

    @Override
    public String name() {
        return Weight.NAME;
    }

    @Override
    public Object value() {
        measure();
        return new Shown("%d MiB kept, up since %s".formatted(bytes >> 20, since), bytes);
    }

    @Override
    public String report() {
        measure();
        return Weight.of(bytes, since.toEpochMilli()).text();
    }

    /// Runs off the caller's thread, because it waits for the disk.
    private void measure() {
        long last = measured.get();
        if (System.nanoTime() - last >= PERIOD && measured.compareAndSet(last, System.nanoTime())) {
            Thread.ofVirtual()
                    .name("weight")
                    .start(() -> bytes = stores.stores().stream()
                            .mapToLong(StoreAdmin.Store::bytes)
                            .sum());
        }
    }
}
