package network.mycelium.containers.runtime.oci;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.RuntimeFault;

/// The host's statically linked init, which runs in any image.
public final class InitProgram {
    /// Below `/dev`, which is writable even if the root file system is not.
    static final String TARGET = "/dev/init";

    private static final List<String> NAMES = List.of("catatonit", "tini-static", "docker-init");
    private static final List<String> DIRECTORIES =
            List.of("/usr/bin", "/usr/local/bin", "/usr/libexec/podman", "/usr/libexec/docker");

    private InitProgram() {}

    /// @throws RuntimeFault if the host has none, with what to install
    public static Path find() throws RuntimeFault {
        return installed()
                .orElseThrow(() ->
                        new RuntimeFault("The field init requires catatonit or tini on the host: install catatonit"));
    }

    public static Optional<Path> installed() {
        return NAMES.stream()
                .flatMap(name -> DIRECTORIES.stream().map(directory -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    static List<String> around(List<String> command) {
        return Stream.concat(Stream.of(TARGET, "--"), command.stream()).toList();
    }
}
