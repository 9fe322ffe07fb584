package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.containers.runtime.oci.Confinement.Labels;

/// What a host's SELinux policy says about containers.
///
/// @param root of the host's file system
record SelinuxPolicy(Path root) {
    /// The kernel's `selinux_kernel_status` has five numbers.
    private static final int STATUS_BYTES = 5 * Integer.BYTES;

    boolean isEnabled() {
        return Files.exists(kernel("enforce"));
    }

    /// Whether it has the reference policy's container module, as on Debian 13, and not Fedora's `container-selinux`.
    boolean isReference() {
        return Files.exists(kernel("booleans/container_use_host_all_caps"));
    }

    /// The labels without categories. Empty without SELinux, or if the loaded policy does not define them.
    Optional<Labels> labels() {
        if (!isEnabled()) {
            return Optional.empty();
        }
        try {
            Path contexts = root.resolve("etc/selinux")
                    .resolve(value(root.resolve("etc/selinux/config"), "SELINUXTYPE"))
                    .resolve("contexts/lxc_contexts");
            return Optional.of(new Labels(defined(value(contexts, "process")), defined(value(contexts, "file"))));
        } catch (IOException _) {
            // A file, an entry or a type is missing. All have the same fix, which the node's health names.
            return Optional.empty();
        }
    }

    /// Changes when a policy is loaded, and between permissive and enforcing mode.
    byte[] state() throws IOException {
        try (InputStream in = Files.newInputStream(kernel("status"))) {
            return in.readNBytes(STATUS_BYTES);
        }
    }

    String ownContext() throws IOException {
        return Files.readString(root.resolve("proc/self/attr/current")).trim();
    }

    /// The kernel refuses to write a context that its policy lacks.
    private String defined(String context) throws IOException {
        Files.writeString(kernel("context"), context, StandardOpenOption.WRITE);
        return context;
    }

    private static String value(Path file, String key) throws IOException {
        return Pattern.compile("(?m)^[ \\t]*" + key + "[ \\t]*=[ \\t]*\"?([^\"\\s]+)")
                .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElseThrow(() -> new IOException(file + " has no entry " + key));
    }

    private Path kernel(String name) {
        return root.resolve("sys/fs/selinux").resolve(name);
    }
}
