package network.mycelium.storage.provider.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import network.mycelium.node.TestCommands;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.Log;
import network.mycelium.storage.StoreAdmin.Store;
import network.mycelium.storage.provider.stores.StoreMaintenance;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Removal, restore and health of real stores.
class StoreMaintenanceTest {
    private static final byte[] VALUE = "acknowledged".getBytes(ISO_8859_1);

    @TempDir
    Path temp;

    private TestStores node;
    private TestCommands shell;
    private byte[] multihash;

    @BeforeEach
    void write() {
        node = TestStores.in(temp, "shop");
        shell = new TestCommands(new StoreCommands(node.admin(), (StoreMaintenance) node.admin()));
        orders().append(VALUE);
        multihash = files().put(VALUE);
        files().sync();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Log orders() {
        return node.stores().log("orders", Log.Options.DEFAULT);
    }

    private Blocks files() {
        return node.stores().blocks("files", Blocks.Options.DEFAULT);
    }

    @Test
    void a_removal_needs_no_answer_shows_what_it_took_and_can_be_undone() {
        node.stores().close("orders");
        assertThat(shell.run("storage", "remove", "shop").err()).contains("files is open");
        assertThat(node.admin().stores()).extracting(Store::bundle).containsExactly("shop", "shop");
        node.stores().close("files");

        String out = shell.run("storage", "remove", "shop").out();
        String kept = node.admin().stores().getFirst().bundle();
        assertThat(out).contains("2 stores were removed.", "orders (log, ", "files (blocks, ", "restore " + kept);
        assertThat(shell.run("storage", "remove", "shop").err()).contains("No bundle shop keeps anything here");
        assertThat(shell.run("storage", "remove", kept).err()).contains("Add --purge");

        assertThat(orders().next()).isOne();
        node.stores().close("orders");
        assertThat(shell.run("storage", "restore", kept).err()).contains("orders of shop exists");
        assertThat(shell.run("storage", "remove", "shop", "orders", "--purge", "--yes")
                        .exit())
                .isZero();
        assertThat(shell.run("storage", "restore", kept).out()).contains("2 stores of shop were restored");
        assertThat(orders().read(1, 100)).containsExactly(VALUE);
        assertThat(files().get(multihash)).hasValue(VALUE);
        assertThat(temp.resolve(kept)).doesNotExist();
    }

    @Test
    void a_purge_shows_what_is_lost_and_requires_consent() {
        node.stores().close("orders");
        var refused = shell.run("storage", "remove", "shop", "orders", "--purge");
        assertThat(refused.exit()).isOne();
        assertThat(refused.out()).contains("cannot be restored", "orders (log, ");
        assertThat(shell.run("storage", "remove", "shop", "orders", "--purge", "--json")
                        .err())
                .contains("orders (log, ", "Add --yes");
        assertThat(node.admin().stores()).hasSize(2);

        assertThat(shell.run("storage", "remove", "shop", "orders", "--purge", "--yes", "--json")
                        .out())
                .isEqualToIgnoringWhitespace("{\"removed\":1}");
        assertThat(node.admin().stores()).extracting(Store::name).containsExactly("files");
    }

    @Test
    void health_names_a_damaged_store_until_it_is_repaired() throws Exception {
        var check = new StoresCheck((StoreMaintenance) node.admin());
        assertThat(check.look().problems()).isEmpty();
        node.stores().close("files");
        try (Stream<Path> all = Files.list(temp.resolve("shop/files"))) {
            for (Path file :
                    all.filter(one -> one.toString().endsWith(".blocks")).toList()) {
                String bytes = Files.readString(file, ISO_8859_1);
                Files.writeString(file, bytes.replace("acknowledged", "Acknowledged"), ISO_8859_1);
            }
        }
        files().scrub(progress -> true);
        assertThat(check.look().problems()).singleElement().satisfies(problem -> {
            assertThat(problem.problem()).startsWith("the store shop files is damaged: block ");
            assertThat(problem.remedy()).contains("`storage scrub shop files`");
        });
        files().put(VALUE);
        assertThat(check.look().problems()).isEmpty();
    }
}
