package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.containers.core.mirror.Survey;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.support.deadline.ProgressDeadline;

/// Compares this node's copy with the others before it writes, and corrects a record that they contradict.
/// Thread-safe.
final class CopyComparison {
    private static final Logger LOG = System.getLogger(CopyComparison.class.getName());
    /// How long a node that has restarted waits for other copies. After a power cut, hosts boot at different speeds.
    static final Duration GRACE = Duration.ofSeconds(60);

    private final ReplicatedCopies copies;
    private final Supplier<List<Located>> inventory;
    private final Duration grace;
    private final Map<String, ProgressDeadline> waits = new ConcurrentHashMap<>();

    CopyComparison(ReplicatedCopies copies, Supplier<List<Located>> inventory, Duration grace) {
        this.copies = copies;
        this.inventory = inventory;
        this.grace = grace;
    }

    Survey survey(VolumeName name, VolumeRecord record) throws IOException {
        String text = name.toString();
        Set<String> holders = inventory.get().stream()
                .filter(one ->
                        one.copy().name().equals(text) && one.copy().kind().equals(ReplicatedCopies.KIND))
                .map(Located::peer)
                .filter(peer -> copies.nodes.selects(name, peer))
                .collect(Collectors.toSet());
        return copies.queries.survey(text, record, holders);
    }

    /// @return whether the survey contradicts its record, which is then to be read again
    boolean corrects(VolumeName name, Survey survey) throws IOException {
        String text = name.toString();
        Optional<VolumeRecord> next = survey.correction(peer -> !copies.store.hasCaughtUp(text)
                && copies.nodes.of(name, Set.of()).eligible().contains(peer));
        // This changes nothing if another node has just taken over.
        if (next.isPresent()
                && copies.records.replace(text, survey.record(), next.get()).equals(next.get())) {
            List<String> inSync = next.get().inSync();
            String where = inSync.isEmpty() ? "no known node" : names(inSync);
            if (survey.isContradicted()) {
                LOG.log(
                        Level.WARNING,
                        "The copies of {0} contradict its record, as after the restore of a disk. It is in sync on {1}",
                        name,
                        where);
            } else {
                LOG.log(Level.INFO, "{0} continues on {1}: another copy has a later flush", name, where);
            }
        }
        return next.isPresent();
    }

    /// Why this node must not write yet; empty if it may.
    Optional<String> awaited(VolumeName name, Survey survey) {
        String text = name.toString();
        List<String> awaited = copies.store.hasCaughtUp(text) ? List.of() : survey.awaited(copies.nodes.reachable());
        if (awaited.isEmpty()) {
            waits.remove(text);
            return Optional.empty();
        }
        return waits.computeIfAbsent(text, _ -> ProgressDeadline.loadAdjusted(grace))
                        .expired()
                ? Optional.empty()
                : Optional.of("waits up to %d s for %s, to compare the copies of %s"
                        .formatted(grace.toSeconds(), names(awaited), name));
    }

    /// For a record that names no copy as in sync.
    String unresolved(VolumeName name, Survey survey) {
        return "the record of %s is older than its copies, or a disk was restored%s; `volume force %1$s %s` continues with the copy that was written last"
                .formatted(
                        name,
                        survey.silent().isEmpty() ? "" : ": it waits for " + names(survey.silent()),
                        survey.newest()
                                .filter(_ -> survey.silent().isEmpty())
                                .map(copies.nodes::name)
                                .orElse("NODE"));
    }

    private String names(Collection<String> peers) {
        return peers.stream().map(copies.nodes::name).sorted().collect(Collectors.joining(", "));
    }
}
