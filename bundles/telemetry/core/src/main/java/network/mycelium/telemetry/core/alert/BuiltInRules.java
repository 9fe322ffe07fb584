package network.mycelium.telemetry.core.alert;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.telemetry.channel.Severity;

/// The rules that every network has. Their shortest windows follow the interval at which the node collects.
public final class BuiltInRules {
    /// The name of their file.
    public static final String FILE = "builtin";
    /// The group whose series its evaluator records just before each evaluation. It needs no other member's data.
    public static final String MEMBERS = FILE + "/members";

    private static final String DISK = "node_filesystem_avail_bytes";
    private static final String DISK_FULL = "mycelium:filesystem_full_in:seconds";
    private static final List<String> NAMES = List.of(
            "MemberDown",
            "TooFewReplicas",
            "DiskFillsUp",
            "MemoryPressure",
            "Overheating",
            "ClockOffset",
            "HealthCheckFailing",
            "SensorSilent",
            "SensorStuck",
            "SensorDrifting");

    private BuiltInRules() {}

    /// The names of the alerting rules.
    public static List<String> names() {
        return NAMES;
    }

    /// @param interval in milliseconds
    static RuleFile file(long interval) {
        long step = Math.max(2, interval / 1000);
        List<Object> groups = List.of(
                group("members", "network", members()),
                group("disks", "network", List.of(disk(step))),
                group("host", "node", List.of(diskForecast(step), memory(step), heat(step), clock(), health())),
                longTrends(),
                group("sensors", "node", sensors()));
        return RuleFile.parse(FILE, Map.of("groups", groups));
    }

    private static List<Object> members() {
        return List.of(
                alert(
                        "MemberDown",
                        "mycelium_member_up == 0 unless on (node) mycelium_member_maintenance == 1"
                                + " unless on (node) mycelium_member_slow == 1",
                        new Timing("10s", ""),
                        Severity.CRITICAL,
                        "unreachable",
                        "The member {{ $labels.node }} is unreachable."),
                alert(
                        "TooFewReplicas",
                        "%1$sdesired - %1$srunning > 0 unless %1$sdesired - %1$srunning <= %1$sstarting"
                                .formatted("mycelium_directive_replicas_"),
                        new Timing("2m", ""),
                        Severity.ERROR,
                        "{{ $labels.directive }} lacks {{ $value }} of its replicas",
                        "{{ $labels.directive }} lacks {{ $value }} of its replicas."));
    }

    private static Object disk(long step) {
        return alert(
                "DiskFillsUp",
                "min without (trend) (%s) < 86400".formatted(DISK_FULL),
                new Timing(2 * step + "s", Math.max(60, 12 * step) + "s"),
                Severity.WARNING,
                "full {{ $value | humanizeDeadline }} ({{ $labels.mountpoint }})",
                "{{ $labels.mountpoint }} on {{ $labels.node }} is full {{ $value | humanizeDeadline }}.");
    }

    /// The shorter the observation, the nearer the end has to be. Each node computes this, so that the evaluator reads
    /// one sample per file system.
    private static Object diskForecast(long step) {
        String expression = String.join(
                "\n  or ",
                "(\n  0 * (%1$s < 0.01 * node_filesystem_size_bytes and %1$s < 2^30)".formatted(DISK),
                trend(2 * step, 300),
                trend(2 * step, 12 * 3600) + " and %s < 2^30".formatted(DISK),
                DISK + " + Inf\n) unless node_filesystem_readonly == 1");
        return fields("record", DISK_FULL, "expr", expression, "labels", Map.of("trend", "short"));
    }

    /// Runs less often, because it reads older samples from the disk.
    private static Object longTrends() {
        String expression = trend(300, 4 * 3600) + "\n  or " + trend(1200, 24 * 3600);
        Object rule = fields("record", DISK_FULL, "expr", expression, "labels", Map.of("trend", "long"));
        return fields("name", "trends", "scope", "node", "interval", "2m", "rules", List.of(rule));
    }

    /// The seconds until a file system is full, if that is within the horizon. Each of three consecutive periods has
    /// to lose space at half the necessary rate or more, which a burst does not.
    private static String trend(long period, long horizon) {
        var expression = new StringBuilder(
                "%1$s / (%1$s offset %2$ds - %1$s > 0) * %2$d < %3$d".formatted(DISK, 3 * period, horizon));
        for (int i = 0; i < 3; i++) {
            String end = i == 0 ? "" : " offset " + i * period + "s";
            expression.append("\n    and %1$s offset %2$ds - %1$s%3$s > %1$s * %4$d / %5$d"
                    .formatted(DISK, (i + 1) * period, end, period, 2 * horizon));
        }
        return expression.toString();
    }

    /// A program that starts looks like a leak for a while. So a short trend counts only just before the end.
    private static Object memory(long step) {
        String expression = """
                %1$s / node_memory_MemTotal_bytes and (
                  %1$s < 0.05 * node_memory_MemTotal_bytes
                  or rate(node_pressure_memory_stalled_seconds_total[%2$ds]) > 0.2
                  or %1$s < 0.25 * node_memory_MemTotal_bytes and (
                    predict_linear(%1$s[%2$ds], 120) < 0
                      and predict_linear(%1$s[%3$ds], 120) < 0
                    or predict_linear(%1$s[10m], 3600) < 0
                      and predict_linear(%1$s[10m] offset 10m, 3600) < 0
                  )
                )""".formatted("node_memory_MemAvailable_bytes", 12 * step, 3 * step);
        return alert(
                "MemoryPressure",
                expression,
                new Timing(2 * step + "s", "2m"),
                Severity.WARNING,
                "{{ $value | humanizePercentage }} of the memory is available",
                "{{ $labels.node }} is running out of memory.");
    }

    private static Object heat(long step) {
        String expression = """
                %1$s > %2$s - 5
                or %1$s > %2$s - 15
                  and predict_linear(%1$s[%3$ds], 120) > %2$s
                  and predict_linear(%1$s[%4$ds], 120) > %2$s
                or node_thermal_zone_temp > 95 unless on (instance) %1$s""".formatted(
                        "node_hwmon_temp_celsius",
                        "(node_hwmon_temp_crit_celsius > 0 or 0 * node_hwmon_temp_celsius + 100)",
                        12 * step,
                        4 * step);
        return alert(
                "Overheating",
                expression,
                new Timing(step + "s", "2m"),
                Severity.WARNING,
                "{{ $value | printf \"%.0f\" }} °C ({{ $labels.chip }}{{ $labels.type }})",
                "{{ $labels.node }} is near its critical temperature.");
    }

    private static Object clock() {
        return alert(
                "ClockOffset",
                "abs(mycelium_clock_offset_seconds) > 5",
                new Timing("2m", ""),
                Severity.WARNING,
                "the clock is off by {{ $value | humanizeDuration }}",
                "The clock of {{ $labels.node }} differs from the other members' by {{ $value | humanizeDuration }}.");
    }

    /// The check `network` fails on every node while one member is down, which `MemberDown` reports once.
    private static Object health() {
        return alert(
                "HealthCheckFailing",
                "mycelium_health_check_problems{check!=\"network\"} > 0",
                new Timing("5m", ""),
                Severity.WARNING,
                "the check {{ $labels.check }} fails; see `node health`",
                "The health check {{ $labels.check }} fails on {{ $labels.node }}.");
    }

    private static List<Object> sensors() {
        return List.of(
                sensor("SensorSilent", "silent", "sends no readings"),
                sensor("SensorStuck", "stuck", "repeats one value"),
                sensor("SensorDrifting", "drifting", "drifts"));
    }

    private static Object sensor(String name, String gauge, String problem) {
        String text = "{{ printf \"%s %s\" $labels.sensor $labels.device | trimSpace }} " + problem;
        return alert(
                name,
                "mycelium_sensor_%s == 1".formatted(gauge),
                // A node that was paused has missed readings too.
                new Timing(gauge.equals("silent") ? "10s" : "", ""),
                Severity.WARNING,
                text,
                "The sensor " + text + ".");
    }

    private record Timing(String pending, String keepFiring) {}

    private static Object alert(
            String name, String expression, Timing timing, Severity severity, String detail, String summary) {
        Map<String, Object> rule =
                fields("alert", name, "expr", expression, "for", timing.pending, "keep_firing_for", timing.keepFiring);
        rule.put("labels", Map.of(Severity.LABEL, severity.text()));
        rule.put("annotations", fields("summary", summary, "detail", detail));
        return rule;
    }

    private static Object group(String name, String scope, List<Object> rules) {
        return fields("name", name, "scope", scope, "rules", rules);
    }

    /// Names and values in turn, without the empty values.
    private static Map<String, Object> fields(Object... pairs) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            if (!pairs[i + 1].equals("")) {
                fields.put(pairs[i].toString(), pairs[i + 1]);
            }
        }
        return fields;
    }
}
