package network.mycelium.ipfs.provider.names;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.ipfs.provider.TestNode.give;
import static network.mycelium.ipfs.provider.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.gateway.HttpAccess;
import network.mycelium.ipfs.gateway.HttpSettings;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.names.FileService.Wait;
import network.mycelium.ipfs.replication.ipns.IpnsName;
import network.mycelium.ipfs.replication.ipns.IpnsRecord;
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
        assertThat(node.node.ipfs.unpin(
                        node.names.files().replica().current().block().cid()))
                .isFalse();

        String cid = run("files flush /d");
        assertThatThrownBy(() -> run("files rm /d --yes")).hasMessageContaining("--recursive");
        assertThatThrownBy(() -> run("files rm /d --recursive")).hasMessageContaining("--yes");
        assertThat(run("files rm /d --recursive --yes")).contains("files cp /ipfs/%s /d".formatted(cid));
        assertThat(run("files ls")).doesNotContain(cid);
        run("files cp /ipfs/%s /d".formatted(cid));
        assertThat(node.read("/d/file")).isEqualTo("hello");
    }

    @Test
    void the_gateway_serves_the_content_and_the_record_of_a_name() throws Exception {
        node.write("/page.txt", "hello", WAIT);
        run("name publish " + run("files flush"));
        IpnsName name = node.names.names().keys().get("self").name();
        IpfsNode ipfs = node.node.ipfs;
        try (var access = new HttpAccess(
                HttpSettings.DEFAULT.at(HttpSettings.address("127.0.0.1:0"), Optional.empty()),
                ipfs.content(),
                ipfs.store(),
                ipfs.store().pins(),
                ipfs.exchange(),
                node.node.host,
                node.names.extensions())) {
            String url = "http://127.0.0.1:%d/ipns/%s"
                    .formatted(access.gateway().orElseThrow().getPort(), name);
            assertThat(get(url + "/page.txt")).asString(UTF_8).isEqualTo("hello");
            assertThat(IpnsRecord.parse(get(url + "?format=ipns-record"))
                            .verify(name)
                            .sequence())
                    .isZero();
        }
    }

    private static byte[] get(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return in.readAllBytes();
        }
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
        assertThatThrownBy(() -> run("name publish /ipns/%s/none".formatted(name)))
                .hasMessageContaining("none");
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
