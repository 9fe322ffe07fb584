package network.mycelium.telemetry.provider.sensor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.telemetry.core.chart.Numbers;
import network.mycelium.telemetry.core.sensor.SensorReport;
import network.mycelium.telemetry.core.sensor.SensorReport.DeviceReport;
import network.mycelium.telemetry.core.sensor.SensorReport.Refusal;

/// The output of the commands `sensor`. Payloads and device names are text that others control.
final class SensorTables {
    static final String SENSORS = "[sensor, node, status, type, source, devices:integer, last reading:time?, "
            + "refused:integer, refused payload, refused reason, detail]";
    static final String DEVICES = "[sensor, node, device, status, last reading:time?, values:record, detail]";

    private SensorTables() {}

    /// @param notes lines for people, below the table
    static Shown sensors(List<SensorRow> rows, List<String> notes) {
        Table data = Table.of(
                "sensor",
                "node",
                "status",
                "type",
                "source",
                "devices",
                "last reading",
                "refused",
                "refused payload",
                "refused reason",
                "detail");
        Table text = Table.of("sensor", "node", "status", "type", "devices", "last reading", "refused", "detail");
        List<String> lines = new ArrayList<>();
        for (SensorRow row : rows) {
            data.row(
                    row.sensor(),
                    row.node(),
                    row.status(),
                    row.type(),
                    row.source(),
                    row.devices(),
                    row.lastReading(),
                    row.refused(),
                    row.refusal().map(Refusal::payload).orElse(""),
                    row.refusal().map(Refusal::reason).orElse(""),
                    row.detail());
            text.row(
                    row.sensor(),
                    row.node(),
                    row.status(),
                    row.type(),
                    row.devices(),
                    row.lastReading(),
                    row.refused(),
                    row.detail());
            lines.addAll(refusal(row));
        }
        lines.addAll(notes);
        return new Shown(join(rows.isEmpty() ? "No sensors. `sensor add` adds one." : text.text(), lines), data);
    }

    static Shown devices(SensorReport report, String node) {
        SensorRow row = SensorRow.of(report, node);
        Table data = Table.of("sensor", "node", "device", "status", "last reading", "values", "detail");
        Table text = Table.of("device", "status", "last reading", "values", "detail");
        for (DeviceReport device : report.devices()) {
            String status = SensorReport.text(report.status(device));
            Optional<?> read = SensorRow.time(device.readAt());
            String detail = device.findings().isEmpty() && device.learning() ? "learning" : device.findings();
            String values = device.values().entrySet().stream()
                    .map(value -> value.getKey() + "=" + Numbers.exact(value.getValue()))
                    .collect(Collectors.joining(" "));
            data.row(row.sensor(), node, device.name(), status, read, device.values(), detail);
            text.row(device.name(), status, read, values, detail);
        }
        List<String> lines = new ArrayList<>(List.of("Source: %s %s".formatted(row.type(), row.source())));
        if (!report.failure().isEmpty()) {
            lines.add("Failure: " + report.failure());
        }
        lines.addAll(refusal(row));
        return new Shown(join(text.text(), lines), data);
    }

    private static List<String> refusal(SensorRow row) {
        if (row.refusal().isEmpty()) {
            return List.of();
        }
        Refusal refusal = row.refusal().get();
        String why = "%s refused a payload%s at %s: %s"
                .formatted(
                        row.sensor(),
                        refusal.device().isEmpty() ? "" : " of " + refusal.device(),
                        SensorRow.time(refusal.time()).orElseThrow(),
                        refusal.reason());
        return refusal.payload().isEmpty() ? List.of(why) : List.of(why, "  " + refusal.payload());
    }

    private static String join(String table, List<String> lines) {
        return lines.isEmpty()
                ? table
                : lines.stream()
                        .map(TerminalText::line)
                        .collect(Collectors.joining("\n", table.stripTrailing() + "\n\n", ""));
    }
}
