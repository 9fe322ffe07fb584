package network.mycelium.storage.provider.blocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.storage.Blocks.Note;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.provider.disk.PowerDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Notes are found by key and by prefix, and are written together or not at all.
class NotesTest {
    private final PowerDisk disk = new PowerDisk();

    @TempDir
    Path temp;

    private BlockStore open(PowerDisk from) throws IOException {
        return BlockStore.open(from, temp.resolve("index"), 1L << 30, new Random(1)::nextLong);
    }

    private static Note note(String key, String value) {
        return new Note(key.getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> list(BlockStore blocks, String prefix) {
        List<String> found = new ArrayList<>();
        blocks.forEachNote(
                prefix.getBytes(StandardCharsets.UTF_8),
                note -> found.add(new String(note.key(), StandardCharsets.UTF_8) + "="
                        + new String(note.value(), StandardCharsets.UTF_8)));
        return found;
    }

    @Test
    void notes_are_listed_in_order_whether_they_are_stored_or_new() throws IOException {
        try (var blocks = open(disk)) {
            blocks.note(List.of(note("b2", "x"), note("a", "y"), note("b1", "z"), note("c", "z")));
        }
        try (var blocks = open(disk)) {
            blocks.note(List.of(note("b3", "new"), note("b1", ""), note("b2", "changed"), note("b0", "first")));
            assertThat(list(blocks, "b")).containsExactly("b0=first", "b2=changed", "b3=new");
            assertThat(list(blocks, "")).hasSize(5);
            assertThat(list(blocks, "d")).isEmpty();
            assertThat(blocks.note(new byte[] {'b', '1'})).isEmpty();
        }
        Files.delete(temp.resolve("index"));
        try (var blocks = open(disk)) {
            assertThat(list(blocks, "b")).containsExactly("b0=first", "b2=changed", "b3=new");
        }
        assertThatThrownBy(() -> note("", "x")).hasMessageContaining("1024");
    }

    @Test
    void many_notes_outlive_the_journal_they_were_written_to() throws IOException {
        Map<String, String> expected = new HashMap<>();
        var random = new Random(2);
        try (var blocks = open(disk)) {
            for (int i = 0; i < 50; i++) {
                List<Note> notes = new ArrayList<>();
                for (int n = 0; n < 3_000; n++) {
                    String key = "key" + random.nextInt(5_000);
                    expected.put(key, "" + i);
                    notes.add(note(key, "" + i));
                }
                blocks.note(notes);
            }
        }
        Files.delete(temp.resolve("index"));
        try (var blocks = open(disk)) {
            assertThat(list(blocks, "key"))
                    .containsExactlyInAnyOrderElementsOf(expected.entrySet().stream()
                            .map(entry -> entry.getKey() + "=" + entry.getValue())
                            .toList());
        }
    }

    @Test
    void a_power_cut_leaves_all_notes_of_a_call_or_none() throws IOException {
        for (int calls = 0; calls < 12; calls++) {
            var machine = new PowerDisk();
            Files.deleteIfExists(temp.resolve("index"));
            boolean isNoted = false;
            try (var blocks = open(machine)) {
                machine.cutAfter(calls);
                blocks.note(List.of(note("one", "1"), note("two", "2")));
                isNoted = true;
            } catch (StorageException e) {
                assertThat(e).hasMessageContaining("power is gone");
            }
            Files.deleteIfExists(temp.resolve("index"));
            try (var blocks = open(machine.afterCut(new Random(calls)))) {
                List<String> found = list(blocks, "");
                assertThat(found.size()).isIn(0, 2);
                assertThat(found.size() == 2 || !isNoted).isTrue();
            }
        }
    }
}
