package network.mycelium.ipfs.replication.mfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.replication.mfs.TreeReplica.Change;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TreeMergeTest {
    private final Random random = new Random(Seeds.first());
    private final SimulatedReplica a = new SimulatedReplica(random);
    private final SimulatedReplica b = new SimulatedReplica(random);

    private Map<String, String> merged() {
        a.pull(b);
        b.pull(a);
        assertThat(a.version()).isEqualTo(b.version());
        assertThat(a.pinned()).hasSize(1);
        return a.files();
    }

    @Test
    void changes_of_different_entries_are_combined() {
        List.of("/d/old", "/d/gone", "/d/also-gone").forEach(path -> a.write(path, "old"));
        merged();
        a.write("/d/old", "new");
        a.remove("/d/gone");
        a.write("/e/a", "a");
        b.remove("/d/also-gone");
        b.write("/e/b", "b");
        assertThat(merged()).isEqualTo(Map.of("/d/old", "new", "/e/a", "a", "/e/b", "b"));
        assertThat(a.replica.conflicts()).isZero();
    }

    @Test
    void two_writes_of_one_file_both_remain_until_a_user_removes_one() {
        a.write("/f", "a");
        b.write("/f", "b");
        Map<String, String> files = merged();
        assertThat(files.values()).containsExactlyInAnyOrder("a", "b");
        String copy = List.copyOf(files.keySet()).getLast();
        assertThat(copy).matches("/f\\.conflict-\\w{8}");
        b.remove(copy);
        assertThat(merged()).containsOnlyKeys("/f");
    }

    @Test
    void a_write_survives_the_concurrent_removal_or_move_of_its_directory() {
        List.of("/removed/old", "/moved/old").forEach(path -> a.write(path, "old"));
        merged();
        a.remove("/removed");
        a.change(edit -> edit.move(MfsPath.parse("/moved"), MfsPath.parse("/there")));
        b.write("/removed/new", "1");
        b.write("/moved/new", "2");
        assertThat(merged()).isEqualTo(Map.of("/removed/new", "1", "/moved/new", "2", "/there/old", "old"));
    }

    @Test
    void a_directory_keeps_its_name_against_a_file() {
        a.write("/x/inside", "a");
        b.write("/x", "b");
        assertThat(merged()).containsEntry("/x/inside", "a").containsValue("b");
    }

    @Test
    void the_mode_of_a_directory_is_combined_with_its_new_entries() throws IOException {
        a.write("/d/one", "1");
        merged();
        Change chmod = edit -> edit.describe(MfsPath.parse("/d"), new Metadata(OptionalInt.of(0700), Optional.empty()));
        a.change(chmod);
        b.write("/d/two", "2");
        merged();
        var serial = new SimulatedReplica(random);
        serial.write("/d/one", "1");
        serial.write("/d/two", "2");
        serial.change(chmod);
        assertThat(a.version().root()).isEqualTo(serial.replica.current().root());
    }

    @Test
    void the_versions_that_a_crash_leaves_pinned_are_merged_at_the_start() {
        a.keepsPins = true;
        a.write("/gone", "1");
        a.write("/kept", "2");
        a.remove("/gone");
        a.keepsPins = false;
        a.restart();
        assertThat(a.files()).isEqualTo(Map.of("/kept", "2"));
        assertThat(a.pinned()).hasSize(1);
    }

    @Test
    void a_directory_is_not_moved_into_itself() {
        a.write("/d/e/f", "1");
        assertThatThrownBy(() -> a.change(edit -> edit.move(MfsPath.parse("/d"), MfsPath.parse("/d/e"))))
                .hasMessageContaining("cannot move /d into itself");
        assertThat(a.files()).containsOnlyKeys("/d/e/f");
    }

    @Test
    @Tag("slow")
    void random_histories_converge_and_lose_only_what_a_user_saw_and_dropped() {
        Seeds.each(30, TreeMergeTest::history);
    }

    private static void history(long seed) {
        var random = new Random(seed);
        List<SimulatedReplica> nodes =
                Stream.generate(() -> new SimulatedReplica(random)).limit(4).toList();
        Set<String> alive = new HashSet<>();
        for (int step = 0; step < 60; step++) {
            SimulatedReplica node = nodes.get(random.nextInt(nodes.size()));
            if (random.nextInt(5) < 2) {
                node.pull(nodes.get(random.nextInt(nodes.size())));
                continue;
            }
            Map<String, String> before = node.files();
            try {
                operate(node, random, "text " + step);
            } catch (UncheckedIOException e) {
                assertThat(e).hasMessageMatching(".*(not a|not exist|already|itself).*");
            }
            Map<String, String> after = node.files();
            after.values().stream().filter(text -> !before.containsValue(text)).forEach(alive::add);
            before.forEach((path, text) -> {
                if (!text.equals(after.get(path)) && !isMoved(text, before, after)) {
                    alive.remove(text);
                }
            });
        }
        for (int round = 0; round < 4; round++) {
            nodes.forEach(node -> nodes.forEach(node::pull));
        }
        alive.remove("/");
        assertThat(nodes.stream().map(SimulatedReplica::version).distinct()).hasSize(1);
        assertThat(nodes.getFirst().files().values()).containsAll(alive);
    }

    private static boolean isMoved(String text, Map<String, String> before, Map<String, String> after) {
        return Collections.frequency(before.values(), text) == Collections.frequency(after.values(), text);
    }

    private static void operate(SimulatedReplica node, Random random, String text) {
        switch (random.nextInt(8)) {
            case 0 -> node.remove(path(random));
            case 1 -> node.change(edit -> edit.move(MfsPath.parse(path(random)), MfsPath.parse(path(random))));
            case 2 ->
                node.change(edit ->
                        edit.copy(edit.cid(MfsPath.parse(path(random))), MfsPath.parse(path(random)), true, true));
            case 3 -> node.restart();
            default -> node.write(path(random), text);
        }
    }

    private static String path(Random random) {
        return random.ints(1 + random.nextInt(3), 0, 3)
                .mapToObj(name -> "/" + name)
                .collect(Collectors.joining());
    }
}
