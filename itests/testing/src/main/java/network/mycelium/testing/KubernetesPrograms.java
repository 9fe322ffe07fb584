package network.mycelium.testing;

import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Finds kubectl, Helm, Traefik, etcd and kube-apiserver, which `scripts/test-needs --kubernetes` installs.
public final class KubernetesPrograms {
    private KubernetesPrograms() {}

    /// Skips the calling test if the program is not installed.
    ///
    /// @param name `kubectl-1.31`, `kubectl-1.34`, `helm-3`, `helm-4`, `traefik`, `etcd` or `kube-apiserver`
    public static Path path(String name) {
        Map<String, String> environment = System.getenv();
        String cache = environment.getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        Path root = Path.of(environment.getOrDefault("MYCELIUM_TEST_PROGRAMS", cache + "/mycelium/programs"));
        Path program = root.resolve(name).resolve("bin").resolve(name.replaceFirst("-[0-9.]+$", ""));
        if (!Files.isExecutable(program)) {
            abort(name + " is missing: run scripts/test-needs --kubernetes.");
        }
        return program;
    }
}
