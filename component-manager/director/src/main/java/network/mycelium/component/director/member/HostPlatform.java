package network.mycelium.component.director.member;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.component.Architectures;

/// The CPU level and kernel of this host, such as `x86-64-v3 Linux 6.12.0`. Every node reports it, because the CPU
/// model of a VM is chosen before other nodes have loaded `containers`.
public final class HostPlatform {
    /// Its key in the status of a node's report.
    public static final String KEY = "platform";

    private static final System.Logger LOG = System.getLogger(HostPlatform.class.getName());
    /// Each level with the flags of `/proc/cpuinfo` that it adds to the one before.
    private static final List<Map.Entry<String, String>> LEVELS = List.of(
            Map.entry("x86-64-v2", "cx16 lahf_lm pni ssse3 sse4_1 sse4_2 popcnt"),
            Map.entry("x86-64-v2-aes", "aes pclmulqdq"),
            Map.entry("x86-64-v3", "avx avx2 bmi1 bmi2 f16c fma abm movbe xsave xsaveopt"),
            Map.entry("x86-64-v4", "avx512f avx512bw avx512cd avx512dq avx512vl"));

    private final String text = cpu() + " " + System.getProperty("os.name") + " " + System.getProperty("os.version");

    /// The status of a report, with this platform and its architecture.
    public Map<String, String> addTo(Map<String, String> status) {
        Map<String, String> all = new TreeMap<>(status);
        all.put(KEY, text);
        all.put(Architectures.LABEL, Architectures.here());
        return all;
    }

    private static String cpu() {
        String architecture = System.getProperty("os.arch");
        Path file = Path.of("/proc/cpuinfo");
        if (!architecture.equals("amd64") || !Files.exists(file)) {
            return architecture;
        }
        try (Stream<String> lines = Files.lines(file)) {
            return level(
                    lines.filter(line -> line.startsWith("flags")).findFirst().orElse(""));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot read {0}: {1}", file, e.getMessage());
            return architecture;
        }
    }

    static String level(String flags) {
        List<String> has = List.of(flags.split("\\s+"));
        return LEVELS.stream()
                .takeWhile(level -> has.containsAll(List.of(level.getValue().split(" "))))
                .map(Map.Entry::getKey)
                .reduce("x86-64-v1", (_, higher) -> higher);
    }
}
