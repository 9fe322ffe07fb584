package network.mycelium.ipfs.provider.names;

import static network.mycelium.ipfs.provider.TestNode.give;
import static network.mycelium.ipfs.provider.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.ipfs.provider.names.FileService.Wait;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NameCommandsTest {
    private static final Wait WAIT = new Wait(true, Duration.ZERO);

    @TempDir
    Path directory;

    private MemoryNetwork network;
    private NamesNode node;

    @BeforeEach
    void start() {
        network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
        node = new NamesNode(network, directory.resolve("node"));
    }

    @AfterEach
    void stop() throws Exception {
        node.stop();
        network.close();
    }

    private String run(String line) throws Exception {
        String[] words = line.split(" ", -1);
        return give(
                switch (words[0]) {
                    case "files" -> new MfsCommands(node.node.ipfs, node.names);
                    case "key" -> new KeyCommands(node.names);
                    default -> new NameCommands(node.node.ipfs, node.names);
                },
                words);
    }

    private void collectAndRestart() throws Exception {
        node.node.ipfs.store().collect();
        node.stop();
        network.close();
        start();
        node.node.ipfs.store().collect();
    }

    @Test
    void files_need_no_pin_and_a_removal_asks_and_can_be_undone() throws Exception {
        assertThat(run("files ls").lines()).hasSizeLessThan(2);
        node.write("/a/file", "hello", WAIT);
        run("files mkdir /b/c --parents");
        run("files cp /a/file /b/c/");
        run("files mv /b/c /d");
        run("files chmod 750 /d/file");
        run("files touch /d/file --mtime 86400");
        collectAndRestart();
        assertThat(run("files read /d/file --offset 1 --count 3")).isEqualTo("ell");
        assertThat(run("files stat /d/file")).contains("0750", "1970-01-02");
        List<Pin> pins = new ArrayList<>();
        node.node.ipfs.store().pins().forEach(pins::add);
        assertThat(pins).isEmpty();
        assertThat(node.node.ipfs.unpin(node.names.files().replica().current().block().cid())).isFalse();

        String cid = run("files flush /d");
        assertThatThrownBy(() -> run("files rm /d --yes")).hasMessageContaining("--recursive");
        assertThatThrownBy(() -> run("files rm /d --recursive")).hasMessageContaining("--yes");
        assertThat(run("files rm /d --recursive --yes")).contains("files cp /ipfs/%s /d".formatted(cid));
        assertThat(run("files ls")).doesNotContain(cid);
        run("files cp /ipfs/%s /d".formatted(cid));
        assertThat(node.read("/d/file")).isEqualTo("hello");
    }

    @Test
    void a_name_protects_only_its_current_content_and_survives_a_restart() throws Exception {
        run("key gen site");
        String name = node.names.names().keys().get("site").name().toString();
        node.write("/page", "one", WAIT);
        String first = run("files flush /page");
        run("name publish %s --key site".formatted(first));
        node.write("/page", "two", WAIT);
        run("name publish %s --key site --lifetime 1h".formatted(run("files flush")));
        run("name publish /ipns/%s/page".formatted(name));
        run("files rm /page --yes");
        collectAndRestart();
        assertThat(node.node.ipfs.store().has(Cid.parse(first))).isFalse();
        assertThat(node.read(run("name resolve"))).isEqualTo("two");
        assertThat(run("name resolve --no-recursive")).isEqualTo("/ipns/%s/page".formatted(name));
        assertThat(json(new NameCommands(node.node.ipfs, node.names), "names")).contains(name, "site", "valid");
        assertThatThrownBy(() -> run("name publish bafkqaaa --key site --sequence 1"))
                .hasMessageContaining("must be greater");
        assertThatThrownBy(() -> run("name publish /ipns/%s/none".formatted(name))).hasMessageContaining("none");
        assertThat(new NamesStatus(node.names).look().problems()).isEmpty();

        Path key = directory.resolve("key");
        run("key export site %s --pem".formatted(key));
        assertThat(Files.getPosixFilePermissions(key)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThatThrownBy(() -> run("key rm site")).hasMessageContaining("--yes");
        run("key rm site --yes");
        assertThat(run("key list")).doesNotContain(name);
        assertThat(run("key import blog " + key)).contains(name);
        Path record = directory.resolve("record");
        run("name get %s %s".formatted(name, record));
        assertThat(run("name put %s %s".formatted(name, record))).contains("Published to " + name);
    }
}
