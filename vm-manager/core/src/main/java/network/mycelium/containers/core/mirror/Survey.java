package network.mycelium.containers.core.mirror;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.containers.core.mirror.FlushHistory.Position;
import network.mycelium.containers.core.mirror.Reply.Report;

/// What the copies of a volume report of themselves. Where that contradicts the record, a disk or the record has gone
/// back in time, and the copies are right.
///
/// @param reports by peer ID; of this node too
/// @param silent the other nodes that may have a copy, and did not respond
public record Survey(VolumeRecord record, String self, Map<String, Report> reports, Set<String> silent) {
    /// Without the copies that an operator gave up.
    private Stream<Map.Entry<String, Report>> valid() {
        return reports.entrySet().stream()
                .filter(one -> one.getValue().state().version() >= record.forced()
                        || record.inSync().contains(one.getKey()));
    }

    /// Whether a copy lacks writes that another one knows to be acknowledged.
    public boolean isBehind(String node) {
        Report own = reports.get(node);
        return own != null
                && valid().anyMatch(
                                other -> own.history().isBehind(other.getValue().history()));
    }

    /// The nodes that are in sync by the record and by their reports, in the record's order.
    public List<String> current() {
        return record.inSync().stream()
                .filter(one ->
                        reports.containsKey(one) && reports.get(one).state().complete() && !isBehind(one))
                .toList();
    }

    /// Whether a writer has any of the copies open.
    public boolean isWritten() {
        return reports.values().stream().anyMatch(Report::isWritten);
    }

    /// The nodes whose reports could show that this node's disk was restored. One other current copy is enough,
    /// unless more are about to respond.
    public List<String> awaited(Set<String> reachable) {
        boolean isCompared = current().stream().anyMatch(one -> !one.equals(self));
        return record.inSync().stream()
                .filter(one -> silent.contains(one) && (reachable.contains(one) || !isCompared))
                .toList();
    }

    /// The record as it must be before this node writes; empty if the reports confirm it.
    ///
    /// @param preferred the nodes to which this node leaves the volume for a flush that may never have been
    ///     acknowledged. Its disk may have been restored to just before the last one
    public Optional<VolumeRecord> correction(Predicate<String> preferred) {
        if (isRecordOutdated()) {
            return newest().filter(this::isProven)
                    .map(node -> continueFrom(node, seenVersion()))
                    .or(() -> record.inSync().isEmpty() ? Optional.empty() : Optional.of(record.distrust()));
        }
        boolean yields = record.inSync().contains(self)
                && (isBehind(self) || current().stream().filter(preferred).anyMatch(this::isAhead));
        return yields
                ? Optional.of(record.with(
                        record.members(),
                        record.inSync().stream()
                                .filter(one -> !one.equals(self) && !isBehind(one))
                                .toList()))
                : Optional.empty();
    }

    /// Whether the record or this node's copy has gone back in time.
    public boolean isContradicted() {
        return isRecordOutdated() || isBehind(self);
    }

    private boolean isRecordOutdated() {
        return seenVersion() > record.version() || record.inSync().isEmpty();
    }

    private long seenVersion() {
        return valid().mapToLong(one -> one.getValue().state().version()).max().orElse(0);
    }

    private boolean isAhead(String node) {
        FlushHistory own = reports.get(self).history();
        FlushHistory other = reports.get(node).history();
        return other.covers(own) && !own.contains(other.head()) && Position.ORDER.compare(own.head(), other.head()) < 0;
    }

    /// The complete copy that was written last; empty if copies have diverged, or an earlier release wrote one last.
    public Optional<String> newest() {
        List<Map.Entry<String, Report>> complete =
                valid().filter(one -> one.getValue().state().complete()).toList();
        return complete.stream()
                .filter(one -> complete.stream()
                        .allMatch(other -> one.getValue()
                                .history()
                                .succeeds(other.getValue().history())))
                .max(Map.Entry.<String, Report>comparingByValue(Comparator.<Report>comparingLong(
                                        one -> one.state().version())
                                .thenComparing(one -> one.history().head(), Position.ORDER))
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey);
    }

    /// Whether a copy has all writes. One that is older than the record was stale, and lacks some.
    private boolean isProven(String node) {
        Report report = reports.get(node);
        return silent.isEmpty()
                && !reports.containsValue(Report.UNSUPPORTED)
                && report.state().version() >= record.version()
                && valid().allMatch(other -> report.history()
                                .covers(other.getValue().history())
                        && report.state().version() >= other.getValue().state().version());
    }

    private VolumeRecord continueFrom(String node, long seen) {
        List<String> members = Stream.concat(
                        Stream.of(node),
                        valid().filter(one -> one.getValue().bytes() > 0)
                                .map(Map.Entry::getKey)
                                .sorted())
                .distinct()
                .limit(VolumeRecord.MAX_MEMBERS)
                .toList();
        long bytes = Math.max(record.bytes(), reports.get(node).bytes());
        return new VolumeRecord(seen + 1, bytes, node, members, List.of(node), record.forced());
    }
}
