package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.machines.disk.BlockDevice;
import network.mycelium.support.thread.Uninterruptible;

/// The replicated volumes of one container or VM.
public final class AttachedVolumes implements AutoCloseable {
    private static final Logger LOG = System.getLogger(AttachedVolumes.class.getName());

    private final Map<ActiveVolume, DeviceMount> mounts = new LinkedHashMap<>();

    private final List<ActiveVolume> volumes;

    /// Gives a volume's key; empty if it is not encrypted.
    interface Keys {
        Optional<byte[]> of(Volume volume) throws IOException;
    }

    AttachedVolumes(List<ActiveVolume> volumes) {
        this.volumes = volumes;
    }

    /// For a container without any.
    public static AttachedVolumes none() {
        return new AttachedVolumes(List.of());
    }

    void mount(Path runtime, Keys keys) throws Exception {
        for (ActiveVolume volume : volumes) {
            Optional<byte[]> key = keys.of(volume.volume);
            mounts.put(volume, onPlatformThread(() -> volume.mount(runtime, key)));
        }
    }

    /// By the volumes' sources.
    public Map<String, BlockDevice> devices() {
        return volumes.stream().collect(Collectors.toMap(one -> one.volume.source(), one -> one.device));
    }

    /// By the volumes' sources.
    public Map<String, Path> directories() {
        return mounts.entrySet().stream()
                .collect(Collectors.toMap(
                        one -> one.getKey().volume.source(),
                        one -> one.getValue().data()));
    }

    /// Runs work that uses the volumes' files. On a virtual thread, it could block the carrier that their streams need.
    public <T> T access(Callable<T> work) throws Exception {
        return mounts.isEmpty() ? work.call() : onPlatformThread(work);
    }

    private static <T> T onPlatformThread(Callable<T> work) throws Exception {
        try {
            return Uninterruptible.call("volume-mount", work);
        } catch (IllegalStateException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /// Lets writes wait for missing copies, and restarts the container if a volume fails.
    ///
    /// @return ends both; close it before the container is stopped
    public AutoCloseable serve(Runnable restart) {
        var serving = new AtomicBoolean(true);
        mounts.forEach(
                (volume, mount) -> mount.ended().thenRun(() -> volume.device.stop(DeviceMount.DAEMON + " has ended")));
        volumes.forEach(volume -> {
            volume.device.mayWait(true);
            volume.device.failed().thenAccept(reason -> {
                if (serving.getAndSet(false)) {
                    LOG.log(
                            Level.WARNING,
                            "The volume {0} has failed, so its container stops: {1}",
                            volume.name,
                            reason);
                    restart.run();
                }
            });
        });
        return () -> {
            serving.set(false);
            volumes.forEach(volume -> volume.device.mayWait(false));
        };
    }

    @Override
    public void close() {
        volumes.forEach(ActiveVolume::close);
    }
}
