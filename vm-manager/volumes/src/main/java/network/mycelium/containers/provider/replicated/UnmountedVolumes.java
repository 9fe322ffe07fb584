package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.state.DrainParticipant;
import network.mycelium.component.state.DrainParticipant.Remaining;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.mirror.CopyNodes;
import network.mycelium.containers.core.mirror.Survey;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.core.mirror.VolumeWriter;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.support.deadline.ProgressDeadline;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Looks after the replicated volumes that nothing mounts. Each node with a copy compares the copies now and then. If
/// one can be rebuilt, added or dropped, a node becomes the writer until that is done. Thread-safe.
@Component(
        service = {UnmountedVolumes.class, DrainParticipant.class},
        immediate = true)
public final class UnmountedVolumes implements DrainParticipant {
    private static final Logger LOG = System.getLogger(UnmountedVolumes.class.getName());
    private static final Duration PERIOD = Duration.ofSeconds(5);
    /// Between two surveys of a volume whose record and nodes have not changed.
    private static final Duration HEALTHY = Duration.ofMinutes(5);

    private static final Duration DEGRADED = Duration.ofSeconds(15);
    /// A volume that should be mounted is left to its container for that long.
    private static final Duration RESTART = Duration.ofSeconds(60);

    private final ReplicatedCopies copies;
    private final ReplicatedVolumes volumes;
    private final ControlLoop loop = ControlLoop.adaptive("unmounted-volumes", PERIOD, this::pass)
            .on(Thread.ofPlatform().daemon());
    private final Map<String, Watched> watched = new ConcurrentSkipListMap<>();

    /// What this node knows of one volume. Only the loop changes it.
    private static final class Watched {
        ProgressDeadline restart = ProgressDeadline.loadAdjusted(RESTART);
        ProgressDeadline nextSurvey = ProgressDeadline.after(Duration.ZERO);
        /// What the last survey was based on.
        List<Object> seen = List.of();

        volatile Optional<Problem> problem = Optional.empty();
        /// Null unless this node is the writer.
        volatile MirroredDevice writer;
    }

    @Activate
    public UnmountedVolumes(@Reference ReplicatedCopies copies, @Reference ReplicatedVolumes volumes) {
        this.copies = copies;
        this.volumes = volumes;
    }

    @Activate
    public void activate() {
        loop.start();
    }

    @Deactivate
    public void deactivate() throws InterruptedException {
        loop.cancel();
        loop.join();
        watched.values().forEach(UnmountedVolumes::release);
    }

    private static void release(Watched volume) {
        if (volume.writer != null) {
            volume.writer.close();
            volume.writer = null;
            volume.seen = List.of();
        }
    }

    Duration pass() throws IOException {
        List<String> names = copies.store.names();
        watched.keySet().retainAll(names);
        for (String text : names) {
            Optional<VolumeName> name = VolumeName.parse(text);
            try {
                if (name.isPresent() && !loop.isClosed()) {
                    look(name.get(), watched.computeIfAbsent(text, _ -> new Watched()));
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "The copies of {0} are compared again: {1}", text, e.getMessage());
            }
        }
        boolean isWriting = watched.values().stream().anyMatch(one -> one.writer != null);
        return isWriting ? Duration.ofSeconds(1) : loop.untilMultipleOf(names.isEmpty() ? ControlLoop.RESTING : PERIOD);
    }

    private void look(VolumeName name, Watched volume) throws IOException {
        VolumeRecord record = copies.lastRecord(name.toString());
        if (volume.writer != null) {
            supervise(name, volume, record);
        } else if (!record.exists() || copies.store.isWritten(name.toString())) {
            volume.restart = ProgressDeadline.loadAdjusted(RESTART);
            volume.problem = Optional.empty();
            volume.seen = List.of();
        } else {
            CopyNodes nodes = nodes(name);
            List<Object> seen = List.of(record, Set.copyOf(nodes.eligible()), nodes.reachable(), wanted(name, record));
            if (!seen.equals(volume.seen) || volume.nextSurvey.expired()) {
                volume.seen = seen;
                volume.nextSurvey = ProgressDeadline.after(DEGRADED);
                survey(name, volume, record, nodes);
            }
        }
    }

    /// Without a deployment that declares the volume, no other node accepts a new copy.
    private CopyNodes nodes(VolumeName name) {
        CopyNodes nodes = volumes.nodes(name);
        return copies.declared(name).isPresent() ? nodes : new CopyNodes(List.of(), Set.of(), nodes.reachable());
    }

    private Optional<Mirroring> mirroring(VolumeName name) {
        return copies.declared(name).flatMap(Volume::mirroring);
    }

    private int wanted(VolumeName name, VolumeRecord record) {
        return mirroring(name).map(Mirroring::wanted).orElse(record.members().size());
    }

    private void survey(VolumeName name, Watched volume, VolumeRecord record, CopyNodes nodes) throws IOException {
        String self = copies.nodes.self();
        Survey survey = volumes.comparison.survey(name, record);
        if (survey.isWritten()) {
            volume.restart = ProgressDeadline.loadAdjusted(RESTART);
            volume.problem = Optional.empty();
            return;
        }
        List<String> current = survey.current();
        volume.problem = record.inSync().isEmpty()
                ? Optional.of(new Problem(
                        volumes.comparison.unresolved(name, survey), "start all nodes that have a copy, or run that"))
                : problem(name, record, current, peer -> state(survey, peer, nodes));
        boolean needsWriter = nodes.needsWriter(record.takeOver(self, 0), wanted(name, record), Set.copyOf(current));
        if (volume.problem.isEmpty() && !needsWriter && current.containsAll(record.inSync())) {
            volume.nextSurvey = ProgressDeadline.after(HEALTHY);
        }
        if (!mayChange(name, volume, survey, nodes) || volumes.comparison.corrects(name, survey)) {
            return;
        }
        boolean isChosen =
                current.contains(record.writer()) ? record.writer().equals(self) : current.indexOf(self) == 0;
        if (needsWriter && isChosen && volumes.comparison.awaited(name, survey).isEmpty()) {
            volume.writer = volumes.writeIdly(name, record, wanted(name, record), () -> nodes(name))
                    .orElse(null);
        }
    }

    /// A change of the record stops a container that uses the volume.
    private boolean mayChange(VolumeName name, Watched volume, Survey survey, CopyNodes nodes) {
        String writer = survey.record().writer();
        if (survey.silent().contains(writer) && nodes.reachable().contains(writer)) {
            return false;
        }
        // Without a deployment, copies trust only their last writer.
        return copies.nodes.signed(name).isEmpty()
                ? writer.equals(copies.nodes.self())
                : !copies.isWanted(name) || volume.restart.expired();
    }

    private static String state(Survey survey, String peer, CopyNodes nodes) {
        if (survey.silent().contains(peer)) {
            return nodes.reachable().contains(peer) ? "does not respond" : "is unreachable";
        }
        return survey.reports().get(peer).bytes() == 0 ? "has no copy" : "is stale";
    }

    private Optional<Problem> problem(
            VolumeName name, VolumeRecord record, Collection<String> current, UnaryOperator<String> state) {
        int count = current.size();
        int expected = mirroring(name)
                .map(one -> one.expected(volumes.nodes(name).selected().size()))
                .orElse(record.members().size());
        if (count >= expected) {
            return Optional.empty();
        }
        String reasons = record.members().stream()
                .filter(one -> !current.contains(one))
                .map(one -> copies.nodes.name(one) + " " + state.apply(one))
                .collect(Collectors.joining("; "));
        return Optional.of(new Problem(
                "%s is not mounted, and has %d of %d copies in sync%s"
                        .formatted(name, count, expected, reasons.isEmpty() ? "" : ": " + reasons),
                mirroring(name).isPresent()
                        ? ReplicatedHealth.DEGRADED
                        : "bring the missing nodes back; or deploy it with 0 replicas, so that other nodes get copies;"
                                + " or delete it with `volume remove`"));
    }

    private void supervise(VolumeName name, Watched volume, VolumeRecord latest) {
        MirroredDevice.Status status = volume.writer.status();
        VolumeRecord record = status.record();
        CopyNodes nodes = nodes(name);
        Set<String> current = new HashSet<>(Set.of(copies.nodes.self()));
        Map<String, String> states = new HashMap<>();
        for (VolumeWriter.Member member : status.members()) {
            states.put(
                    member.peer(), ActiveVolume.state(member, nodes.reachable().contains(member.peer())));
            if (member.current()) {
                current.add(member.peer());
            }
        }
        volume.problem = problem(name, record, current, states::get);
        boolean isReplaced = latest.version() > record.version() + (status.isCommitting() ? 1 : 0);
        boolean isDone = !status.isCommitting() && !nodes.needsWriter(record, volume.writer.copies(), current);
        boolean isOutdated = volume.writer.copies() != wanted(name, record)
                && mirroring(name).isPresent();
        if (isReplaced || isDone || isOutdated || !status.failure().isEmpty()) {
            release(volume);
        }
    }

    List<Problem> problems() {
        return watched.entrySet().stream()
                .filter(one -> !copies.store.isOpen(one.getKey()))
                .flatMap(one -> one.getValue().problem.stream())
                .toList();
    }

    /// The volumes that would have no in-sync copy without this node. The scheduler reports the mounted ones.
    @Override
    public List<Remaining> remaining() {
        loop.wakeSpaced(Duration.ofSeconds(1));
        Set<String> staying = copies.nodes.director().liveNodes().stream()
                .filter(node -> node.maintenance().isEmpty())
                .map(NodeReport::peer)
                .filter(peer -> !peer.equals(copies.nodes.self()))
                .collect(Collectors.toSet());
        return copies.copies().stream()
                .map(StateCopy::name)
                .filter(text -> !copies.active.containsKey(text))
                .filter(text -> {
                    List<String> inSync = copies.lastRecord(text).inSync();
                    return inSync.contains(copies.nodes.self())
                            && inSync.stream().noneMatch(staying::contains);
                })
                .flatMap(text -> VolumeName.parse(text).stream())
                .map(name -> remaining(name, staying))
                .toList();
    }

    private Remaining remaining(VolumeName name, Set<String> staying) {
        boolean hasTarget = Stream.concat(
                        nodes(name).eligible().stream(), copies.lastRecord(name.toString()).members().stream())
                .anyMatch(staying::contains);
        String detail = hasTarget
                ? "has its only in-sync copy here, until another node has one"
                : mirroring(name).isPresent()
                        ? "has its only in-sync copy here, and no other node can store one"
                        : "has its only in-sync copy here; deploy it with 0 replicas, so that another node gets one";
        return new Remaining("volume " + name, !hasTarget, detail);
    }
}
