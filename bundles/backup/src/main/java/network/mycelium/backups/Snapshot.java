package network.mycelium.backups;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A snapshot in the repository: an item, or the manifest with which a node ends a run. Its tags say which.
///
/// @param tags the values of each `KEY=VALUE`
record Snapshot(String id, String host, Map<String, List<String>> tags) {
    static final String SERIES = "series";
    static final String NODE = "node";
    static final String RUN = "run";
    static final String ITEM = "item";

    /// Tags of a manifest: the items that are complete, those that are not, and the members of the network.
    static final String HAS = "has";

    static final String FAILED = "failed";
    static final String MEMBER = "member";

    static Snapshot of(String id, String host, List<String> tags) {
        return new Snapshot(
                id,
                host,
                tags.stream()
                        .map(tag -> tag.split("=", 2))
                        .filter(tag -> tag.length == 2)
                        .collect(Collectors.groupingBy(
                                tag -> tag[0], Collectors.mapping(tag -> tag[1], Collectors.toList()))));
    }

    /// The name of an item's only file.
    static String file(String item) {
        return item.replace('/', '.');
    }

    List<String> all(String key) {
        return tags.getOrDefault(key, List.of());
    }

    private String first(String key) {
        return all(key).stream().findFirst().orElse("");
    }

    /// The repository may have other backups too.
    boolean isOurs() {
        return !series().isEmpty() && !node().isEmpty() && first(RUN).matches("\\d{1,15}");
    }

    boolean isManifest() {
        return item().isEmpty();
    }

    String series() {
        return first(SERIES);
    }

    String node() {
        return first(NODE);
    }

    /// `COMPONENT/NAME`.
    String item() {
        return first(ITEM);
    }

    /// When its run began.
    Instant time() {
        return Instant.ofEpochMilli(Long.parseLong(first(RUN)));
    }

    /// Equal for the snapshots of one run.
    List<String> run() {
        return List.of(series(), node(), first(RUN));
    }
}
