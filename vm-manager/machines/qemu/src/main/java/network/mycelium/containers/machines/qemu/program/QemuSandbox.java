package network.mycelium.containers.machines.qemu.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Runtime;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.Settings;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.spec.Security;
import network.mycelium.files.FileTrees;

/// Runs QEMU's programs in containers that see only the host's programs and the files that they are given. An attacker
/// who escapes a guest, or exploits a program with a hostile image, has no privileges and no network there.
public final class QemuSandbox {
    private static final Security BARE = new Security(true, false, true, Set.of());

    private QemuSandbox() {}

    /// @param folder has an empty layer, which all cells share
    public static Builder of(String id, Path folder, List<String> command, List<Mount> given, Limits limits)
            throws IOException {
        var mounts = new ArrayList<>(Mount.programs());
        mounts.addAll(given);
        return ContainerSpec.of(id, List.of(Files.createDirectories(folder.resolve("layer"))), command)
                .security(BARE)
                .limits(limits)
                .mounts(mounts);
    }

    /// How a program ended that ran in a cell of its own.
    public record Result(int exitCode, String said) {
        public String lastLine() {
            return said.lines().reduce((first, second) -> second).orElse("it exited with code " + exitCode);
        }
    }

    /// Runs a program to its end.
    ///
    /// @param folder for a runtime of its own; removed at the end
    /// @param seconds after which it is killed
    public static Result run(
            Path folder, Settings settings, int seconds, List<String> command, List<Mount> given, Limits limits)
            throws IOException {
        var bounded = new ArrayList<>(List.of("timeout", "-s", "KILL", Integer.toString(seconds)));
        bounded.addAll(command);
        try (var runtime = new Runtime(folder, settings)) {
            Container container =
                    runtime.start(of("cell", folder, bounded, given, limits).build());
            container.await();
            try (var logs = container.logs(LogQuery.last(100))) {
                return new Result(
                        container.exitCode(), new String(logs.readAllBytes(), StandardCharsets.UTF_8).strip());
            }
        } catch (RuntimeFault e) {
            throw new IOException(e.getMessage().replace("cell cannot be started: ", ""), e);
        } finally {
            FileTrees.delete(folder);
        }
    }
}
