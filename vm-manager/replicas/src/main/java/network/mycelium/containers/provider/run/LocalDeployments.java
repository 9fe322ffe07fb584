package network.mycelium.containers.provider.run;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mycelium.component.Director;
import network.mycelium.component.InstanceHealth;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.StateBinding;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.directory.StableDirectory;
import network.mycelium.containers.provider.driver.TaskLauncher;
import network.mycelium.containers.provider.machine.Endophytes;
import network.mycelium.containers.provider.ssh.LocalContainers;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Event;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.support.process.RestartRequest;
import network.mycelium.support.thread.Uninterruptible;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Constants;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// All that is deployed to this node. Thread-safe.
@Component(
        service = {LocalDeployments.class, InstanceHealth.class, LocalContainers.class},
        immediate = true)
public final class LocalDeployments implements InstanceHealth, LocalContainers {
    /// Begins the problem of a container whose program ends again and again.
    public static final String CRASH_LOOP = "the program keeps ending: ";
    /// What a node reports of a program that exited with 0 and is not restarted.
    public static final String COMPLETED = "completed";

    private static final Logger LOG = System.getLogger(LocalDeployments.class.getName());
    /// After a restart of the node's process, what the network still wants here is claimed within that time.
    private static final long CLAIM_SECONDS = 60;
    /// Longer than a failover takes.
    private static final Duration STALLED = Duration.ofMinutes(1);

    private static final Duration END = Duration.ofSeconds(2);
    /// What was saved at the end is on this node alone at first, which may end, too.
    private static final Duration COPIES = Duration.ofSeconds(5);

    private final BundleContext context;
    private final SynchronousBundleListener stopListener = this::bundleChanged;
    private final Engine engine;
    private final JobHost jobs;
    private final Endophytes endophytes;
    private final Volumes volumes;
    private final TaskLauncher launcher;
    private final PeerReplicas replicas;
    private final InstanceStates states;
    private final AutoCloseable listening;
    private final Map<String, ReplicaGroup> all = new ConcurrentHashMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    /// Guarded by this.
    private boolean nodeStops;

    @Activate
    public LocalDeployments(
            BundleContext context,
            @Reference Engine engine,
            @Reference JobHost jobs,
            @Reference TaskLauncher launcher,
            @Reference Volumes volumes,
            @Reference InstanceStates states,
            @Reference Endophytes endophytes,
            @Reference StableDirectory directory,
            @Reference Director director) {
        this.context = context;
        this.engine = engine;
        this.jobs = jobs;
        this.endophytes = endophytes;
        this.volumes = volumes;
        this.launcher = launcher;
        this.replicas = new PeerReplicas(directory, director, states::bindings, engine.node());
        this.states = states;
        this.listening = states.listen(this::rebound);
    }

    @Activate
    public void activate() {
        Thread.ofVirtual().name("containers-left").start(this::watch);
        context.addBundleListener(stopListener);
    }

    /// The last writes to a network or replicated volume require `spores` and `ipfs`, which may stop first.
    private void bundleChanged(BundleEvent event) {
        if (event.getType() != BundleEvent.STOPPING || event.getBundle().getBundleId() != Constants.SYSTEM_BUNDLE_ID) {
            return;
        }
        synchronized (this) {
            nodeStops = true;
        }
        if (RestartRequest.isSet()) {
            reconcilers()
                    .flatMap(here -> here.running().stream())
                    .filter(Running::outlivesNode)
                    .forEach(Running::keep);
        }
        List<DeploymentReconciler> saving = reconcilers()
                .filter(here -> here.running().stream()
                        .flatMap(each -> each.deployment().volumes().stream())
                        .anyMatch(volume -> volume.kind() == Volume.Kind.REPLICATED
                                || (volume.kind() == Volume.Kind.NETWORK && !volume.readOnly())))
                .toList();
        if (!saving.isEmpty()) {
            finish("containers-save", () -> end(saving));
        }
    }

    /// Passes on what happens to containers, and removes those that nobody wants here any more.
    private void watch() {
        try {
            Engine.Parts parts = engine.parts();
            parts.runtime().listen(this::happened);
            if (closed.await(CLAIM_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
            List<String> left = engine.orphans();
            for (Container container : parts.runtime().containers()) {
                if (left.contains(container.id())) {
                    LOG.log(Level.INFO, "Removing {0}, which is no longer scheduled on this node", container.id());
                    container.remove();
                    engine.adopted(container.id()).ifPresent(unpacked -> unpacked.close());
                    Optional.ofNullable(parts.network().attachments().get(container.id()))
                            .ifPresent(place -> place.close());
                }
            }
        } catch (UnfitException e) {
            LOG.log(Level.DEBUG, "No orphaned containers, because the runtime is unavailable", e);
        } catch (RuntimeFault e) {
            LOG.log(Level.WARNING, "An orphaned container was not removed: {0}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void happened(Event event) {
        if (event.kind() == Event.Kind.OUT_OF_MEMORY) {
            LOG.log(Level.WARNING, "{0} exceeded its memory limit: {1}", event.container(), event.detail());
        } else if (event.kind() == Event.Kind.ENDED || event.kind() == Event.Kind.FENCED) {
            LOG.log(Level.INFO, "The container {0} has ended: {1}", event.container(), event.detail());
        }
        reconcilers()
                .filter(here -> here.running().stream()
                        .anyMatch(each ->
                                event.container().startsWith(each.container().id())))
                .forEach(DeploymentReconciler::look);
    }

    /// Restarts the containers that an operator chose to start empty on this node.
    private void rebound() {
        all.forEach((instance, group) -> group.reconcilers().forEach(here -> {
            if (here.running().stream()
                            .anyMatch(one ->
                                    !one.isWithdrawn() && one.deployment().hasLocalVolume())
                    && states.bindings("containers/" + instance).stream()
                            .anyMatch(one ->
                                    one.owner().equals(engine.node()) && one.start() == StateBinding.Start.EMPTY)) {
                here.restart(false);
            }
        }));
    }

    /// Runs it from now on, or runs it so from now on.
    synchronized void want(String instance, String document, int count) {
        if (nodeStops) {
            return;
        }
        endophytes.leaving(instance, false);
        ReplicaGroup here = all.get(instance);
        if (here == null || !here.want(document, count)) {
            var next = new ReplicaGroup(instance, launcher, replicas, this::changed);
            next.want(document, count);
            all.put(instance, next);
            changed();
        }
    }

    /// Ends it, once others have had a moment to hear of that.
    synchronized void drop(String instance) {
        ReplicaGroup here = all.get(instance);
        if (here != null) {
            endophytes.leaving(instance, true);
            here.drop();
        }
    }

    private Stream<DeploymentReconciler> reconcilers() {
        return all.values().stream().flatMap(group -> group.reconcilers().stream());
    }

    /// See [ReplicaGroup#select].
    private List<DeploymentReconciler> select(String name) {
        return new TreeMap<>(all)
                .values().stream().flatMap(group -> group.select(name).stream()).toList();
    }

    private void changed() {
        all.values().removeIf(here -> !here.isThere());
        listeners.forEach(Runnable::run);
    }

    /// Told of each change to [#replicas()]; it must not block.
    ///
    /// @return closing it ends that
    public AutoCloseable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /// The containers of this node that belong to a service.
    public List<LocalReplica> replicas() {
        return reconcilers()
                .flatMap(here -> here.running().stream())
                .flatMap(running -> running.replica().stream())
                .toList();
    }

    /// Restarts a deployment's containers on this node, or one of them.
    ///
    /// @param stopped whether it stays stopped until the next call
    /// @return false if there is none
    public boolean restart(String instance, boolean stopped) {
        List<DeploymentReconciler> selected = select(instance);
        selected.forEach(here -> here.restart(stopped));
        return !selected.isEmpty();
    }

    @Override
    public boolean replace(String name) {
        Optional<Container> attempt = jobs.find(name);
        attempt.ifPresent(Container::kill);
        return attempt.isPresent() || restart(name, false);
    }

    @Override
    public String component() {
        return "containers";
    }

    @Override
    public Map<String, Health> instances() {
        Map<String, Health> health = new TreeMap<>(jobs.instances());
        all.forEach((instance, here) -> health.put(instance, here.health()));
        return health;
    }

    @Override
    public boolean isPreparing(String instance) {
        return launcher.isStarting(instance);
    }

    /// As [#instances], with an entry `INSTANCE/NUMBER` for each replica of an instance that has several here.
    public Map<String, Health> healthOfEach() {
        Map<String, Health> health = new LinkedHashMap<>();
        instances()
                .forEach((instance, whole) -> health.putAll(Optional.ofNullable(all.get(instance))
                        .map(ReplicaGroup::healthOfEach)
                        .filter(each -> !each.isEmpty())
                        .orElse(Map.of(instance, whole))));
        return health;
    }

    /// What the deployments wait for that have not started for a minute, by their names.
    public Map<String, String> stalled() {
        Map<String, String> reasons = new TreeMap<>();
        all.forEach((instance, group) -> group.reconcilers()
                .forEach(here -> here.stalled(STALLED).ifPresent(why -> reasons.put(instance, why))));
        return reasons;
    }

    @Override
    public Optional<Container> find(String name) {
        List<Container> found = select(name).stream()
                // The newest container of a replica stands for it.
                .flatMap(here -> List.copyOf(here.running()).reversed().stream())
                .filter(running -> !running.isWithdrawn())
                .map(Running::container)
                .toList();
        return found.stream()
                .filter(one -> one.id().equals(name))
                .findFirst()
                .or(() -> found.stream().findFirst())
                .or(() -> jobs.find(name));
    }

    @Override
    public Optional<byte[]> savedLog(String name, LogQuery query) throws IOException {
        return jobs.savedLog(name, query);
    }

    @Override
    public boolean expects(String deployment) {
        return select(deployment).stream()
                .anyMatch(here -> here.isThere()
                        && here.running().stream().noneMatch(each -> !each.isWithdrawn() && Verdict.isDone(each)));
    }

    /// Ends all at once. Programs that need long for that are killed: a node has 15 seconds to stop in. Nobody can cut
    /// it short, for what containers wrote is saved at the end, by services that may go when this returns.
    @Deactivate
    public void deactivate() throws Exception {
        context.removeBundleListener(stopListener);
        listening.close();
        finish("containers-end", this::end);
    }

    /// Clears the interrupt, which was meant to hurry this work and must not abort the cleanup after it.
    private static void finish(String threadName, Uninterruptible.Work work) {
        try {
            Uninterruptible.run(threadName, work);
        } finally {
            Thread.interrupted();
        }
    }

    private void end() throws InterruptedException {
        closed.countDown();
        endophytes.handOver();
        end(reconcilers().toList());
    }

    private void end(List<DeploymentReconciler> which) throws InterruptedException {
        List<Thread> ends = new ArrayList<>();
        for (DeploymentReconciler here : which) {
            ends.add(Thread.ofVirtual().start(() -> {
                try {
                    here.close();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }));
        }
        long until = System.nanoTime() + END.toNanos();
        for (Thread end : ends) {
            end.join(Duration.ofNanos(Math.max(1, until - System.nanoTime())));
        }
        which.stream()
                .flatMap(here -> here.running().stream())
                // A VM that outlives a reload may still be flushing its disk.
                .filter(each ->
                        !endophytes.isReloading() || each.deployment().machine().isEmpty())
                .forEach(Running::kill);
        for (Thread end : ends) {
            end.join();
        }
        volumes.awaitCopies(COPIES);
    }
}
