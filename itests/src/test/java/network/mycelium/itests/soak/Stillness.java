package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.json.JSONObject;

/// What does not change without a fault: the Raft term, the containers with their restarts, and the alerts. A lost
/// lease
/// shows as a restart of the container that held it.
///
/// @param facts by subject
record Stillness(Map<String, String> facts) {
    /// They describe the machine that all hosts share with other programs.
    private static final Set<String> FOREIGN_ALERTS = Set.of("MemoryPressure", "Overheating", "DiskFillsUp");

    static Stillness of(Cluster cluster, Workloads workloads) throws IOException {
        Map<String, String> facts = new TreeMap<>();
        for (JSONObject member : cluster.rows(FOUNDER, "spore", "members")) {
            if (member.getString("role").equals("leads")) {
                facts.put("the leader", "%s in term %s".formatted(member.get("node"), member.get("term")));
            }
        }
        List<Service> services = workloads.all(Service.class);
        for (int host : cluster.hosts()) {
            for (JSONObject row : cluster.rows(host, "container", "list")) {
                if (services.stream().anyMatch(service -> service.isListedAs(row.getString("deployment")))
                        && row.getString("state").equals("running")) {
                    facts.put(
                            "%s on %s".formatted(row.get("container"), cluster.name(host)),
                            row.get("restarts") + " restarts");
                }
            }
        }
        alerts(cluster).forEach(alert -> facts.put(alert, "firing"));
        return new Stillness(facts);
    }

    /// The firing alerts; none in a network without telemetry.
    static List<String> alerts(Cluster cluster) throws IOException {
        if (cluster.rows(FOUNDER, "component", "list").stream()
                .noneMatch(row -> row.getString("name").equals("telemetry"))) {
            return List.of();
        }
        return cluster.rows(FOUNDER, "alert", "list").stream()
                .filter(row -> !FOREIGN_ALERTS.contains(row.getString("alert")))
                .map(row -> "alert %s of %s".formatted(row.get("alert"), row.opt("node")))
                .toList();
    }

    /// What differs later. An alert may resolve.
    List<String> changesUntil(Stillness later) {
        Set<String> subjects = new TreeSet<>(facts.keySet());
        subjects.removeIf(subject -> subject.startsWith("alert "));
        subjects.addAll(later.facts.keySet());
        return subjects.stream()
                .filter(subject -> !describe(subject).equals(later.describe(subject)))
                .map(subject -> "%s: %s, then %s".formatted(subject, describe(subject), later.describe(subject)))
                .toList();
    }

    private String describe(String subject) {
        return facts.getOrDefault(subject, "absent");
    }
}
