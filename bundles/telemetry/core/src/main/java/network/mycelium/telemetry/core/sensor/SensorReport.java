package network.mycelium.telemetry.core.sensor;

import static network.mycelium.telemetry.core.wire.SensorStatus.SENSOR_STATUS_ACTIVE;
import static network.mycelium.telemetry.core.wire.SensorStatus.SENSOR_STATUS_ERROR;
import static network.mycelium.telemetry.core.wire.SensorStatus.SENSOR_STATUS_INACTIVE;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.mycelium.telemetry.core.wire.SensorConfig;
import network.mycelium.telemetry.core.wire.SensorStatus;

/// A sensor at one moment, and the statuses that follow from it. Times are milliseconds since 1970.
///
/// @param failure why the source cannot be read; empty if it can
/// @param devices ordered by name. Until a device is known, one without a name stands for the source.
public record SensorReport(
        SensorConfig config, String failure, List<DeviceReport> devices, Counts counts, Optional<Refusal> refusal) {
    private static final int SHOWN_FINDINGS = 3;

    /// The payloads since the component started.
    public record Counts(long accepted, long retained, long refused) {}

    /// The last payload that was refused.
    ///
    /// @param payload its start; empty if it may not be shown
    /// @param latest whether no payload was accepted since
    public record Refusal(long time, String device, String payload, String reason, boolean latest) {}

    /// @param readAt 0 if there was no reading
    /// @param stuck the names of the fields that are stuck
    public record DeviceReport(
            String name,
            long readAt,
            Map<String, Double> values,
            boolean silent,
            List<String> stuck,
            List<String> drifting,
            boolean learning) {
        /// What is wrong with the device; empty if nothing is.
        public String findings() {
            List<String> findings = new ArrayList<>(silent ? List.of("silent") : List.of());
            stuck.forEach(field -> findings.add(field + " is stuck"));
            drifting.forEach(field -> findings.add(field + " drifts"));
            return String.join(", ", findings);
        }

        private boolean delivers() {
            return readAt != 0 && !silent;
        }
    }

    /// As commands and labels show a status: `active`.
    public static String text(SensorStatus status) {
        return status.name().replace("SENSOR_STATUS_", "").toLowerCase(Locale.ROOT);
    }

    public SensorStatus status() {
        if (config.getStatus() != SENSOR_STATUS_ACTIVE) {
            return config.getStatus();
        }
        if (devices.stream().noneMatch(DeviceReport::delivers)) {
            return failure.isEmpty() && !refusing() ? SENSOR_STATUS_INACTIVE : SENSOR_STATUS_ERROR;
        }
        return failure.isEmpty() && findings().isEmpty() ? SENSOR_STATUS_ACTIVE : SENSOR_STATUS_ERROR;
    }

    public SensorStatus status(DeviceReport device) {
        if (config.getStatus() != SENSOR_STATUS_ACTIVE) {
            return config.getStatus();
        }
        if (!failure.isEmpty()) {
            return SENSOR_STATUS_ERROR;
        }
        if (!device.delivers()) {
            return SENSOR_STATUS_INACTIVE;
        }
        return device.findings().isEmpty() ? SENSOR_STATUS_ACTIVE : SENSOR_STATUS_ERROR;
    }

    /// The reason for the status; empty for a healthy sensor.
    public String detail() {
        if (!failure.isEmpty()) {
            return failure;
        }
        boolean idle =
                config.getStatus() == SENSOR_STATUS_ACTIVE && devices.stream().noneMatch(DeviceReport::delivers);
        if (idle && refusing()) {
            return "the last payload was refused";
        }
        List<String> findings = findings();
        if (findings.isEmpty()) {
            return idle ? "no reading yet" : "";
        }
        int more = findings.size() - SHOWN_FINDINGS;
        return more <= 0
                ? String.join("; ", findings)
                : String.join("; ", findings.subList(0, SHOWN_FINDINGS)) + "; and %d more".formatted(more);
    }

    /// The time of the last reading of any device; 0 if there was none.
    public long readAt() {
        return devices.stream().mapToLong(DeviceReport::readAt).max().orElse(0);
    }

    /// The number of devices, without one that only stands for the source.
    public long knownDevices() {
        return devices.stream()
                .filter(device -> device.readAt() != 0 || !device.name().isEmpty())
                .count();
    }

    private boolean refusing() {
        return refusal.filter(Refusal::latest).isPresent();
    }

    private List<String> findings() {
        return devices.stream()
                .filter(device -> !device.findings().isEmpty())
                .map(device -> (device.name().isEmpty() ? "" : device.name() + ": ") + device.findings())
                .toList();
    }
}
