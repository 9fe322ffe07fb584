package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import network.mycelium.containers.core.mirror.VolumeWriter;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The health of this node's copies of replicated volumes, and the metrics of those that it mounts.
@Component
public final class ReplicatedHealth implements HealthCheck, MetricSource {
    /// A volume is nearly full when its files leave less than this part of it.
    private static final int FULL_PART = 10;

    static final String DEGRADED =
            "bring the missing nodes back, free their disks, or add a node; rebuilds start by themselves";

    private final ReplicatedCopies copies;
    private final UnmountedVolumes unmounted;
    private final VolumeScrubs scrubs;

    @Activate
    public ReplicatedHealth(
            @Reference ReplicatedCopies copies, @Reference UnmountedVolumes unmounted, @Reference VolumeScrubs scrubs) {
        this.copies = copies;
        this.unmounted = unmounted;
        this.scrubs = scrubs;
    }

    @Override
    public String name() {
        return "replication";
    }

    @Override
    public Finding look() throws IOException {
        List<Problem> problems = new ArrayList<>();
        for (ActiveVolume volume : copies.active.values()) {
            int current = volume.device.status().current();
            if (current < volume.expected()) {
                problems.add(new Problem(
                        "%s has %d of %d copies in sync%s: %s"
                                .formatted(
                                        volume.name,
                                        current,
                                        volume.expected(),
                                        current < volume.mirroring.minCopies() ? ", so synced writes wait" : "",
                                        volume.reasons()),
                        DEGRADED));
            }
            long size = volume.device.bytes();
            volume.used()
                    .filter(used -> size - used < size / FULL_PART)
                    .ifPresent(used -> problems.add(new Problem(
                            "%s is nearly full: %s of %s".formatted(volume.name, Sizes.text(used), Sizes.text(size)),
                            "deploy it with a larger sizeGiB")));
        }
        problems.addAll(unmounted.problems());
        problems.addAll(scrubs.problems());
        for (String retained : copies.store.diverged.names()) {
            problems.add(new Problem(
                    "%s has acknowledged writes that %s lacks, because that continued from a restored disk"
                            .formatted(retained, VolumeStore.original(retained)),
                    "`volume export` it to recover them, and then `volume remove` it"));
        }
        List<String> names = copies.store.names();
        for (String name : names) {
            try {
                copies.store.find(name);
            } catch (IOException e) {
                problems.add(new Problem(
                        "this node's copy of %s is unusable: %s".formatted(name, e.getMessage()),
                        "if another node is in sync, delete that directory; the copy is then rebuilt"));
            }
        }
        return new Finding("%d copies of replicated volumes on this node".formatted(names.size()), problems);
    }

    @Override
    public List<Metric> read() {
        return List.of(
                metric(
                        "copies_in_sync",
                        Type.GAUGE,
                        "Connected in-sync copies of a replicated volume.",
                        one -> one.device.status().current()),
                metric(
                        "copies_wanted",
                        Type.GAUGE,
                        "Copies that a replicated volume should have.",
                        ActiveVolume::expected),
                metric(
                        "rebuild_remaining_bytes",
                        Type.GAUGE,
                        "Bytes that rebuilds have yet to compare or send.",
                        one -> one.device.status().members().stream()
                                .mapToLong(VolumeWriter.Member::bytesLeft)
                                .sum()),
                metric(
                        "written_bytes_total",
                        Type.COUNTER,
                        "Bytes written to a replicated volume.",
                        one -> one.device.bytesWritten()),
                metric(
                        "flushes_total",
                        Type.COUNTER,
                        "Flushes that all in-sync copies acknowledged.",
                        one -> one.device.flushes()));
    }

    private Metric metric(String name, Type type, String help, ToLongFunction<ActiveVolume> value) {
        List<Sample> samples = copies.active.values().stream()
                .map(one -> new Sample("", Map.of("volume", one.name.toString()), (double) value.applyAsLong(one)))
                .toList();
        return new Metric("mycelium_volume_" + name, type, help, samples);
    }
}
