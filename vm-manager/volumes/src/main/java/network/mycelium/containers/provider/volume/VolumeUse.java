package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.volumes.VolumeStore;

/// Tells whether a container uses a volume. A container outlasts its replica by the drain time, and may write its
/// last data only when it stops, so one that is about to stop is awaited.
public record VolumeUse(VolumeStore store, PinnedVolumes pinned) {
    /// For the drain and the cleanup, beside the container's own stop timeout.
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(45);

    private static final Duration POLL = Duration.ofMillis(100);

    /// Whether a volume is attached to a container.
    public interface Attachment {
        boolean exists() throws IOException;
    }

    /// Whether a container uses a local volume.
    public boolean isUsed(String name) throws IOException, InterruptedException {
        if (users(name).stream().allMatch(user -> user.replicas() == 0)) {
            awaitStop(name, () -> store.isUsed(name));
        }
        return store.isUsed(name);
    }

    /// Waits for the container of a volume that no replica needs any more, as long as its stop can take.
    public void awaitStop(String name, Attachment attachment) throws IOException, InterruptedException {
        long stopSeconds = users(name).stream()
                .mapToLong(user -> user.program().stopSeconds())
                .max()
                .orElse(0);
        long deadline =
                System.nanoTime() + STOP_TIMEOUT.plusSeconds(stopSeconds).toNanos();
        while (attachment.exists() && deadline - System.nanoTime() > 0) {
            Thread.sleep(POLL);
        }
    }

    public void requireUnused(String name) throws IOException, InterruptedException {
        if (isUsed(name)) {
            throw new IOException(
                    "The volume %s is in use by a container. Scale its deployment to 0 first, or wait until the container has stopped."
                            .formatted(name));
        }
    }

    private List<Deployment> users(String name) {
        return VolumeName.parse(name).map(this::users).orElse(List.of());
    }

    private List<Deployment> users(VolumeName name) {
        return name
                .sharedIn()
                .map(_ -> pinned.sharing(name))
                .orElseGet(() -> pinned.deployed(name.instance()).stream().toList())
                .stream()
                .filter(deployment -> name.in(deployment).isPresent())
                .toList();
    }
}
