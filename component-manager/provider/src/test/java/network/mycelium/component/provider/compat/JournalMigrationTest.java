package network.mycelium.component.provider.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.component.provider.state.Journal;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.testing.Format1Fixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalMigrationTest {
    @TempDir
    Path temp;

    private Path file;
    private Path kept;
    private byte[] old;

    @BeforeEach
    void unpack() throws IOException {
        file = Format1Fixture.unpack(temp).resolve("founder/state/components.journal");
        kept = file.resolveSibling("components.journal.format1");
        old = Files.readAllBytes(file);
    }

    private NodeSet open() throws IOException {
        try (Journal journal = Journal.open(file)) {
            assertThat(journal.refusal()).isEmpty();
            return journal.last();
        }
    }

    @Test
    void components_keep_their_holders_and_pins_and_the_old_file_stays() throws IOException {
        NodeSet set = open();
        assertThat(set.components().values()).singleElement().satisfies(greeter -> {
            assertThat(greeter.name()).isEqualTo("greeter");
            assertThat(greeter.wishes()).containsExactly("operator");
            assertThat(greeter.pinned()).isTrue();
            assertThat(set.bundles().keySet()).hasSize(2).containsAll(greeter.bundles());
        });
        assertThat(kept).hasBinaryContent(old);

        try (Journal journal = Journal.open(file)) {
            assertThat(journal.last()).isEqualTo(set);
            journal.append(set.next(Map.of(), Map.of()));
        }
        assertThat(open().components()).isEmpty();
        assertThat(kept).hasBinaryContent(old);
    }

    @Test
    void a_crash_after_the_copy_repeats_the_migration() throws IOException {
        NodeSet set = open();
        Files.write(file, old);
        assertThat(open()).isEqualTo(set);
        assertThat(kept).hasBinaryContent(old);
    }

    @Test
    void a_torn_last_record_leaves_the_one_before() throws IOException {
        Files.write(file, Arrays.copyOf(old, old.length - 5));
        assertThat(open().components().values()).singleElement().satisfies(greeter -> {
            assertThat(greeter.name()).isEqualTo("greeter");
            assertThat(greeter.pinned()).isFalse();
        });
        assertThat(file.resolveSibling("components.journal.damaged")).exists();
    }

    @Test
    void a_core_of_format_1_is_not_loaded_again() throws IOException {
        NodeSet set = open();
        var components = new TreeMap<>(set.components());
        var core = new NodeSet.ComponentRecord(
                "core", "0.2.0", "00".repeat(32), List.of(), List.of("operator"), false, false, "", List.of());
        components.put(core.key(), core);
        assertThat(JournalMigration.migrate(file, old, components, NodeSet.ComponentRecord::name))
                .isEqualTo(set.components());
    }
}
