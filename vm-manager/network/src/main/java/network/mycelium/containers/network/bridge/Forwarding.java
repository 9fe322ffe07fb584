package network.mycelium.containers.network.bridge;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// IPv4 forwarding for containers. The node turns it on for each interface, and leaves `ip_forward` to the host's
/// owner.
/// So that switch still tells whether anybody else wants the host to route.
record Forwarding(Tools tools) {
    private static final Path SETTINGS = Path.of("/proc/sys/net/ipv4");

    /// An interface may vanish meanwhile.
    private static final String SET = """
            cd %s/conf && echo $1 >default/forwarding || exit
            for file in */forwarding; do [ "$file" = all/forwarding ] || echo $1 >"$file"; done; exit 0""".formatted(SETTINGS);

    /// Whether the owner, or a program such as Docker, has made the host a router.
    boolean isRouter() throws IOException {
        return tools.read(SETTINGS.resolve("ip_forward")).equals("1");
    }

    /// Turning `ip_forward` off also does so for every interface.
    void enable() throws IOException {
        if (!tools.read(SETTINGS.resolve("conf/default/forwarding")).equals("1")) {
            set("1");
        }
    }

    void disable() throws IOException {
        if (!isRouter()) {
            set("0");
        }
    }

    private void set(String value) throws IOException {
        tools.run("", List.of("sh", "-c", SET, "forwarding", value));
    }
}
