package network.mycelium.telemetry.provider.sensor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.telemetry.core.sensor.SensorReport;
import network.mycelium.telemetry.core.sensor.SensorReport.DeviceReport;

/// The metrics about a node's sensors. Alert rules use them, and so does `sensor list` on other members.
final class SensorMetrics {
    static final String PREFIX = "mycelium_sensor_";
    static final String INFO = PREFIX + "info";
    static final String DEVICES = PREFIX + "devices";
    static final String READ_AT = PREFIX + "last_reading_timestamp_seconds";
    static final String REFUSED = PREFIX + "refused_payloads_total";
    static final String SILENT = PREFIX + "silent";
    static final String STUCK = PREFIX + "stuck";
    static final String DRIFTING = PREFIX + "drifting";

    private final List<SensorReport> reports;

    private SensorMetrics(List<SensorReport> reports) {
        this.reports = reports;
    }

    static List<Metric> of(List<SensorReport> reports) {
        return reports.isEmpty() ? List.of() : new SensorMetrics(reports).all();
    }

    private List<Metric> all() {
        return List.of(
                info(),
                bySensor(DEVICES, "Devices that the sensor knows.", SensorReport::knownDevices),
                bySensor(READ_AT, "Time of the last reading; 0 if there was none.", report -> report.readAt() / 1e3),
                bySensor(
                        PREFIX + "accepted_payloads_total",
                        "Payloads that were stored.",
                        report -> report.counts().accepted()),
                bySensor(
                        PREFIX + "retained_payloads_total",
                        "Retained messages, which are not stored.",
                        report -> report.counts().retained()),
                bySensor(
                        REFUSED,
                        "Payloads that were refused.",
                        report -> report.counts().refused()),
                byDevice(SILENT, "1 if no reading came in the expected time.", DeviceReport::silent),
                byDevice(
                        STUCK,
                        "1 if a field that used to vary repeats one value.",
                        device -> !device.stuck().isEmpty()),
                byDevice(
                        DRIFTING,
                        "1 if a field has left its learned range.",
                        device -> !device.drifting().isEmpty()));
    }

    private Metric info() {
        List<Sample> samples = new ArrayList<>();
        for (SensorReport report : reports) {
            Map<String, String> labels = labels(report);
            labels.put("status", SensorReport.text(report.status()));
            labels.put("type", report.config().getType());
            samples.add(new Sample("", labels, 1));
        }
        return new Metric(INFO, Metric.Type.GAUGE, "The sensor's status and type, as labels.", samples);
    }

    private Metric bySensor(String name, String help, ToDoubleFunction<SensorReport> value) {
        List<Sample> samples = reports.stream()
                .map(report -> new Sample("", labels(report), value.applyAsDouble(report)))
                .toList();
        return new Metric(name, name.endsWith("_total") ? Metric.Type.COUNTER : Metric.Type.GAUGE, help, samples);
    }

    private Metric byDevice(String name, String help, Predicate<DeviceReport> test) {
        List<Sample> samples = new ArrayList<>();
        for (SensorReport report : reports) {
            for (DeviceReport device : report.devices()) {
                Map<String, String> labels = labels(report);
                if (!device.name().isEmpty()) {
                    labels.put("device", device.name());
                }
                samples.add(new Sample("", labels, test.test(device) ? 1 : 0));
            }
        }
        return new Metric(name, Metric.Type.GAUGE, help, samples);
    }

    private static Map<String, String> labels(SensorReport report) {
        return new TreeMap<>(Map.of("sensor", report.config().getName()));
    }
}
