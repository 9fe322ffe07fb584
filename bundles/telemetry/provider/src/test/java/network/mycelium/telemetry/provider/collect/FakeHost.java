package network.mycelium.telemetry.provider.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes the `/proc` and `/sys` of a laptop.
final class FakeHost {
    private FakeHost() {}

    static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }

    /// @param files each is `NAME=CONTENT`
    static void files(Path directory, String... files) throws IOException {
        for (String file : files) {
            write(directory.resolve(file.substring(0, file.indexOf('='))), file.substring(file.indexOf('=') + 1));
        }
    }

    static void hardware(Path sys) throws IOException {
        Path chip = sys.resolve("class/hwmon/hwmon3");
        files(chip, "name=coretemp", "temp1_input=55000", "temp1_max=84000", "temp1_crit=100000");
        files(chip, "temp1_crit_alarm=1", "temp1_alarm=0", "temp1_label=Package id 0");
        Files.createSymbolicLink(
                chip.resolve("device"), Files.createDirectories(sys.resolve("devices/platform/coretemp.0")));
        files(sys.resolve("class/hwmon/hwmon4"), "name=nct6779", "fan2_input=1098", "in0_input=792");
        files(sys.resolve("class/hwmon/hwmon4"), "curr1_input=1500", "power1_input=7500000", "power1_average=7000000");
        files(sys.resolve("class/thermal/thermal_zone0"), "type=acpitz", "temp=-2500", "policy=step_wise");
        files(sys.resolve("class/power_supply/AC"), "type=Mains", "online=0");
        Path battery = sys.resolve("class/power_supply/BAT0");
        files(battery, "type=Battery", "capacity=81", "energy_now=36580000", "energy_full=45070000", "cycle_count=12");
        files(battery, "power_now=5064000", "voltage_now=11660000", "current_now=400000");
        files(battery, "charge_now=3000000", "charge_full=4000000");
        String range = "max_energy_range_uj=262143328850";
        files(sys.resolve("class/powercap/intel-rapl:0"), "name=package-0", "energy_uj=240422366267", range);
        files(sys.resolve("class/powercap/intel-rapl:0:0"), "name=core", "energy_uj=118821284256", range);
    }

    /// Copies files of the real `/proc`, so that two readers see the same values.
    static void snapshot(Path proc) throws IOException {
        for (String name : ("stat meminfo vmstat diskstats loadavg net/dev pressure/cpu pressure/io pressure/memory"
                        + " sys/fs/file-nr self/mounts")
                .split(" ", -1)) {
            String text = KernelFiles.text(Path.of("/proc", name));
            if (!text.isEmpty()) {
                write(proc.resolve(name), text);
            }
        }
        write(proc.resolve("1/mounts"), KernelFiles.text(proc.resolve("self/mounts")));
    }
}
