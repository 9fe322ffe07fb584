package network.mycelium.telemetry.provider.collect;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An energy counter of the CPU (Running Average Power Limit).
///
/// @param name such as `package`, `core`, `dram` or `psys`
/// @param index distinguishes the zones of one name
/// @param joules NaN if the counter cannot be read; since Linux 5.10 only root may read it
/// @param range the joules at which the counter wraps around
public record RaplZone(String name, int index, Path path, double joules, double range) {
    private static final Pattern NUMBERED = Pattern.compile("(.+)-(\\d{1,6})");

    static List<RaplZone> read(Path sys) {
        List<RaplZone> zones = new ArrayList<>();
        Map<String, Integer> seen = new HashMap<>();
        Path powercap = sys.resolve("class/powercap");
        // AMD uses this name too. The zones `intel-rapl-mmio` repeat the same counters.
        for (String directory : KernelFiles.names(powercap, "intel-rapl:")) {
            Path zone = powercap.resolve(directory);
            String name = KernelFiles.text(zone.resolve("name"));
            Matcher numbered = NUMBERED.matcher(name);
            boolean hasNumber = numbered.matches();
            zones.add(new RaplZone(
                    (hasNumber ? numbered.group(1) : name).replaceAll("[^A-Za-z0-9_]", "_"),
                    hasNumber ? Integer.parseInt(numbered.group(2)) : seen.merge(name, 1, Integer::sum) - 1,
                    zone,
                    KernelFiles.number(zone.resolve("energy_uj")) / 1e6,
                    KernelFiles.number(zone.resolve("max_energy_range_uj")) / 1e6));
        }
        return zones;
    }
}
