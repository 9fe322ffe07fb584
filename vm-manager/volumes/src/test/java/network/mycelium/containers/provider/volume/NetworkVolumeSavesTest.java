package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.containers.provider.volume.network.ElsewhereException;
import network.mycelium.libp2p.multiformats.Cid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Which saves of a network volume are kept, and which one the next node starts from.
@Timeout(300)
class NetworkVolumeSavesTest extends TwoVolumeNodes {
    @Test
    void the_newest_save_that_another_node_has_stays_until_a_newer_one_is_there() throws Exception {
        Contents elm = all.getLast();
        Volumes ash = node("ash", Duration.ofHours(1));
        ash.copies = copiesAt(elm);
        save(ash, "text 0");
        save(ash, "text 1");
        String copied = told()[0];
        elm.pin(Cid.parse(copied));
        for (String text : List.of("text 2", "text 3", "text 4")) {
            save(ash, text);
            // An unreachable copy is no reason to drop it.
            elm.up = !elm.up;
        }
        elm.up = true;
        assertThat(told()).hasSize(3).endsWith(copied);
        assertThat(all.getLast().own).hasSize(3).containsKey("/ipfs/" + copied);

        all.getLast().up = false;
        try (Held held = other.hold(DEPLOYMENT)) {
            assertThat(data(held).resolve("file")).hasContent("text 1");
        }
    }

    @Test
    void saves_without_a_second_copy_are_reported_and_old_ones_go_when_there_is_one() throws Exception {
        Contents elm = all.getLast();
        one.copies = copiesAt(elm);
        try (Held held = one.hold(DEPLOYMENT)) {
            write(held, "text 1");
            String first = "/ipfs/" + told()[0];
            write(held, "text 2");
            assertThat(one.uncopied(Duration.ZERO)).containsExactly("db_data");
            assertThat(one.uncopied(Duration.ofHours(1))).isEmpty();

            await().atMost(Duration.ofMinutes(1)).until(() -> {
                elm.own.putAll(all.getFirst().own);
                return one.uncopied(Duration.ZERO).isEmpty();
            });
            write(held, "text 3");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !all.getFirst().own.containsKey(first));
        }
    }

    private static void save(Volumes node, String text) throws IOException {
        try (Held held = node.hold(DEPLOYMENT)) {
            Files.writeString(data(held).resolve("file"), text);
            Files.deleteIfExists(data(held).resolveSibling("saved"));
        }
    }

    @Test
    void a_node_without_space_for_the_last_save_does_not_start_from_an_older_one() throws Exception {
        Held first = one.hold(DEPLOYMENT);
        write(first, "text 1");
        Files.writeString(data(first).resolve("file"), "text 2");
        first.close();
        all.getLast().pin(Cid.parse(told()[1]));
        all.getLast().full = true;
        other.copies = copiesAt(all.getFirst());
        assertThatThrownBy(() -> other.hold(DEPLOYMENT))
                .isInstanceOf(ElsewhereException.class)
                .hasMessageContainingAll("cannot load the last save", "The quota is used up");
        all.getLast().full = false;
        try (Held second = other.hold(DEPLOYMENT)) {
            assertThat(data(second).resolve("file")).hasContent("text 2");
        }
    }

    @Test
    void a_node_whose_volumes_are_too_small_does_not_start_from_an_older_save() throws Exception {
        Volumes ash = node("ash", Duration.ofHours(1));
        ash.store().limit(64 << 20);
        for (int bytes : List.of(1, 20 << 20)) {
            try (Held held = ash.hold(DEPLOYMENT)) {
                Files.write(
                        data(held).resolve("file" + bytes), "x".repeat(bytes).getBytes(StandardCharsets.UTF_8));
            }
        }
        List<String> saves = List.of(told());
        assertThatThrownBy(() -> other.hold(DEPLOYMENT)).isInstanceOf(ElsewhereException.class);
        assertThat(List.of(told())).hasSize(2).isEqualTo(saves);
    }

    @Test
    void others_wait_for_writes_that_could_not_be_saved_and_are_told_of_the_save_before() throws Exception {
        Volumes ash = node("ash", Duration.ofHours(1));
        try (Held held = ash.hold(DEPLOYMENT)) {
            Files.writeString(data(held).resolve("file"), "saved");
        }
        String save = told()[0];
        all.getLast().full = true;
        // The second time it finds its own mark.
        for (String file : List.of("first", "second")) {
            try (Held held = ash.hold(DEPLOYMENT)) {
                Files.writeString(data(held).resolve(file), "unsaved");
                Files.setLastModifiedTime(data(held).resolveSibling("saved"), FileTime.fromMillis(0));
            }
            assertThatThrownBy(() -> other.hold(DEPLOYMENT))
                    .isInstanceOf(ElsewhereException.class)
                    .hasMessageContainingAll("on the node ash,", "`spore put containers/volumes/db_data " + save + "`");
        }
        all.getLast().full = false;
        ash.hold(DEPLOYMENT).close();
        try (Held held = other.hold(DEPLOYMENT)) {
            assertThat(data(held).toFile().list()).containsExactlyInAnyOrder("file", "first", "second");
        }
    }

    @Test
    void a_volume_that_nobody_writes_to_is_saved_once() throws Exception {
        Held held = one.hold(DEPLOYMENT);
        write(held, "text 1");
        Contents contents = all.getFirst();
        Files.readString(data(held).resolve("file"));
        // It looks several times meanwhile. What was written while the first archive began is in a second one.
        var added = new AtomicInteger();
        await().during(Duration.ofMillis(500))
                .atMost(Duration.ofSeconds(30))
                .until(() -> added.getAndSet(contents.added) == contents.added);
        assertThat(added).hasValueLessThanOrEqualTo(2);
        held.close();
        assertThat(contents.added).isEqualTo(added.get());
    }
}
