package network.mycelium.backups;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import network.mycelium.backup.BackupReader;
import network.mycelium.backup.Restore;
import network.mycelium.node.backup.BackupPart;

/// The first step of restoring a network: it turns an operator's backup into a node home, with a [RestorePlan].
///
/// @param restic opened with the operator's passphrase
/// @param scratch an empty directory for the downloads
record HomeRestore(Restic restic, Path scratch) {
    private static final int SERIES_LENGTH = 6;
    private static final Duration LATE = Duration.ofMinutes(5);

    /// Every node can write an unencrypted item, so it supplies no settings and no state.
    private static final List<String> CACHES = List.of("cache/", "cores/", "data/");

    static String randomSeries() {
        return UUID.randomUUID().toString().substring(0, SERIES_LENGTH);
    }

    /// @param series empty unless the operator chose one
    /// @return what it did, for people
    String into(Path home, Instant until, String series, boolean isRehearsal) throws IOException {
        Restore.checkFree(home);
        Catalog whole = restic.catalog();
        Catalog all = whole.until(until);
        Catalog history = all.history(series.isEmpty() ? only(all) : series);
        Snapshot own = history.home().orElseThrow(this::none);
        RestorePlan plan =
                RestorePlan.of(history, own, restic.target().forNodes(), own.series() + "." + randomSeries());
        List<Restore.Supplement> caches = new ArrayList<>();
        for (Snapshot one : history.newest().values()) {
            if (one.item().startsWith(Catalog.CACHES) && history.members(own).contains(one.node())) {
                // Another operator may have had the only copy of a bundle.
                BackupReader reader = download(one, Optional.empty());
                List<String> prefixes = one.node().equals(own.node()) ? CACHES : List.of("cache/bundles/");
                prefixes.forEach(prefix -> caches.add(new Restore.Supplement(reader, prefix)));
            }
        }
        BackupReader locked =
                download(own, Optional.of(restic.target().password().toCharArray()));
        new Restore(home, locked)
                .run(
                        caches,
                        Map.of(
                                RestorePlan.FILE,
                                (isRehearsal ? plan.rehearsal() : plan).bytes(),
                                BackupPart.RESTORING,
                                new byte[0]));
        var text = new StringBuilder(
                "Restored the node %s into %s, as it was at %s.".formatted(own.host(), home, seconds(own.time())));
        if (series.isEmpty()) {
            origin(all, own.series()).ifPresent(line -> text.append('\n').append(line));
        }
        justMissed(whole.history(own.series()), until)
                .ifPresent(line -> text.append('\n').append(line));
        if (isRehearsal) {
            text.append("\nThis rehearsal writes no backups. Delete its home afterwards.");
        }
        history.lastRuns().values().stream()
                .filter(run -> history.members(own).contains(run.node()))
                .forEach(run -> run.all(Snapshot.FAILED)
                        .forEach(item -> text.append("\nWarning: the last backup of %s lacks %s. %s"
                                .formatted(
                                        run.host(),
                                        item,
                                        fallback(history.newest().get(item))))));
        return text.toString();
    }

    /// A rehearsal without `--rehearse` leaves a series that looks like that of a real restore.
    static Optional<String> origin(Catalog all, String series) {
        return Catalog.parent(series)
                .flatMap(parent -> all.began(series)
                        .map(time ->
                                "Warning: this network was itself restored, at %s. If that was a rehearsal, stop this node, delete its home, and restore again with --series %s."
                                        .formatted(seconds(time), parent)));
    }

    /// Nodes begin a scheduled backup a little after its time, so `--at` with that time takes their previous one.
    static Optional<String> justMissed(Catalog history, Instant until) {
        Map<String, Instant> first = new TreeMap<>();
        history.manifests().stream()
                .filter(run ->
                        run.time().isAfter(until) && run.time().minus(LATE).isBefore(until))
                .forEach(run -> first.putIfAbsent(run.host(), run.time()));
        return first.values().stream()
                .max(Comparator.naturalOrder())
                .map(last -> ("Warning: backups of %s began just after --at, and are not used. To use them, stop this"
                                + " node, delete its home, and restore again with --at %s.")
                        .formatted(
                                String.join(", ", first.keySet()), seconds(last).plusSeconds(1)));
    }

    /// @param earlier null if there is none
    private static String fallback(Snapshot earlier) {
        return earlier == null ? "No backup has it." : "That of %s is used.".formatted(seconds(earlier.time()));
    }

    static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    private IOException none() {
        return new IOException(
                "%s has no backup of an operator's node. Check --at and --series.".formatted(restic.target()));
    }

    private String only(Catalog all) throws IOException {
        Set<String> candidates = all.candidates();
        if (candidates.size() > 1) {
            throw new IOException("Several networks have written backups to %s. Choose one with --series: %s."
                    .formatted(
                            restic.target(),
                            candidates.stream()
                                    .map(one -> "%s (last at %s)"
                                            .formatted(
                                                    one,
                                                    seconds(all.history(one)
                                                            .home()
                                                            .orElseThrow()
                                                            .time())))
                                    .collect(Collectors.joining(", "))));
        }
        return candidates.stream().findFirst().orElseThrow(this::none);
    }

    private BackupReader download(Snapshot snapshot, Optional<char[]> passphrase) throws IOException {
        Path file = scratch.resolve(Snapshot.file(snapshot.item()));
        try (InputStream in = restic.open(snapshot.id(), snapshot.item())) {
            Files.copy(in, file);
        }
        return new BackupReader(file, passphrase);
    }
}
