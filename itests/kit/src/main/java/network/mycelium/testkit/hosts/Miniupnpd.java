package network.mycelium.testkit.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.testkit.TestNetwork;
import org.awaitility.Awaitility;

/// Debian's `miniupnpd` on a [Router]: PCP, NAT-PMP and UPnP IGD for its LAN. It ends with the lab, or with a reboot.
public final class Miniupnpd {
    private static final Path PROGRAM = Path.of("/usr/sbin/miniupnpd");
    /// The daemon adds its rules to these chains.
    private static final String TABLE = """
            table inet upnp {
              chain upnp_forward {}
              chain upnp_in { type nat hook prerouting priority dstnat; }
              chain upnp_out { type nat hook postrouting priority srcnat; }
            }
            """;
    private static final String SETTINGS = """
            ext_ifname=eth0
            listening_ip=lan
            ipv6_disable=yes
            enable_natpmp=%s
            enable_upnp=yes
            secure_mode=yes
            upnp_table_name=upnp
            upnp_nat_table_name=upnp
            upnp_forward_chain=upnp_forward
            upnp_nat_chain=upnp_in
            upnp_nat_postrouting_chain=upnp_out
            uuid=3d3cec3a-8cf0-11e0-98ee-001a6bd2d07b
            allow 1024-65535 0.0.0.0/0 1024-65535
            deny 0-65535 0.0.0.0/0 0-65535
            """;

    private Miniupnpd() {}

    /// Why this host cannot run it in a lab, if it cannot.
    public static Optional<String> missing() {
        return Files.isExecutable(PROGRAM)
                ? RouterLab.missing()
                : Optional.of("miniupnpd is missing; scripts/test-needs installs it");
    }

    /// Returns when the daemon listens.
    ///
    /// @param directory for its settings and its log
    /// @param onlyUpnp turns PCP and NAT-PMP off
    public static void start(Router router, Path directory, boolean onlyUpnp) throws IOException {
        Path files = Files.createTempDirectory(directory, "miniupnpd");
        Path settings = Files.writeString(files.resolve("conf"), SETTINGS.formatted(onlyUpnp ? "no" : "yes"));
        router.device().run("nft", TABLE);
        List<String> command = new ArrayList<>(router.device().prefix());
        command.addAll(List.of(
                PROGRAM.toString(),
                "-d",
                "-f",
                settings.toString(),
                "-P",
                files.resolve("pid").toString()));
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(files.resolve("log").toFile())
                .start();
        Awaitility.await("miniupnpd, see " + files)
                .atMost(TestNetwork.SOON)
                .until(() -> router.device().run("ss", "-Hlun").contains(onlyUpnp ? ":1900" : ":5351"));
    }

    /// How many ports the daemon forwards.
    public static long mappings(Router router) throws IOException {
        return router.device()
                .run("nft", "list chain inet upnp upnp_in")
                .lines()
                .filter(line -> line.contains("dnat ip"))
                .count();
    }
}
