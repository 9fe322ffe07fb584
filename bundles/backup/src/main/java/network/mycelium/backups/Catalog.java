package network.mycelium.backups;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the snapshots of a repository amount to. Immutable.
///
/// restic also stores a stream whose writer died, so an item counts only if the manifest of its run lists it.
///
/// A network writes one *series*. A restored network begins a new one, `OLD.NEW`, and removes nothing from others. So
/// the original network and a restored one can share a repository.
final class Catalog {
    /// The start of the items that have an operator's home, and its caches.
    static final String HOME = "node/home/";

    static final String CACHES = "node/caches/";

    private static final Comparator<Snapshot> BY_TIME = Comparator.comparing(Snapshot::time);

    private final List<Snapshot> all;
    private final Map<List<String>, Snapshot> manifests = new HashMap<>();

    Catalog(List<Snapshot> snapshots) {
        all = snapshots.stream().filter(Snapshot::isOurs).sorted(BY_TIME).toList();
        all.stream().filter(Snapshot::isManifest).forEach(one -> manifests.put(one.run(), one));
    }

    /// The oldest first.
    List<Snapshot> manifests() {
        return all.stream().filter(Snapshot::isManifest).toList();
    }

    /// The complete items, the oldest first.
    List<Snapshot> items() {
        return all.stream()
                .filter(one -> manifests.containsKey(one.run())
                        && manifests.get(one.run()).all(Snapshot.HAS).contains(one.item()))
                .toList();
    }

    /// The runs that began until then.
    Catalog until(Instant time) {
        return where(one -> !one.time().isAfter(time));
    }

    private Catalog where(Predicate<Snapshot> filter) {
        return new Catalog(all.stream().filter(filter).toList());
    }

    /// A series, and its ancestors until each was restored.
    Catalog history(String series) {
        Catalog own = where(one -> one.series().equals(series));
        Stream<Snapshot> before = parent(series).stream()
                .flatMap(parent -> history(parent).until(began(series).orElse(Instant.MAX)).all.stream());
        return new Catalog(Stream.concat(before, own.all.stream()).toList());
    }

    /// The series from which one was restored.
    static Optional<String> parent(String series) {
        return series.contains(".") ? Optional.of(series.substring(0, series.lastIndexOf('.'))) : Optional.empty();
    }

    /// The time of a series' oldest run.
    Optional<Instant> began(String series) {
        return all.stream()
                .filter(one -> one.series().equals(series))
                .map(Snapshot::time)
                .findFirst();
    }

    /// The newest complete snapshot of each item, by its name.
    Map<String, Snapshot> newest() {
        Map<String, Snapshot> newest = new TreeMap<>();
        items().forEach(one -> newest.put(one.item(), one));
        return newest;
    }

    /// The last manifest of each node.
    Map<String, Snapshot> lastRuns() {
        Map<String, Snapshot> last = new TreeMap<>();
        manifests().forEach(one -> last.put(one.node(), one));
        return last;
    }

    /// When a node's last complete run began.
    Optional<Instant> lastComplete(String node) {
        return manifests().stream()
                .filter(one ->
                        one.node().equals(node) && one.all(Snapshot.FAILED).isEmpty())
                .map(Snapshot::time)
                .max(Comparator.naturalOrder());
    }

    /// The newest home of an operator.
    Optional<Snapshot> home() {
        return items().stream().filter(one -> one.item().startsWith(HOME)).max(BY_TIME);
    }

    /// The members at the time of a home's run.
    List<String> members(Snapshot home) {
        return manifests.get(home.run()).all(Snapshot.MEMBER);
    }

    /// The series that could be meant by "the last backup": that with the newest home, and those that any node wrote
    /// beside it, as by a trial restore.
    Set<String> candidates() {
        return home().map(home -> {
                    Instant first = began(home.series()).orElseThrow();
                    return items().stream()
                            .filter(one -> !one.time().isBefore(first))
                            .map(Snapshot::series)
                            .distinct()
                            .filter(series -> history(series).home().isPresent())
                            .collect(Collectors.toCollection(TreeSet::new));
                })
                .orElseGet(TreeSet::new);
    }

    /// The snapshots that a series no longer needs. Each item is judged alone, so its last backup stays even if its
    /// node is off, or has failed to back it up for months.
    List<Snapshot> expired(String series, Retention retention) {
        Catalog own = where(one -> one.series().equals(series));
        Set<Snapshot> kept = new HashSet<>();
        own.items().stream()
                .collect(Collectors.groupingBy(Snapshot::item))
                .values()
                .forEach(history -> {
                    Set<Instant> times =
                            retention.kept(history.stream().map(Snapshot::time).toList());
                    history.stream()
                            .filter(one -> times.contains(one.time()))
                            .forEach(one -> kept.addAll(List.of(one, manifests.get(one.run()))));
                });
        Map<String, Snapshot> last = own.lastRuns();
        // A node's last manifest says what it has, and what it wrote later may belong to a run in progress.
        return own.all.stream()
                .filter(one -> !kept.contains(one) && last.containsKey(one.node()))
                .filter(one -> one.time().isBefore(last.get(one.node()).time()))
                .toList();
    }
}
