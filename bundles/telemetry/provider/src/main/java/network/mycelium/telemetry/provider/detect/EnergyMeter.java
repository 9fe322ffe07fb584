package network.mycelium.telemetry.provider.detect;

import static network.mycelium.telemetry.core.exposition.SeriesText.labels;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.telemetry.core.detect.EnergyLedger;
import network.mycelium.telemetry.core.exposition.SeriesTable;
import network.mycelium.telemetry.provider.collect.RaplZone;
import network.mycelium.telemetry.provider.collect.Round;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;

/// Derives the energy between two readings of the host, and each workload's share. Not thread-safe.
///
/// The joules are stored for each interval and not as counters, so that a sum is exact for short jobs too.
final class EnergyMeter {
    static final String WATTS = "mycelium_power_watts";
    static final String HOST_JOULES = "mycelium_energy_joules";
    static final String WORKLOAD_JOULES = "mycelium_workload_energy_joules";

    /// After a longer gap the host may have slept, and a RAPL counter may have wrapped twice.
    private static final long MAX_GAP = 300_000;
    /// No zone draws this much. A counter that seems to has been reset.
    private static final double MAX_ZONE_WATTS = 2000;
    private static final Set<String> IDLE_MODES = Set.of("idle", "iowait", "steal");

    /// The owner's figures for a host without RAPL. They are unset if `full` is 0.
    record Watts(double idle, double full) {
        boolean isUsable() {
            return idle >= 0 && full > 0 && idle <= full && Double.isFinite(full);
        }
    }

    private record Workload(String kind, String name) {}

    private record Reading(long time, double value) {}

    private static final class CpuTimes {
        double busy;
        double total;
        final Map<Workload, Double> running = new HashMap<>();
        final Map<Workload, Double> ended = new HashMap<>();
    }

    private final EnergyLedger ledger = new EnergyLedger();
    private final SeriesTable table = new SeriesTable(Integer.MAX_VALUE);
    private final Map<Labels, Reading> counters = new HashMap<>();
    private List<RaplZone> zones = List.of();
    private long time;

    /// @return the samples to store; none if the energy is unknown
    List<Sample> read(Round round, Watts watts) {
        long millis = round.time() - time;
        double seconds = millis / 1e3;
        double measured = measure(round.zones(), seconds);
        boolean known = watts.isUsable() || round.zones().stream().anyMatch(zone -> !Double.isNaN(zone.joules()));
        boolean continues = !counters.isEmpty() && millis > 0 && millis <= MAX_GAP;
        time = round.time();
        zones = round.zones();
        table.begin(time, round.source());
        if (!known) {
            counters.clear();
            return table.end();
        }
        CpuTimes cpu = cpuTimes(round);
        double estimated = watts.isUsable() && cpu.total > 0
                ? seconds * (watts.idle + (watts.full - watts.idle) * cpu.busy / cpu.total)
                : Double.NaN;
        double joules = Double.isNaN(measured) ? estimated : measured;
        if (continues && !Double.isNaN(joules)) {
            String source = Double.isNaN(measured) ? "estimated" : "measured";
            table.put(WATTS + labels("source", source), rounded(joules / seconds));
            table.put(HOST_JOULES + labels("source", source), rounded(joules));
            ledger.divide(joules, cpu.busy, cpu.running, cpu.ended)
                    .forEach((workload, share) -> table.put(
                            WORKLOAD_JOULES
                                    + labels("kind", workload.kind, "source", source, "workload", workload.name),
                            rounded(share)));
        }
        return table.end();
    }

    private static double rounded(double value) {
        return Math.round(value * 1000) / 1e3;
    }

    /// The packages and their memory. The zones `core` and `uncore` are parts of a package, and `psys` includes all.
    private double measure(List<RaplZone> now, double seconds) {
        boolean packages = now.stream().anyMatch(zone -> zone.name().startsWith("package"));
        return now.stream()
                .filter(zone -> packages
                        ? zone.name().startsWith("package") || zone.name().equals("dram")
                        : zone.name().equals("psys"))
                .mapToDouble(zone -> increase(zone, seconds))
                .reduce(Double::sum)
                .orElse(Double.NaN);
    }

    private double increase(RaplZone zone, double seconds) {
        double before = zones.stream()
                .filter(other -> other.path().equals(zone.path()))
                .mapToDouble(RaplZone::joules)
                .findFirst()
                .orElse(Double.NaN);
        double joules = zone.joules() - before + (zone.joules() < before ? zone.range() : 0);
        return joules >= 0 && joules <= MAX_ZONE_WATTS * seconds ? joules : Double.NaN;
    }

    private CpuTimes cpuTimes(Round round) {
        var cpu = new CpuTimes();
        for (Sample sample : round.samples()) {
            Labels labels = sample.labels();
            switch (Double.isFinite(sample.value()) ? labels.metric() : "") {
                case "node_cpu_seconds_total" -> {
                    double used = increase(sample, false);
                    cpu.total += used;
                    cpu.busy += IDLE_MODES.contains(labels.get("mode")) ? 0 : used;
                }
                case "process_cpu_seconds_total" -> add(cpu.running, "node", "mycelium", increase(sample, false));
                // A container that appears may have run for days, as after a restart of the node.
                case "mycelium_container_processor_seconds_total" ->
                    add(cpu.running, "container", labels.get("container"), increase(sample, false));
                case "mycelium_jobs_cpu_seconds_total" ->
                    add(cpu.ended, "job", labels.get("job_id"), increase(sample, true));
                default -> {}
            }
        }
        // A source that misses a reading does not count from zero again.
        counters.values().removeIf(reading -> Math.abs(round.time() - reading.time) > MAX_GAP);
        return cpu;
    }

    private static void add(Map<Workload, Double> all, String kind, String name, double seconds) {
        if (seconds > 0) {
            all.put(new Workload(kind, name), seconds);
        }
    }

    private double increase(Sample sample, boolean fromZero) {
        Reading before = counters.put(sample.labels(), new Reading(sample.time(), sample.value()));
        if (before == null || sample.value() < before.value) {
            return fromZero ? sample.value() : 0;
        }
        return sample.value() - before.value;
    }
}
