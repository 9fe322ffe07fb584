package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.provider.seed.SeedServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs every command block of the page on seed spores. A server on loopback stands for example.com.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("consensus")
class SeedSporePageIT {
    private static final String PAGE = "docs/seed-spores.md";

    @TempDir
    Path temp;

    private static List<String> network() {
        List<String> commands =
                new ArrayList<>(List.of("mycelium up", "mycelium init --network-name first --no-recovery"));
        for (String name : List.of("alder", "oak")) {
            commands.add("mycelium --home /tmp/%s up".formatted(name));
            commands.add("mycelium invite | mycelium --home /tmp/%1$s join - --name %1$s".formatted(name));
        }
        commands.addAll(
                List.of("mycelium component load spores", "mycelium invite > ticket", "mycelium --home /tmp/elm up"));
        return commands;
    }

    @Test
    void every_command_prints_what_the_page_shows() throws Exception {
        try (var server = new SeedServer();
                var nodes = new DocumentedNodes(temp)) {
            List<String> lines = Files.readAllLines(ForeignPeers.checkout().resolve(PAGE)).stream()
                    .map(line -> line.replace(
                                    "https://example.com", server.uri("").toString())
                            .replace("example.com", server.uri("").getHost())
                            .replace(" /srv/network/", " /tmp/")
                            .replace("join TICKET", "join $(cat ticket)"))
                    .toList();
            nodes.prepare(network());
            for (ConsoleBlock block : ConsoleBlock.of(PAGE, lines)) {
                assertThat(block.isRun()).as("line %d is run", block.line()).isTrue();
                assertThat(nodes.run(block)).isEmpty();
            }
            nodes.prepare(List.of("mycelium network members | grep '^elm '"));
        }
    }
}
