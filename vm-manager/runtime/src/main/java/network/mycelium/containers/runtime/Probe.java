package network.mycelium.containers.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.files.FileTrees;

/// Whether containers run on this machine, found out by running one.
///
/// @param reason why not, in one line; empty if they do
public record Probe(boolean works, String reason) {
    private static final Limits LIMITS = new Limits(64 << 20, 1, 64, List.of());
    private static final String ID = "probe";

    static Probe of(Path home, Settings settings) {
        Path own = home.resolve(ID);
        try {
            if ((int) Files.getAttribute(Path.of("/proc/self"), "unix:uid") != 0) {
                return not("containers need root, and this node runs as " + System.getProperty("user.name")
                        + "; for the system service, install the package mycelium-containers");
            }
            try (var runtime = new Runtime(own, settings)) {
                return run(runtime, Files.createDirectories(own.resolve("layer")));
            } finally {
                FileTrees.delete(own);
            }
        } catch (RuntimeFault | IOException | UnsupportedOperationException e) {
            String why = String.valueOf(e.getMessage()).lines().findFirst().orElse(e.toString());
            // Nobody knows the container by which it was tried.
            return not(why.replace(ID + " cannot be started: ", ""));
        }
    }

    /// The machine's own shell, in a root file system that has nothing else.
    private static Probe run(Runtime runtime, Path layer) throws RuntimeFault, IOException {
        Container container =
                runtime.start(ContainerSpec.of(ID, List.of(layer), List.of("sh", "-c", "echo works >/file"))
                        .environment(Map.of())
                        .limits(LIMITS)
                        .mounts(Mount.programs())
                        .build());
        container.await();
        try (var logs = container.logs(LogQuery.last(1))) {
            String said = new String(logs.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8).strip();
            return container.exitCode() == 0
                    ? new Probe(true, "")
                    : not("a container with a shell ended with " + container.exitCode() + " " + said);
        }
    }

    private static Probe not(String reason) {
        return new Probe(false, reason);
    }
}
