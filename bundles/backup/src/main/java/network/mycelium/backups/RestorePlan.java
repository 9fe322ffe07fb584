package network.mycelium.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import network.mycelium.files.AtomicFiles;
import network.mycelium.node.backup.BackupPart;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.Fields;

/// What a restored network has yet to fetch. It is a file of the first node's home.
///
/// @param target with the password of the nodes
/// @param series the new one
/// @param begun whether it was decided what to restore, so that members that appear later change nothing
/// @param isRehearsal whether the restored network writes no backups
record RestorePlan(Target target, String series, boolean begun, List<Pending> items, boolean isRehearsal) {
    static final String FILE = "state/backup/restore";

    RestorePlan(Target target, String series, boolean begun, List<Pending> items) {
        this(target, series, begun, items, false);
    }

    RestorePlan rehearsal() {
        return new RestorePlan(target, series, begun, items, true);
    }

    /// @param item `COMPONENT/NAME`
    /// @param current see [network.mycelium.node.backup.BackupPart.Stored]
    record Pending(String item, String snapshot, Instant time, boolean current) {
        static Pending of(Snapshot snapshot, boolean current) {
            return new Pending(snapshot.item(), snapshot.id(), snapshot.time(), current);
        }

        String component() {
            return item.substring(0, item.indexOf('/'));
        }

        String name() {
            return item.substring(item.indexOf('/') + 1);
        }

        BackupPart.Stored stored(BackupPart.Source content) {
            return new BackupPart.Stored(name(), time, current, content);
        }
    }

    /// The newest backup of everything that belongs to a home's series.
    static RestorePlan of(Catalog history, Snapshot home, Target target, String series) {
        Set<String> current = new HashSet<>();
        Map<String, Snapshot> lastRuns = history.lastRuns();
        history.members(home).stream()
                .filter(lastRuns::containsKey)
                .map(lastRuns::get)
                .forEach(run -> {
                    current.addAll(run.all(Snapshot.HAS));
                    current.addAll(run.all(Snapshot.FAILED));
                });
        List<Pending> items = history.newest().values().stream()
                .filter(one ->
                        !one.item().startsWith(Catalog.HOME) && !one.item().startsWith(Catalog.CACHES))
                .map(one -> Pending.of(one, current.contains(one.item())))
                .toList();
        return new RestorePlan(target, series, false, items);
    }

    RestorePlan begunWith(List<Pending> left) {
        return new RestorePlan(target, series, true, left, isRehearsal);
    }

    /// With the selected items as a catalog has them, if it does.
    RestorePlan with(Catalog earlier, Predicate<Pending> which) {
        Map<String, Snapshot> newest = earlier.newest();
        return new RestorePlan(
                target,
                series,
                begun,
                items.stream()
                        .map(one -> which.test(one) && newest.containsKey(one.item)
                                ? Pending.of(newest.get(one.item), one.current)
                                : one)
                        .toList(),
                isRehearsal);
    }

    byte[] bytes() {
        List<Map<String, Object>> listed = items.stream()
                .map(one -> Map.<String, Object>of(
                        "item",
                        one.item,
                        "snapshot",
                        one.snapshot,
                        "time",
                        one.time.toString(),
                        "current",
                        one.current))
                .toList();
        return Json.write(Map.of(
                        "target",
                        target.fields(),
                        "series",
                        series,
                        "begun",
                        begun,
                        "items",
                        listed,
                        "rehearsal",
                        isRehearsal))
                .getBytes(UTF_8);
    }

    static RestorePlan read(Path home) throws IOException {
        Fields fields = Fields.lenient((Map<?, ?>) JsonText.parse(Files.readString(home.resolve(FILE))));
        return new RestorePlan(
                Target.of(fields.object("target")),
                fields.text("series", ""),
                fields.truth("begun", false),
                fields.objects(
                        "items",
                        Integer.MAX_VALUE,
                        one -> new Pending(
                                one.text("item", ""),
                                one.text("snapshot", ""),
                                Instant.parse(one.text("time", "")),
                                one.truth("current", false))),
                fields.truth("rehearsal", false));
    }

    void write(Path home) throws IOException {
        AtomicFiles.writePrivate(home.resolve(FILE), bytes());
    }
}
