package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.RuntimeFault;

/// The Linux security modules of a host. Containers get an AppArmor profile, or labels from [Selinux]. Thread-safe.
public final class SecurityModules {
    static final SecurityModules OF_HOST = new SecurityModules(Path.of("/"));

    private static final System.Logger LOG = System.getLogger(SecurityModules.class.getName());
    private static final String PROFILE = "mycelium-default";

    private final Path root;
    private final Selinux selinux;
    /// Whether this process has loaded the profile. One of that name may be of another release.
    private boolean isCurrent;

    private volatile Optional<String> failure = Optional.empty();

    SecurityModules(Path root) {
        this.root = root;
        this.selinux = new Selinux(new SelinuxPolicy(root), SelinuxTrial::problem);
    }

    Selinux selinux() {
        return selinux;
    }

    /// Loads the profile if the kernel lacks it, as after `aa-remove-unknown`.
    ///
    /// @param scratch a private directory
    /// @return its name; empty if the host has no AppArmor, or [#warning] says why not
    synchronized Optional<String> loadProfile(Path scratch) {
        try {
            Optional<Path> parser = parser();
            if (!hasAppArmor() || parser.isEmpty()) {
                return Optional.empty();
            }
            if (!isCurrent || !isLoaded()) {
                Path file = Files.writeString(scratch.resolve(PROFILE), text());
                Runc.run(
                        List.of(parser.get().toString(), "--replace", "--skip-cache", file.toString()),
                        ContainerHost.QUICK);
                isCurrent = true;
            }
        } catch (IOException | RuntimeFault e) {
            // Only a host that never took the profile runs containers without it. Elsewhere runc refuses the start.
            if (!isCurrent && !Thread.currentThread().isInterrupted()) {
                fail(String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
                return Optional.empty();
            }
            LOG.log(Level.WARNING, "The AppArmor profile was not loaded: {0}", e.getMessage());
        }
        failure = Optional.empty();
        return Optional.of(PROFILE);
    }

    /// The node itself may be confined, as in a container of LXC.
    private void fail(String reason) {
        String next = "the AppArmor profile cannot be loaded: " + reason;
        if (!failure.equals(Optional.of(next))) {
            LOG.log(Level.WARNING, "Containers run, but {0}", next);
        }
        failure = Optional.of(next);
    }

    /// Says which module of this host does not confine containers.
    Optional<String> warning() {
        if (hasAppArmor() && parser().isEmpty()) {
            return Optional.of(
                    "containers get no AppArmor profile without apparmor_parser (Debian's package apparmor)");
        }
        return failure.or(selinux::warning);
    }

    /// As runc decides it.
    private boolean hasAppArmor() {
        try {
            return Files.exists(root.resolve("sys/kernel/security/apparmor"))
                    && Files.readString(root.resolve("sys/module/apparmor/parameters/enabled"))
                            .startsWith("Y");
        } catch (IOException _) {
            // The kernel was built without it.
            return false;
        }
    }

    private Optional<Path> parser() {
        return Stream.of("usr/sbin", "sbin", "usr/bin")
                .map(directory -> root.resolve(directory).resolve("apparmor_parser"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private boolean isLoaded() throws IOException {
        return Files.readAllLines(root.resolve("sys/kernel/security/apparmor/profiles"), StandardCharsets.ISO_8859_1)
                .stream()
                .anyMatch(line -> line.startsWith(PROFILE + " ("));
    }

    /// The ABI keeps later versions of AppArmor from denying what they have learnt to mediate. Version 2 has none.
    private String text() throws IOException {
        String abi = Files.exists(root.resolve("etc/apparmor.d/abi/3.0")) ? "abi <abi/3.0>,\n" : "";
        try (InputStream in = SecurityModules.class.getResourceAsStream("apparmor.txt")) {
            return abi + new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
