package network.mycelium.telemetry.provider.collect;

import static network.mycelium.telemetry.core.exposition.SeriesText.labels;
import static network.mycelium.telemetry.provider.collect.KernelFiles.number;
import static network.mycelium.telemetry.provider.collect.KernelFiles.rows;
import static network.mycelium.telemetry.provider.collect.KernelFiles.text;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads CPUs, memory, disks, network interfaces and pressure from `/proc`, under node_exporter's names.
final class ProcMetrics {
    /// `USER_HZ` is the same on every architecture that runs Java.
    private static final double TICKS = 100;

    private static final double SECTOR = 512;
    private static final List<String> MODES =
            List.of("user", "nice", "system", "idle", "iowait", "irq", "softirq", "steal");
    private static final Map<String, String> STAT = Map.of(
            "btime", "node_boot_time_seconds",
            "ctxt", "node_context_switches_total",
            "intr", "node_intr_total",
            "processes", "node_forks_total",
            "procs_running", "node_procs_running",
            "procs_blocked", "node_procs_blocked");
    private static final Set<String> VMSTAT =
            Set.of("oom_kill", "pgfault", "pgmajfault", "pgpgin", "pgpgout", "pswpin", "pswpout");
    /// The columns of `diskstats` after the device.
    private static final List<String> DISK = List.of(
            "reads_completed_total",
            "reads_merged_total",
            "read_bytes_total",
            "read_time_seconds_total",
            "writes_completed_total",
            "writes_merged_total",
            "written_bytes_total",
            "write_time_seconds_total",
            "io_now",
            "io_time_seconds_total",
            "io_time_weighted_seconds_total");

    private static final Pattern PARTITION_OR_VIRTUAL =
            Pattern.compile("(z?ram|loop|fd|(h|s|v|xv)d[a-z]+|nvme\\d+n\\d+p|mmcblk\\d+p)\\d+");
    private static final List<String> TRAFFIC = List.of("bytes", "packets", "errs", "drop");
    private static final int TRANSMIT_COLUMN = 8;
    private static final Pattern NOT_IN_NAME = Pattern.compile("[^A-Za-z0-9_]");

    private final Path proc;
    private final Path sys;
    private final Map<String, String> memoryNames = new HashMap<>();

    ProcMetrics(Path proc, Path sys) {
        this.proc = proc;
        this.sys = sys;
    }

    void read(Readings out) {
        stat(out);
        memory(out);
        disks(out);
        network(out);
        pressure(out);
        kernel(out);
    }

    private void stat(Readings out) {
        for (String line : text(proc.resolve("stat")).lines().toList()) {
            // The line `intr` has thousands of columns.
            List<String> row = KernelFiles.words(line.substring(0, Math.min(line.length(), 256)), " ");
            String key = row.isEmpty() ? "" : row.getFirst();
            if (STAT.containsKey(key)) {
                out.put(STAT.get(key), number(row, 1));
            } else if (key.startsWith("cpu") && !key.equals("cpu")) {
                for (int i = 0; i < MODES.size(); i++) {
                    String labels = labels("cpu", key.substring("cpu".length()), "mode", MODES.get(i));
                    out.put("node_cpu_seconds_total" + labels, number(row, i + 1) / TICKS);
                }
            }
        }
    }

    private void memory(Readings out) {
        for (List<String> row : rows(proc.resolve("meminfo"))) {
            boolean kib = row.getLast().equals("kB");
            String name = memoryNames.computeIfAbsent(row.getFirst(), key -> {
                String plain = NOT_IN_NAME.matcher(key.replace(")", "")).replaceAll("_");
                return "node_memory_" + plain + (kib ? "_bytes" : "");
            });
            out.put(name, number(row, 1) * (kib ? 1024 : 1));
        }
        text(proc.resolve("vmstat")).lines().forEach(line -> {
            String key = line.substring(0, Math.max(0, line.indexOf(' ')));
            if (VMSTAT.contains(key)) {
                out.put("node_vmstat_" + key, number(line.substring(key.length())));
            }
        });
    }

    private void disks(Readings out) {
        for (List<String> row : rows(proc.resolve("diskstats"))) {
            if (row.size() < 3 || PARTITION_OR_VIRTUAL.matcher(row.get(2)).matches()) {
                continue;
            }
            String labels = labels("device", row.get(2));
            for (int i = 0; i < DISK.size(); i++) {
                String name = DISK.get(i);
                double value = number(row, i + 3) * (name.contains("bytes") ? SECTOR : 1);
                out.put("node_disk_" + name + labels, name.contains("seconds") ? value / 1000 : value);
            }
        }
    }

    private void network(Readings out) {
        for (String line : text(proc.resolve("net/dev")).lines().toList()) {
            int colon = line.lastIndexOf(':');
            String device = line.substring(0, Math.max(0, colon)).strip();
            // Each start of a container would add series for a new veth device.
            if (device.isEmpty() || device.startsWith("veth")) {
                continue;
            }
            List<String> row = KernelFiles.words(line.substring(colon + 1), " ");
            String labels = labels("device", device);
            for (int i = 0; i < TRAFFIC.size(); i++) {
                String suffix = TRAFFIC.get(i) + "_total" + labels;
                out.put("node_network_receive_" + suffix, number(row, i));
                out.put("node_network_transmit_" + suffix, number(row, TRANSMIT_COLUMN + i));
            }
            link(out, sys.resolve("class/net").resolve(device), labels);
        }
    }

    private static void link(Readings out, Path device, String labels) {
        String state = text(device.resolve("operstate"));
        if (!state.isEmpty()) {
            out.put("node_network_up" + labels, state.equals("up") ? 1 : 0);
        }
        double megabits = state.equals("up") ? number(device.resolve("speed")) : 0;
        if (megabits > 0) {
            out.put("node_network_speed_bytes" + labels, megabits * 1e6 / 8);
        }
    }

    private void pressure(Readings out) {
        for (String resource : List.of("cpu", "io", "memory")) {
            for (List<String> row : rows(proc.resolve("pressure").resolve(resource))) {
                boolean some = row.getFirst().equals("some");
                if (some || !resource.equals("cpu")) {
                    out.put(
                            "node_pressure_" + resource + (some ? "_waiting" : "_stalled") + "_seconds_total",
                            number(row.getLast().replace("total=", "")) / 1e6);
                }
            }
        }
    }

    private void kernel(Readings out) {
        for (List<String> row : rows(proc.resolve("loadavg"))) {
            out.put("node_load1", number(row, 0));
            out.put("node_load5", number(row, 1));
            out.put("node_load15", number(row, 2));
        }
        for (List<String> row : rows(proc.resolve("sys/fs/file-nr"))) {
            out.put("node_filefd_allocated", number(row, 0));
            out.put("node_filefd_maximum", number(row, 2));
        }
        out.put("node_nf_conntrack_entries", number(proc.resolve("sys/net/netfilter/nf_conntrack_count")));
        out.put("node_nf_conntrack_entries_limit", number(proc.resolve("sys/net/netfilter/nf_conntrack_max")));
        String architecture = System.getProperty("os.arch").replace("amd64", "x86_64");
        String uname = labels(
                "domainname", kernel("domainname", ""),
                "machine", kernel("arch", architecture),
                "nodename", kernel("hostname", ""),
                "release", kernel("osrelease", System.getProperty("os.version")),
                "sysname", kernel("ostype", System.getProperty("os.name")),
                "version", kernel("version", ""));
        out.put("node_uname_info" + uname, 1);
    }

    private String kernel(String name, String otherwise) {
        String value = text(proc.resolve("sys/kernel").resolve(name));
        return value.isEmpty() ? otherwise : value;
    }
}
