package network.mycelium.telemetry.provider.sensor;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.telemetry.core.sensor.Sensor;
import network.mycelium.telemetry.core.sensor.SensorReport;
import network.mycelium.telemetry.core.wire.SensorConfig;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Series;

/// One line of `sensor list`.
///
/// @param source empty for a sensor of another node, as is `refusal`
record SensorRow(
        String sensor,
        String node,
        String status,
        String type,
        String source,
        long devices,
        Optional<Instant> lastReading,
        long refused,
        Optional<SensorReport.Refusal> refusal,
        String detail) {
    static SensorRow of(SensorReport report, String node) {
        SensorConfig config = report.config();
        String source = switch (config.getType()) {
            case SensorDrivers.MQTT ->
                config.getSettingsOrDefault("url", "") + " " + config.getSettingsOrDefault("topic", "");
            case Sensor.FILE -> config.getSettingsOrDefault(FileDriver.PATH, "");
            case SimulatedDriver.TYPE -> config.getSettingsOrDefault(SimulatedDriver.PATTERN, "");
            default -> "";
        };
        return new SensorRow(
                config.getName(),
                node,
                SensorReport.text(report.status()),
                config.getType(),
                source,
                report.knownDevices(),
                time(report.readAt()),
                report.counts().refused(),
                report.refusal(),
                report.detail());
    }

    static Optional<Instant> time(long millis) {
        return millis == 0
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS));
    }

    /// The sensors of other members, from their [SensorMetrics].
    ///
    /// @param unreachable the members whose series come from a replica
    static List<SensorRow> remote(List<Series> metrics, Set<String> unreachable) {
        Map<List<String>, Map<String, Double>> sums = new HashMap<>();
        for (Series series : metrics) {
            sums.computeIfAbsent(key(series.labels()), _ -> new HashMap<>())
                    .merge(series.labels().metric(), series.value(0), Double::sum);
        }
        return metrics.stream()
                .map(Series::labels)
                .filter(labels -> labels.metric().equals(SensorMetrics.INFO))
                .map(info -> remote(info, sums.get(key(info)), unreachable.contains(info.get(Labels.NODE))))
                .toList();
    }

    private static List<String> key(Labels labels) {
        return List.of(labels.get(Labels.NODE), labels.get("sensor"));
    }

    private static SensorRow remote(Labels info, Map<String, Double> sums, boolean unreachable) {
        List<String> findings = new ArrayList<>();
        for (String metric : List.of(SensorMetrics.SILENT, SensorMetrics.STUCK, SensorMetrics.DRIFTING)) {
            long count = sums.getOrDefault(metric, 0.0).longValue();
            if (count > 0) {
                findings.add(count + " " + metric.substring(SensorMetrics.PREFIX.length()));
            }
        }
        String status = info.get("status");
        if (findings.isEmpty() && status.equals("error")) {
            findings.add("see `sensor list` on " + info.get(Labels.NODE));
        }
        return new SensorRow(
                info.get("sensor"),
                info.get(Labels.NODE),
                unreachable && status.equals("active") ? "inactive" : status,
                info.get("type"),
                "",
                sums.getOrDefault(SensorMetrics.DEVICES, 0.0).longValue(),
                time((long) (1000 * sums.getOrDefault(SensorMetrics.READ_AT, 0.0))),
                sums.getOrDefault(SensorMetrics.REFUSED, 0.0).longValue(),
                Optional.empty(),
                unreachable ? "its node is unreachable" : String.join(", ", findings));
    }
}
