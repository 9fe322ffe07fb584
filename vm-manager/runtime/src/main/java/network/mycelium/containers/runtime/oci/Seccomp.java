package network.mycelium.containers.runtime.oci;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Which calls of the kernel a container may make: those in `syscalls.txt`; all others fail with EPERM.
final class Seccomp {
    /// Flags of `clone` that make namespaces, in which a program would have rights that it has not here.
    private static final long NAMESPACES = 0x7E020000L;

    private static final int NO_SUCH_CALL = 38;
    private static final List<String> ALLOWED = read();

    private Seccomp() {}

    /// @param devices that the container has; one of them does the same as a call
    static Map<String, Object> profile(List<String> devices) {
        var rules = new ArrayList<Map<String, Object>>();
        if (devices.contains("/dev/userfaultfd")) {
            rules.add(Map.of("names", List.of("userfaultfd"), "action", "SCMP_ACT_ALLOW"));
        }
        rules.add(Map.of("names", ALLOWED, "action", "SCMP_ACT_ALLOW"));
        rules.add(Map.of(
                "names",
                List.of("clone"),
                "action",
                "SCMP_ACT_ALLOW",
                "args",
                List.of(Map.of("index", 0, "value", NAMESPACES, "valueTwo", 0, "op", "SCMP_CMP_MASKED_EQ"))));
        // Its flags are behind a pointer, where no filter sees them: libraries go back to `clone`.
        rules.add(Map.of("names", List.of("clone3"), "action", "SCMP_ACT_ERRNO", "errnoRet", NO_SUCH_CALL));
        return Map.of(
                "defaultAction",
                "SCMP_ACT_ERRNO",
                "defaultErrnoRet",
                1,
                "architectures",
                architectures(System.getProperty("os.arch")),
                "syscalls",
                rules);
    }

    private static List<String> architectures(String name) {
        return switch (name) {
            // Each one costs some 10 ms at every start, and distributions disable x32.
            case "amd64" -> List.of("SCMP_ARCH_X86_64", "SCMP_ARCH_X86");
            case "aarch64" -> List.of("SCMP_ARCH_AARCH64", "SCMP_ARCH_ARM");
            // The kernel's own, which libseccomp knows.
            default -> List.of();
        };
    }

    private static List<String> read() {
        try (var in = Seccomp.class.getResourceAsStream("syscalls.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .flatMap(line -> List.of(line.strip().split(" +")).stream())
                    .filter(name -> !name.isEmpty())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the seccomp profile", e);
        }
    }
}
