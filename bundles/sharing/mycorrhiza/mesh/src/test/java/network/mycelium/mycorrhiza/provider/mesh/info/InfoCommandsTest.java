package network.mycelium.mycorrhiza.provider.mesh.info;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InfoCommandsTest {
    private final MemoryNetwork network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final TestNode oak = new TestNode(network, new CopyOnWriteArrayList<>());
    private final TestCommands commands = new TestCommands(new InfoCommands(oak.identity(), oak.signer, oak.service));

    @AfterEach
    void stop() {
        oak.close();
        network.close();
    }

    private String ok(String line) {
        TestCommands.Answer answer = commands.run(("info " + line).split(" ", -1));
        assertThat(answer.exit()).as(answer.err()).isZero();
        return answer.out();
    }

    @Test
    void an_unknown_type_is_sent_with_the_nearest_name_or_the_built_in_ones() {
        assertThat(ok("publish knowlege_discovery {}")).contains("Sent ", "Did you mean knowledge_discovery?");
        assertThat(ok("publish gossip {} --ack")).contains("built-in types are knowledge_discovery, ");
        assertThat(ok("publish gossip {} --json")).startsWith("{").doesNotContain("built-in");
        assertThat(ok("list --type threat-alert")).contains("Did you mean threat_alert?");
        assertThat(ok("list --type gossip")).doesNotContain("does not know");
        assertThat(commands.run("info", "share", "file", "--type", "learned_pattern")
                        .err())
                .contains("Did you mean learned_patterns?");
    }

    @Test
    void a_built_in_type_and_that_of_a_handler_get_no_hint() {
        oak.service.inbox.subscribe("test", Set.of("note"), Inbox.HANDLER_TIMEOUT, (_, _) -> {});
        assertThat(ok("publish note {}")).hasLineCount(1);
        assertThat(ok("publish knowledge_discovery {}")).hasLineCount(1);
        assertThat(ok("publish notes {}")).contains("Did you mean note?");
    }

    @Test
    void a_poll_names_its_id_and_commands_that_work() {
        String text = ok("poll Upgrade?");
        String id = oak.service.packets("poll", 1).getFirst().id();
        assertThat(text).contains("The poll's ID is " + id);
        String[] quoted = text.replace("`info ", "`").split("`", -1);
        ok(quoted[1].replace("ANSWER", "yes"));
        assertThat(ok(quoted[3])).contains("Upgrade?");
    }

    @Test
    void a_shared_record_names_its_id(@TempDir Path temp) throws IOException {
        oak.content = Optional.of(Fakes.of(ContentStore.class, Map.of("add", _ -> Cid.parse("bafkqaaa"))));
        String text = ok("share " + Files.writeString(temp.resolve("notes"), "text"));
        String id = oak.service.knowledge(1).getFirst().id();
        assertThat(text).contains("The record's ID is " + id, "`info fetch " + id.substring(0, 8));
    }
}
