package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.mirror.CopyNodes;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.core.mirror.VolumeWriter;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.provider.volume.VolumeKeys;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.containers.runtime.Settings;
import network.mycelium.identity.SealedStatements;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Mounts replicated volumes for the containers of this node. Thread-safe.
@Component(service = ReplicatedVolumes.class)
public final class ReplicatedVolumes {
    /// How long one start waits for the copies, before it reports what it waits for.
    private static final Duration SETTLE = Duration.ofSeconds(2);

    private static final Duration NODES_FRESH = Duration.ofSeconds(2);

    /// After a failure of its disk, this node reports for that long that it cannot run the container.
    private static final Duration AVOID = Duration.ofSeconds(20);

    /// See [Volumes#checkQuota].
    interface QuotaCheck {
        void check(String name, long bytes, List<StateCopy> copies) throws IOException;
    }

    private record DiskFailure(String reason, long atNanos) {}

    final CopyComparison comparison;

    private final Map<String, DiskFailure> diskFailures = new ConcurrentHashMap<>();
    private final ReplicatedCopies copies;
    private final Path runtime;
    private final Supplier<List<Located>> inventory;
    private final SealedStatements sealed;
    private final LongSupplier rebuildRate;
    private final Supplier<Duration> replaceAfter;
    private final QuotaCheck quota;

    @Activate
    public ReplicatedVolumes(
            BundleContext context,
            @Reference ReplicatedCopies copies,
            @Reference Volumes volumes,
            @Reference InstanceStates states,
            @Reference SealedStatements sealed)
            throws IOException {
        this(
                copies,
                runtime(context),
                states::copies,
                CopyComparison.GRACE,
                sealed,
                volumes::rebuildRate,
                volumes::replaceAfter,
                volumes::checkQuota);
    }

    /// @param runtime for the sockets and devices of this node; its path is short
    /// @param grace see [CopyComparison#GRACE]
    ReplicatedVolumes(
            ReplicatedCopies copies,
            Path runtime,
            Supplier<List<Located>> inventory,
            Duration grace,
            SealedStatements sealed,
            LongSupplier rebuildRate,
            Supplier<Duration> replaceAfter,
            QuotaCheck quota)
            throws IOException {
        this.copies = copies;
        this.runtime = runtime;
        this.inventory = inventory;
        this.sealed = sealed;
        this.rebuildRate = rebuildRate;
        this.replaceAfter = replaceAfter;
        this.quota = quota;
        this.comparison = new CopyComparison(copies, inventory, grace);
        if (Files.exists(runtime)) {
            copies.store.names().forEach(name -> DeviceMount.unmount(copies.store.mountPoint(name)));
            DeviceMount.clean(runtime);
        }
    }

    /// Nodes on one host keep apart by their homes.
    private static Path runtime(BundleContext context) {
        String home = Path.of(context.getProperty("mycelium.home"))
                .toAbsolutePath()
                .normalize()
                .toString();
        return Settings.USUAL.state().resolve("volumes-" + HexFormat.of().toHexDigits(home.hashCode()));
    }

    /// Becomes the writer of a deployment's replicated volumes, and mounts them.
    ///
    /// @throws WaitingException if this node has no in-sync copy, or too few others have. It keeps building copies
    ///     while it holds the fence
    public AttachedVolumes attach(Deployment deployment, Fence fence) throws Exception {
        Optional<String> unfit = DeviceMount.problem();
        if (unfit.isPresent()) {
            throw new UnfitException(unfit.get(), null);
        }
        AttachedVolumes attached = attachDevices(deployment, fence, FirstContent.EXT4);
        try {
            attached.mount(runtime, volume -> VolumeKeys.key(deployment, volume, sealed));
            return attached;
        } catch (Exception e) {
            attached.close();
            throw e;
        }
    }

    /// The same without file systems, for a VM.
    public AttachedVolumes attachDevices(Deployment deployment, Fence fence, FirstContent content) throws Exception {
        Map<String, Volume> wanted = new TreeMap<>();
        deployment.volumes().stream()
                .filter(volume -> volume.kind() == Volume.Kind.REPLICATED)
                .forEach(volume -> wanted.putIfAbsent(volume.source(), volume));
        List<ActiveVolume> all = new ArrayList<>();
        for (Volume volume : wanted.values()) {
            all.add(activate(VolumeName.of(deployment, volume), volume, content, fence, wanted.size() > 1));
        }
        await(all);
        all.forEach(ActiveVolume::use);
        return new AttachedVolumes(all);
    }

    private static void await(List<ActiveVolume> all) throws InterruptedException, WaitingException {
        long begun = System.nanoTime();
        while (true) {
            Optional<String> awaited =
                    all.stream().flatMap(one -> one.awaited().stream()).findFirst();
            Optional<String> failure = all.stream()
                    .map(one -> one.device.status().failure())
                    .filter(one -> !one.isEmpty())
                    .findFirst();
            if (failure.isEmpty() && awaited.isEmpty()) {
                return;
            }
            if (failure.isPresent() || System.nanoTime() - begun >= SETTLE.toNanos()) {
                throw VolumeTakeover.waits(failure.or(() -> awaited).orElseThrow());
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    private ActiveVolume activate(
            VolumeName name, Volume volume, FirstContent content, Fence fence, boolean hasSiblings)
            throws IOException, WaitingException, UnfitException {
        String text = name.toString();
        ActiveVolume before = copies.active.get(text);
        if (before != null && before.isUsed()) {
            throw VolumeTakeover.waits("waits until its old container has released " + text);
        }
        if (before != null) {
            if (before.volume.equals(volume) && before.device.status().failure().isEmpty()) {
                return before;
            }
            before.close();
        }
        if (diskFailures.containsKey(text) && System.nanoTime() - diskFailures.get(text).atNanos < AVOID.toNanos()) {
            throw new UnfitException("%s: %s".formatted(text, diskFailures.get(text).reason), null);
        }
        diskFailures.remove(text);
        VolumeTakeover.Claim claim = new VolumeTakeover(copies, inventory, comparison)
                .claim(name, volume, withinQuota(text, content), fence::isHeld);
        Supplier<CopyNodes> nodes = cached(() -> copies.nodes.of(name, hasSiblings ? holders(name) : Set.of()));
        Mirroring mirroring = volume.mirroring().orElseThrow();
        MirroredDevice device;
        try {
            device =
                    write(options(text, mirroring.wanted(), mirroring.minCopies(), false), claim, nodes, fence::isHeld);
        } catch (IOException e) {
            throw new UnfitException("%s: %s".formatted(text, e.getMessage()), e);
        }
        var active = new ActiveVolume(name, volume, device, copies, nodes, claim.isNew());
        copies.active.put(text, active);
        device.failed().thenAccept(reason -> {
            if (device.status().hasDiskFailed()) {
                diskFailures.put(text, new DiskFailure(reason, System.nanoTime()));
            }
            // One that never got a container has nobody else to close it.
            Thread.ofVirtual().name("volume-close").start(active::closeIfUnused);
        });
        return active;
    }

    private VolumeWriter.Options options(String name, int wanted, int minCopies, boolean isIdle) {
        return new VolumeWriter.Options(
                name,
                wanted,
                minCopies,
                rebuildRate.getAsLong(),
                replaceAfter.get().toMillis(),
                isIdle);
    }

    private MirroredDevice write(
            VolumeWriter.Options options,
            VolumeTakeover.Claim claim,
            Supplier<CopyNodes> nodes,
            BooleanSupplier holdsFence)
            throws IOException {
        var context = new MirroredDevice.Context(
                copies.records, copies.queries.dialer(), nodes, copies.nodes::name, holdsFence);
        try {
            return new MirroredDevice(options, claim.record(), claim.lease(), context, copies.store.random());
        } catch (IOException | RuntimeException e) {
            claim.lease().close();
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Becomes the writer of a volume that nothing mounts, to rebuild its copies. That requires no fencing lease:
    /// nothing is written, and a container's takeover ends it.
    ///
    /// @return empty if the record has changed, or does not permit it
    Optional<MirroredDevice> writeIdly(VolumeName name, VolumeRecord record, int wanted, Supplier<CopyNodes> nodes)
            throws IOException {
        Optional<VolumeTakeover.Claim> claim =
                new VolumeTakeover(copies, inventory, comparison).claimIdly(name.toString(), record);
        return claim.isEmpty()
                ? Optional.empty()
                : Optional.of(write(options(name.toString(), wanted, 1, true), claim.get(), cached(nodes), () -> true));
    }

    /// Where the copies of a volume that nothing mounts may be.
    CopyNodes nodes(VolumeName name) {
        return copies.nodes.of(name, holders(name));
    }

    private FirstContent withinQuota(String name, FirstContent content) {
        return (volume, image) -> {
            Mirroring mirroring = volume.mirroring().orElseThrow();
            List<StateCopy> all = inventory.get().stream()
                    .map(Located::copy)
                    .filter(copy -> copy.kind().equals(ReplicatedCopies.KIND))
                    .toList();
            quota.check(name, mirroring.bytes() * mirroring.wanted(), all);
            content.write(volume, image);
        };
    }

    /// The nodes that have another replicated volume of the same instance.
    private Set<String> holders(VolumeName name) {
        return inventory.get().stream()
                .filter(one -> one.copy().use() == StateCopy.Use.IN_SYNC
                        && one.copy().key().equals(name.key()))
                .map(Located::peer)
                .collect(Collectors.toSet());
    }

    private static Supplier<CopyNodes> cached(Supplier<CopyNodes> source) {
        record Entry(CopyNodes nodes, long atNanos) {}
        var last = new AtomicReference<>(new Entry(source.get(), System.nanoTime()));
        return () -> {
            if (System.nanoTime() - last.get().atNanos >= NODES_FRESH.toNanos()) {
                last.set(new Entry(source.get(), System.nanoTime()));
            }
            return last.get().nodes;
        };
    }

    @Deactivate
    public void deactivate() throws IOException {
        List.copyOf(copies.active.values()).forEach(ActiveVolume::close);
        DeviceMount.clean(runtime);
    }
}
