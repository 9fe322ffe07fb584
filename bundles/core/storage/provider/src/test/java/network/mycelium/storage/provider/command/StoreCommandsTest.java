package network.mycelium.storage.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.StoreAdmin.Store;
import network.mycelium.storage.provider.stores.StoreMaintenance;
import org.junit.jupiter.api.Test;

class StoreCommandsTest {
    private final Map<String, Fakes.Method> admin = new HashMap<>();
    private final StoreCommands commands =
            new StoreCommands(Fakes.of(StoreAdmin.class, admin), Fakes.of(StoreMaintenance.class, Map.of()));
    private final TestCommands shell = new TestCommands(commands);

    @Test
    void stores_are_listed_and_their_names_end_words() {
        admin.put(
                "stores",
                a -> List.of(
                        new Store("votes", "log", "log", 4096, 1 << 20, true, 12, List.of()),
                        new Store("files", "blocks", "blocks", 0, 0, false, -1, List.of())));
        assertThat(shell.run("storage", "list", "--json").out())
                .contains("\"bundle\":\"votes\"", "\"bytes\":4096", "\"entries\":12", "\"entries\":null");
        assertThat(commands.names("BUNDLE", "scrub", List.of())).containsExactly("votes", "files");
        assertThat(commands.names("STORE", "scrub", List.of("votes"))).containsExactly("log");
    }

    @Test
    void a_quota_is_a_size_as_people_write_it() {
        admin.put("quota", a -> null);
        assertThat(shell.run("storage", "quota", "votes", "log", "10G").out()).contains("10737418240 bytes");
        assertThat(shell.run("storage", "quota", "votes", "log", "default").out())
                .contains("its bundle's own quota");
        assertThat(shell.run("storage", "quota", "votes", "log", "much").exit()).isEqualTo(64);
    }

    @Test
    void what_a_scrub_finds_damaged_fails_the_command() {
        admin.put("scrub", a -> List.of());
        assertThat(shell.run("storage", "scrub", "votes", "log").out()).contains("No damage");
        admin.put("scrub", a -> List.of("record 7 is damaged"));
        assertThat(shell.run("storage", "scrub", "votes", "log"))
                .matches(answer -> answer.exit() == 1 && answer.err().contains("record 7 is damaged"));
    }
}
