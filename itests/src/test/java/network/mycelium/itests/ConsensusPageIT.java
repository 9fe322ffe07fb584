package network.mycelium.itests;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs every command block of docs/consensus.md, on six nodes.
@Tag("consensus")
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConsensusPageIT {
    private static final List<String> MEMBERS = List.of("bob", "eve", "joe", "kim");

    /// What the page's text takes for granted, by the beginning of the first command that needs it.
    private static final Map<String, List<String>> BEFORE = Map.ofEntries(
            entry("mycelium network direct bft", network()),
            entry("mycelium network charter rule directive,exclusion,admission,policy quorum", loaded()),
            entry(
                    "mycelium network include",
                    accept("exclusion", "mycelium network members | grep -E '^kim .* excluded'")),
            entry(
                    "mycelium network policy trust",
                    accept("exclusion", "mycelium network nodes | grep -E '^kim +[^ ]+ +true'")),
            entry("mycelium network rollback-policy", accept("policy", "mycelium network policies | grep holds")),
            entry("mycelium --home /tmp/carol p2p addresses", List.of("mycelium --home /tmp/carol up")),
            entry("mycelium network enter", accept("admission", "mycelium network members | grep '^carol '")));

    @TempDir
    Path temp;

    private static List<String> network() {
        List<String> commands = new ArrayList<>(List.of(
                "mycelium up", "mkdir -p /safe && mycelium init --network-name home --recovery-file /safe/codes"));
        for (String name : MEMBERS) {
            commands.add("mycelium --home /tmp/%s up".formatted(name));
            commands.add("mycelium invite | mycelium --home /tmp/%1$s join - --name %1$s".formatted(name));
        }
        return commands;
    }

    private static List<String> loaded() {
        List<String> commands = new ArrayList<>(List.of("mycelium p2p protocols | grep /mycelium/bft/"));
        MEMBERS.forEach(name -> commands.add(
                "mycelium p2p protocols $(mycelium network members | awk '$1 == \"%s\" { print $2 }') | grep bft"
                        .formatted(name)));
        return commands;
    }

    /// Two more validators vote yes.
    private static List<String> accept(String kind, String outcome) {
        List<String> commands = new ArrayList<>();
        for (String name : List.of("bob", "eve")) {
            String node = "mycelium --home /tmp/" + name;
            commands.add("%s bft votes | grep ' %s '".formatted(node, kind));
            commands.add(
                    "%1$s bft vote yes $(%1$s bft votes | awk '$2 == \"%2$s\" { print $1 }')".formatted(node, kind));
        }
        commands.add(outcome);
        return commands;
    }

    @Test
    void validators_decide_as_the_page_shows() throws Exception {
        try (var nodes = new DocumentedNodes(temp)) {
            for (ConsoleBlock block : ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/consensus.md"))) {
                assertThat(block.isRun()).as("line %d is run", block.line()).isTrue();
                BEFORE.forEach((command, steps) -> {
                    if (block.steps().getFirst().command().startsWith(command)) {
                        nodes.prepare(steps);
                    }
                });
                assertThat(nodes.run(block)).isEmpty();
            }
        }
    }
}
