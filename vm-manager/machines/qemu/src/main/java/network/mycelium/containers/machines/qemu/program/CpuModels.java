package network.mycelium.containers.machines.qemu.program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The CPU models of VMs: the levels of the x86-64 psABI, one for each other architecture, and those that QEMU knows by
/// name.
public final class CpuModels {
    /// The levels that a VM may get by default, in ascending order. TCG emulates all of them.
    public static final List<String> PORTABLE = List.of("x86-64-v1", "x86-64-v2", "x86-64-v2-aes", "x86-64-v3");

    private static final String V2 = "qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt";
    private static final String AES = V2 + ",+aes,+pclmulqdq";
    /// Without `xsaveopt`, Linux hangs under TCG when it enables XSAVE.
    private static final String V3 = AES + ",+avx,+avx2,+bmi1,+bmi2,+f16c,+fma,+abm,+movbe,+xsave,+xsaveopt";

    private static final Map<String, String> LEVELS = Map.of(
            "x86-64-v1", "qemu64",
            "x86-64-v2", V2,
            "x86-64-v2-aes", AES,
            "x86-64-v3", V3,
            "x86-64-v4", V3 + ",+avx512f,+avx512bw,+avx512cd,+avx512dq,+avx512vl");

    /// The lines of `/proc/cpuinfo` that identify a CPU on arm64 and riscv64, where KVM always passes it through.
    private static final List<String> IDENTITY = List.of("CPU implementer", "CPU part", "mvendorid", "marchid");

    private CpuModels() {}

    /// The value of QEMU's `-cpu`. With `enforce`, QEMU exits instead of leaving out a feature.
    ///
    /// @param model empty for that of older versions
    static String argument(GuestPlatform platform, String model, boolean isEmulated) {
        if (platform != GuestPlatform.AMD64) {
            if (!model.isEmpty() && !model.equals(platform.baseCpu())) {
                return model;
            }
            // KVM offers no other model than the host's on these architectures.
            return !isEmulated ? "host" : platform == GuestPlatform.ARM64 ? "cortex-a72" : "rv64";
        }
        return model.isEmpty() ? V2 : LEVELS.getOrDefault(model, model) + ",enforce";
    }

    /// What a guest under KVM sees of this host's CPU in spite of its model. It must not change while the guest runs.
    public static String ofHost(String model) {
        boolean isPassedThrough = model.equals("host") || model.equals("max");
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.takeWhile(line -> !line.isBlank())
                    .filter(line -> line.startsWith("vendor_id")
                            || isPassedThrough && line.startsWith("model name")
                            || IDENTITY.stream().anyMatch(line::startsWith))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .collect(Collectors.joining(" "));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
