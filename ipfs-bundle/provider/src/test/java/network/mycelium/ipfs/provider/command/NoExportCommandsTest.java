package network.mycelium.ipfs.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.ipfs.provider.TestNode;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoExportCommandsTest {
    private final Map<Object, Statement> signed = new HashMap<>();

    private Statement publish(List<Object> a) {
        var statement = new Statement(
                (String) a.get(0), (String) a.get(1), 1, Instant.EPOCH, Statement.NEVER, (byte[]) a.get(2), List.of());
        signed.put(a.get(1), statement);
        return statement;
    }

    @Test
    void a_mark_pins_its_content_and_is_listed_until_it_is_removed(@TempDir Path temp) throws Exception {
        try (var network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
                var node = new TestNode(network, temp)) {
            var commands = new NoExportCommands(node.ipfs);
            commands.statements = Fakes.of(
                    Statements.class,
                    Map.of(
                            "publish", this::publish,
                            "find", a -> Optional.ofNullable(signed.get(a.get(1))),
                            "of", _ -> List.copyOf(signed.values()),
                            "told", _ -> "Signed."));
            var shell = new TestCommands(commands);
            Cid root = node.ipfs.add(new ByteArrayInputStream(new byte[] {1}));
            node.ipfs.unpin(root);
            String cid = root.toString();
            assertThat(shell.run("ipfs", "no-export", "rm", cid).err()).contains("is not marked");
            assertThat(shell.run("ipfs", "no-export", "add", cid, "--reason", "x".repeat(501))
                            .err())
                    .contains("at most 500");

            assertThat(shell.run("ipfs", "no-export", "add", cid).exit()).isZero();

            assertThat(node.ipfs.store().pins().of(root)).isPresent();
            assertThat(shell.run("ipfs", "no-export", "ls").out()).contains(cid);
            assertThat(commands.describe(signed.get(cid)).orElseThrow()).contains("must not leave the network");

            assertThat(shell.run("ipfs", "no-export", "rm", cid).exit()).isZero();

            assertThat(shell.run("ipfs", "no-export", "ls").out()).doesNotContain(cid);
        }
    }
}
