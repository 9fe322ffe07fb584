package network.mycelium.telemetry.provider.collect;

import static network.mycelium.telemetry.core.exposition.SeriesText.labels;
import static network.mycelium.telemetry.provider.collect.KernelFiles.names;
import static network.mycelium.telemetry.provider.collect.KernelFiles.number;
import static network.mycelium.telemetry.provider.collect.KernelFiles.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads hwmon chips, thermal zones and power supplies from `/sys`, under node_exporter's names.
final class HardwareMetrics {
    /// Finding the sensors costs more than reading them, and they rarely change.
    private static final int READINGS_PER_SEARCH = 30;

    private static final Pattern SENSOR_FILE = Pattern.compile("([a-z]+)(\\d+)_([a-z_]+)");
    private static final Pattern NOT_IN_NAME = Pattern.compile("[^a-z0-9:_]");

    private record Unit(String metric, double divisor) {}

    /// By the kind of the sensor and the ending of its file.
    private static final Map<String, Unit> HWMON = Map.of(
            "temp_input", new Unit("temp_celsius", 1e3),
            "temp_max", new Unit("temp_max_celsius", 1e3),
            "temp_crit", new Unit("temp_crit_celsius", 1e3),
            "temp_alarm", new Unit("temp_alarm", 1),
            // A flag, but node_exporter scales it like a temperature.
            "temp_crit_alarm", new Unit("temp_crit_alarm_celsius", 1e3),
            "fan_input", new Unit("fan_rpm", 1),
            "in_input", new Unit("in_volts", 1e3),
            "curr_input", new Unit("curr_amps", 1e3),
            "power_input", new Unit("power_watt", 1e6),
            "power_average", new Unit("power_average_watt", 1e6));

    private static final Map<String, Unit> SUPPLY = Map.of(
            "online", new Unit("online", 1),
            "capacity", new Unit("capacity", 1),
            "cycle_count", new Unit("cyclecount", 1),
            "energy_now", new Unit("energy_watthour", 1e6),
            "energy_full", new Unit("energy_full", 1e6),
            "charge_now", new Unit("charge_ampere", 1e6),
            "charge_full", new Unit("charge_full", 1e6),
            "current_now", new Unit("current_ampere", 1e6),
            "power_now", new Unit("power_watt", 1e6),
            "voltage_now", new Unit("voltage_volt", 1e6));

    private record Sensor(String series, Path file, double divisor) {}

    private final Path classes;
    private final List<Sensor> sensors = new ArrayList<>();
    /// Series whose labels are the information, and whose value is 1.
    private final List<String> descriptions = new ArrayList<>();

    private long readings;

    HardwareMetrics(Path sys) {
        classes = sys.resolve("class");
    }

    void read(Readings out) throws IOException {
        if (readings++ % READINGS_PER_SEARCH == 0) {
            search();
        }
        descriptions.forEach(series -> out.put(series, 1));
        sensors.forEach(sensor -> out.put(sensor.series, number(sensor.file) / sensor.divisor));
    }

    private void search() throws IOException {
        sensors.clear();
        descriptions.clear();
        for (String name : names(classes.resolve("thermal"), "thermal_zone")) {
            Path zone = classes.resolve("thermal").resolve(name);
            String labels = labels("type", text(zone.resolve("type")), "zone", name.replace("thermal_zone", ""));
            sensors.add(new Sensor("node_thermal_zone_temp" + labels, zone.resolve("temp"), 1e3));
        }
        for (String name : names(classes.resolve("power_supply"), "")) {
            Path supply = classes.resolve("power_supply").resolve(name);
            for (String file : names(supply, "")) {
                Unit unit = SUPPLY.get(file);
                if (unit != null) {
                    String series = "node_power_supply_" + unit.metric + labels("power_supply", name);
                    sensors.add(new Sensor(series, supply.resolve(file), unit.divisor));
                }
            }
        }
        for (String name : names(classes.resolve("hwmon"), "hwmon")) {
            chip(classes.resolve("hwmon").resolve(name));
        }
    }

    private void chip(Path directory) throws IOException {
        String name = clean(text(directory.resolve("name")));
        Path device = directory.resolve("device");
        String chip = name.isEmpty() ? directory.getFileName().toString() : name;
        if (Files.exists(device)) {
            // The number of a hwmon directory changes between boots; the path of its device does not.
            Path real = device.toRealPath();
            chip = clean(real.getParent().getFileName().toString()) + "_"
                    + clean(real.getFileName().toString());
        }
        if (!name.isEmpty()) {
            descriptions.add("node_hwmon_chip_names" + labels("chip", chip, "chip_name", name));
        }
        // Old drivers keep their files in the directory of the device.
        for (Path parent : List.of(directory, device)) {
            for (String file : names(parent, "")) {
                sensor(chip, parent.resolve(file));
            }
        }
    }

    private void sensor(String chip, Path file) {
        Matcher parts = SENSOR_FILE.matcher(file.getFileName().toString());
        if (!parts.matches()) {
            return;
        }
        String sensor = parts.group(1) + parts.group(2);
        Unit unit = HWMON.get(parts.group(1) + "_" + parts.group(3));
        if (unit != null) {
            String series = "node_hwmon_" + unit.metric + labels("chip", chip, "sensor", sensor);
            sensors.add(new Sensor(series, file, unit.divisor));
        } else if (parts.group(3).equals("label")) {
            descriptions.add("node_hwmon_sensor_label" + labels("chip", chip, "label", text(file), "sensor", sensor));
        }
    }

    private static String clean(String name) {
        return NOT_IN_NAME
                .matcher(name.toLowerCase(Locale.ROOT))
                .replaceAll("_")
                .replaceAll("^_+|_+$", "");
    }
}
