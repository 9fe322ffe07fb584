package network.mycelium.telemetry.provider.alert;

import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.DoubleUnaryOperator;
import network.mycelium.telemetry.channel.NotifiedAlert;
import network.mycelium.telemetry.core.alert.RuleSet;
import network.mycelium.telemetry.series.Labels;

/// The built-in rules over one simulated host, whose disk, memory and temperature are functions of the time.
final class HostScenario {
    static final double GIB = 1L << 30;
    static final double MEMORY = 8 * GIB;
    static final double CRITICAL = 100;

    /// Of the seconds since the start.
    DoubleUnaryOperator freeDisk = _ -> 50 * GIB;

    DoubleUnaryOperator freeMemory = _ -> MEMORY / 2;
    DoubleUnaryOperator temperature = _ -> 50;
    double diskSize = 100 * GIB;

    final AlertSimulation network =
            new AlertSimulation(1, 1, RuleSet.of(List.of(), Map.of(), AlertSimulation.INTERVAL));

    /// Runs until the first message, or until a time.
    ///
    /// @return the seconds from the start to that message
    OptionalDouble firstMessage(double end) {
        for (double time = 10; time <= end && network.messages.isEmpty(); time += 10) {
            set("node_filesystem_avail_bytes", Math.max(0, freeDisk.applyAsDouble(time)), "mountpoint", "/data");
            set("node_filesystem_size_bytes", diskSize, "mountpoint", "/data");
            set("node_memory_MemAvailable_bytes", Math.max(0, freeMemory.applyAsDouble(time)));
            set("node_memory_MemTotal_bytes", MEMORY);
            set("node_hwmon_temp_celsius", temperature.applyAsDouble(time), "chip", "cpu");
            set("node_hwmon_temp_crit_celsius", CRITICAL, "chip", "cpu");
            network.run(10);
        }
        return network.messages.stream()
                .mapToDouble(message -> (message.time() - AlertSimulation.START) / 1e3)
                .findFirst();
    }

    private void set(String name, double value, String... labels) {
        network.gauges.put(
                Labels.of(labels).with(Labels.NAME, name).with("instance", "n0").with("node", "n0"), value);
    }

    /// The first alert of the first message.
    NotifiedAlert alert() {
        return network.messages.getFirst().notification().alerts().getFirst();
    }
}
