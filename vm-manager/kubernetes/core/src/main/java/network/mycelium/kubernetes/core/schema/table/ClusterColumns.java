package network.mycelium.kubernetes.core.schema.table;

import static network.mycelium.kubernetes.core.schema.table.Cells.NONE;
import static network.mycelium.kubernetes.core.schema.table.Column.AGE;
import static network.mycelium.kubernetes.core.schema.table.Column.NAME;
import static network.mycelium.kubernetes.core.schema.table.Column.text;
import static network.mycelium.kubernetes.core.schema.table.Column.timed;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Metadata;

/// The columns of nodes and events.
final class ClusterColumns {
    private static final String SPEC = "spec";
    private static final String STATUS = "status";

    private ClusterColumns() {}

    static List<Column> node() {
        return List.of(
                NAME,
                Column.of("Status", ClusterColumns::nodeStatus),
                Column.of("Roles", ClusterColumns::roles),
                AGE,
                text("Version", "", STATUS, "nodeInfo", "kubeletVersion"),
                address("Internal"),
                address("External"),
                nodeInfo("OS-Image", "osImage"),
                nodeInfo("Kernel-Version", "kernelVersion"),
                nodeInfo("Container-Runtime", "containerRuntimeVersion"));
    }

    private static String nodeStatus(JsonObject node) {
        boolean known = node.children(STATUS, "conditions").stream()
                .anyMatch(one -> one.text("type").equals("Ready"));
        String status = !known ? "Unknown" : Cells.hasCondition(node, "Ready") ? "Ready" : "NotReady";
        return node.isTrue(SPEC, "unschedulable") ? status + ",SchedulingDisabled" : status;
    }

    private static String roles(JsonObject node) {
        String prefix = "node-role.kubernetes.io/";
        return Cells.joined(
                Metadata.labels(node).keySet().stream()
                        .filter(label -> label.startsWith(prefix))
                        .map(label -> label.substring(prefix.length())),
                NONE);
    }

    private static Column address(String scope) {
        return Column.of(
                        scope + "-IP",
                        node -> Cells.joined(
                                node.children(STATUS, "addresses").stream()
                                        .filter(one -> one.text("type").equals(scope + "IP"))
                                        .map(one -> one.text("address"))
                                        .limit(1),
                                NONE))
                .widened();
    }

    private static Column nodeInfo(String name, String field) {
        return Column.of(name, node -> Cells.joined(Stream.of(node.text(STATUS, "nodeInfo", field)), "<unknown>"))
                .widened();
    }

    static List<Column> event() {
        return List.of(
                timed(
                        "Last Seen",
                        (event, now) -> Cells.since(first(event, "lastTimestamp", "firstTimestamp", "eventTime"), now)),
                text("Type", "", "type"),
                text("Reason", "", "reason"),
                Column.of(
                        "Object",
                        event -> event.text("involvedObject", "kind").toLowerCase(Locale.ROOT) + "/"
                                + event.text("involvedObject", "name")),
                text("Subobject", "", "involvedObject", "fieldPath").widened(),
                Column.of("Source", ClusterColumns::source).widened(),
                Column.of("Message", event -> event.text("message").strip()),
                timed("First Seen", (event, now) -> Cells.since(first(event, "firstTimestamp", "eventTime"), now))
                        .widened(),
                Column.of("Count", event -> Math.max(1, event.number("count"))).widened(),
                NAME.widened());
    }

    private static String first(JsonObject object, String... fields) {
        return Stream.of(fields)
                .map(object::text)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static String source(JsonObject event) {
        String component =
                event.has("source", "component") ? event.text("source", "component") : event.text("reportingComponent");
        String host = event.has("source", "host") ? event.text("source", "host") : event.text("reportingInstance");
        return host.isEmpty() ? component : component + ", " + host;
    }
}
