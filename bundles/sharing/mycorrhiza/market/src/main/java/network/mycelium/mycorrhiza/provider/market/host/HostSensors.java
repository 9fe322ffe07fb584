package network.mycelium.mycorrhiza.provider.market.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Reads the CPU time of the owner's programs, and the power source, from Linux.
///
/// @param root contains `proc` and `sys`
/// @param descendants the IDs of the processes that the node started
public record HostSensors(Path root, Supplier<List<Long>> descendants) {
    /// Linux reports CPU time in hundredths of a second on all supported architectures.
    private static final long MILLIS_PER_TICK = 10;
    private static final Pattern CONTAINER_CGROUP = Pattern.compile(":/mycelium-\\p{XDigit}{8}/");

    public static HostSensors ofHost() {
        return new HostSensors(
                Path.of("/"),
                () -> ProcessHandle.current()
                        .descendants()
                        .map(ProcessHandle::pid)
                        .toList());
    }

    /// The CPU time of everything but the node, its child processes and containers. Only differences have a meaning.
    long otherCpuMillis() throws IOException {
        Path stat = root.resolve("proc/stat");
        // The first line starts with "cpu", then user, nice and system.
        long others = sum(stat, read(stat).split("\\s+", 5), 1, 4) * MILLIS_PER_TICK;
        others -= processMillis(root.resolve("proc/self")) + containerMillis();
        for (long pid : descendants.get()) {
            Path process = root.resolve("proc/" + pid);
            try {
                if (!CONTAINER_CGROUP.matcher(read(process.resolve("cgroup"))).find()) {
                    others -= processMillis(process);
                }
            } catch (IOException e) {
                // The time of a process that has just exited is part of its parent's.
                if (Files.exists(process)) {
                    throw e;
                }
            }
        }
        return others;
    }

    /// Includes the children that the process has waited for.
    private static long processMillis(Path process) throws IOException {
        Path stat = process.resolve("stat");
        String line = read(stat);
        // The program's name, in parentheses, can contain spaces.
        return sum(stat, line.substring(line.lastIndexOf(')') + 1).strip().split(" ", 16), 11, 15) * MILLIS_PER_TICK;
    }

    private long containerMillis() throws IOException {
        long millis = 0;
        for (Path cgroup : list("sys/fs/cgroup", "mycelium-????????")) {
            Path stat = cgroup.resolve("cpu.stat");
            millis += sum(stat, read(stat).split("\\s+", 3), 1, 2) / 1000;
        }
        for (Path cgroup : list("sys/fs/cgroup/cpuacct", "mycelium-????????")) {
            Path usage = cgroup.resolve("cpuacct.usage");
            millis += sum(usage, new String[] {read(usage)}, 0, 1) / 1_000_000;
        }
        return millis;
    }

    /// Whether a system battery or UPS discharges while no charger is online. A mouse's battery does not count.
    boolean onBattery() throws IOException {
        boolean discharging = false;
        for (Path supply : list("sys/class/power_supply", "*")) {
            if (attribute(supply, "scope").equals("Device")) {
                continue;
            }
            if (List.of("Battery", "UPS").contains(attribute(supply, "type"))) {
                discharging |= attribute(supply, "status").equals("Discharging");
            } else if (attribute(supply, "online").matches("[12]")) {
                return false;
            }
        }
        return discharging;
    }

    private static String attribute(Path supply, String name) throws IOException {
        Path file = supply.resolve(name);
        return Files.exists(file) ? read(file) : "";
    }

    private List<Path> list(String directory, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(root.resolve(directory))) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(root.resolve(directory), glob)) {
                entries.forEach(found::add);
            }
        }
        return found;
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    }

    private static long sum(Path file, String[] fields, int from, int to) throws IOException {
        long sum = 0;
        for (int i = from; i < to; i++) {
            if (i >= fields.length || !fields[i].matches("\\d{1,18}")) {
                throw new IOException(file + " has an unknown format");
            }
            sum += Long.parseLong(fields[i]);
        }
        return sum;
    }
}
