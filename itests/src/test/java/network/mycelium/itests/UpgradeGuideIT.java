package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.distribution.Assembler;
import network.mycelium.distribution.CoreArchive;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/upgrade.md on a node that begins with the distribution of format 2.
@Tag("recovery")
@Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UpgradeGuideIT {
    /// The blocks from this heading on begin with another home, and have a test of their own.
    private static final String FORMAT_1 = "From format 1";

    private static final String PUBLISH = """
            key=$(mycelium repo keygen /tmp/key.pem | grep -o 'ed25519:[^ ]*')
            mycelium repo publish /tmp/published /tmp/jars/*.jar --key /tmp/key.pem
            mycelium network publish /tmp/published "$key"
            """;
    private static final Map<String, List<String>> GROUNDWORK = Map.of(
            "Before you upgrade",
            List.of(
                    "mycelium up",
                    "mycelium node config network.mycelium.component start.timeout.millis=60000 ready.timeout.millis=60000",
                    "mycelium init --network-name first --no-recovery",
                    "mycelium component load greeter",
                    "mkdir -p /var/backups /etc/mycelium && echo 'a long way' >/etc/mycelium/backup-passphrase"),
            "Upgrade a component",
            List.of(
                    PUBLISH,
                    "mycelium network direct weather@1.0.0",
                    "mycelium component list | grep 'weather.*ACTIVE'"),
            "Roll back",
            List.of("mycelium component list | grep 'weather *2.0.0.*ACTIVE'"),
            "Go back to the old distribution",
            List.of("head -n 1 ~/.mycelium/node/state/core-current | grep 0.2.0"));

    @TempDir
    Path temp;

    @Test
    void an_operator_upgrades_everything_and_goes_back() throws Exception {
        Path opt = Files.createDirectories(temp.resolve("machine/opt"));
        Path old = Files.createSymbolicLink(
                opt.resolve("mycelium-old"),
                EarlierRelease.of(EarlierRelease.FORMAT_2).dist());
        Files.createSymbolicLink(opt.resolve("mycelium-new"), Core.dist());
        Path installed = Files.createSymbolicLink(opt.resolve("mycelium"), old);
        Path jars = Files.createDirectories(temp.resolve("jars"));
        TestNetwork.weather("1.0.0").write(jars);
        TestNetwork.weather("2.0.0").write(jars);
        for (String version : List.of("0.1.0", "0.2.0")) {
            CoreArchive.write(Core.dist(), version, Assembler.releaseKey(), jars.resolve("core-" + version + ".jar"));
        }

        Set<String> headings = new HashSet<>();
        try (var nodes = new DocumentedNodes(temp, installed, Map.of())) {
            for (ConsoleBlock block : ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/upgrade.md"))) {
                if (block.heading().equals(FORMAT_1)) {
                    break;
                }
                if (headings.add(block.heading())) {
                    nodes.prepare(GROUNDWORK.getOrDefault(block.heading(), List.of()));
                }
                assertThat(block.why())
                        .as("why line %d is not run", block.line())
                        .isEmpty();
                assertThat(nodes.run(block)).isEmpty();
            }
        }
        assertThat(headings).containsAll(GROUNDWORK.keySet());
    }
}
