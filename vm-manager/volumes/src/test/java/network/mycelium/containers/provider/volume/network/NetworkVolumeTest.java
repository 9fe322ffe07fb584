package network.mycelium.containers.provider.volume.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.volume.Held;
import network.mycelium.containers.provider.volume.TwoVolumeNodes;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.ContentCopies.Whereabouts;
import network.mycelium.libp2p.multiformats.Cid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A volume goes from one node to another, with real file systems.
@Timeout(300)
class NetworkVolumeTest extends TwoVolumeNodes {
    @Test
    void the_next_node_begins_with_what_the_last_one_left() throws Exception {
        Held first = one.hold(DEPLOYMENT);
        Files.writeString(data(first).resolve("file"), "1");
        // The next one waits until all is there.
        CompletableFuture<Held> waiting = CompletableFuture.supplyAsync(() -> {
            try {
                return other.hold(DEPLOYMENT);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        Files.writeString(data(first).resolve("later"), "2");
        assertThat(waiting).isNotDone();
        first.close();
        Held second = waiting.get();
        assertThat(data(second).resolve("file")).hasContent("1");
        assertThat(data(second).resolve("later")).hasContent("2");
        Files.delete(data(second).resolve("file"));
        second.close();

        Held again = one.hold(DEPLOYMENT);
        assertThat(data(again).resolve("file")).doesNotExist();
        assertThat(data(again).resolve("later")).hasContent("2");
        again.close();
        assertThat(all).allMatch(node -> node.own.size() <= 3);
    }

    @Test
    void the_next_node_goes_on_with_what_a_dead_one_saved() throws Exception {
        Held first = one.hold(DEPLOYMENT);
        write(first, "text 1");
        write(first, "text 2");
        facts.endSessions();
        Held second = other.hold(DEPLOYMENT);
        assertThat(data(second).resolve("file")).hasContent("text 2");
        write(second, "text 3");

        // It was only cut off, and ends its container now.
        Files.writeString(data(first).resolve("file"), "late");
        first.close();
        second.close();
        Held again = one.hold(DEPLOYMENT);
        assertThat(data(again).resolve("file")).hasContent("text 3");
        again.close();

        assertThat(setAside()).hasContent("late");
    }

    /// What the first node had, and nobody else, is not deleted.
    private Path setAside() throws IOException {
        String aside = one.store().names().stream()
                .filter(name -> !name.equals("db_data"))
                .findFirst()
                .orElseThrow();
        try (Held found = one.hold(
                Document.parse("""
                {"name": "db", "image": "redis",
                 "volumes": [{"source": "%s", "target": "/old"}]}""".formatted(aside.substring("db_".length()))).deployment())) {
            return Files.copy(data(found).resolve("file"), temp.resolve("aside"));
        }
    }

    @Test
    void what_nobody_has_after_a_death_is_passed_over() throws Exception {
        Held first = one.hold(DEPLOYMENT);
        write(first, "text 1");
        write(first, "text 2");
        facts.endSessions();
        all.getFirst().own.remove("/ipfs/" + told()[0]);
        Held second = other.hold(DEPLOYMENT);
        assertThat(data(second).resolve("file")).hasContent("text 1");
        second.close();
        first.close();
    }

    /// The last archive is on a node that stopped a moment later.
    @Test
    void the_archive_before_the_last_one_stays_until_somebody_else_has_that() throws Exception {
        Held first = one.hold(DEPLOYMENT);
        write(first, "text 1");
        all.getLast().pin(Cid.parse(told()[0]));
        Files.writeString(data(first).resolve("file"), "text 2");
        first.close();
        all.getFirst().up = false;
        Held second = other.hold(DEPLOYMENT);
        assertThat(data(second).resolve("file")).hasContent("text 1");
        write(second, "text 3");
        second.close();

        all.getFirst().up = true;
        Held third = one.hold(DEPLOYMENT);
        assertThat(data(third).resolve("file")).hasContent("text 3");
        third.close();
        assertThat(setAside()).hasContent("text 2");
    }

    @Test
    void a_node_that_ends_waits_until_others_have_the_last_archive() throws Exception {
        List<Cid> awaited = new ArrayList<>();
        one.copies = new ContentCopies() {
            @Override
            public void await(Cid root, Duration patience) {
                awaited.add(root);
            }

            @Override
            public Whereabouts find(Cid root) {
                return new Whereabouts(0, List.of());
            }
        };
        Held held = one.hold(DEPLOYMENT);
        one.awaitCopies(Duration.ofSeconds(5));
        assertThat(awaited).as("it is not saved yet").isEmpty();
        held.close();
        one.awaitCopies(Duration.ofSeconds(5));
        assertThat(awaited).containsExactly(Cid.parse(told()[0]));
    }

    @Test
    void an_old_copy_stays_while_nobody_has_the_new_one() throws Exception {
        Held first = one.hold(DEPLOYMENT);
        write(first, "text 1");
        first.close();
        Held second = other.hold(DEPLOYMENT);
        second.close();
        String old = told()[0];
        // The node that copies the newer saves dies too.
        one.copies = copiesAt(all.getFirst());
        Held third = one.hold(DEPLOYMENT);
        write(third, "text 2");
        write(third, "text 3");
        third.close();
        all.getFirst().up = false;
        assertThatThrownBy(() -> other.hold(DEPLOYMENT)).hasMessageContaining("Nobody has");
        assertThat(all.getLast().own).containsKey("/ipfs/" + old);
        assertThat(other.store().names()).containsExactly("db_data");
    }

    @Test
    void what_was_never_saved_is_not_replaced_by_an_empty_volume() throws Exception {
        Volumes ash = node("ash", Duration.ofHours(1));
        Held first = ash.hold(DEPLOYMENT);
        Files.writeString(data(first).resolve("file"), "1");
        facts.endSessions();
        assertThatThrownBy(() -> other.hold(DEPLOYMENT))
                .isInstanceOf(ElsewhereException.class)
                .hasMessageContaining("is on the node ash")
                .hasMessageContaining("`spore delete containers/volumes/db_data`");
        Held again = ash.hold(DEPLOYMENT);
        assertThat(data(again).resolve("file")).hasContent("1");
        again.close();
        first.close();
    }

    @Test
    void a_container_that_runs_on_does_not_keep_a_volume_that_another_node_has_written_since() throws Exception {
        Held first = one.hold(DEPLOYMENT);
        write(first, "text 1");
        facts.endSessions();
        one.adopt(DEPLOYMENT).close();
        Held second = other.hold(DEPLOYMENT);
        write(second, "text 2");
        second.close();
        assertThatThrownBy(() -> one.adopt(DEPLOYMENT)).hasMessageContaining("another node has taken over");
        assertThat(data(first).resolve("file")).hasContent("text 1");
        first.close();
    }

    @Test
    void a_volume_is_given_back_though_it_cannot_be_saved() throws Exception {
        Held held = one.hold(DEPLOYMENT);
        Files.writeString(data(held).resolve("file"), "1");
        all.getFirst().up = false;
        held.close();
        assertThat(data(held)).doesNotExist();
        all.getFirst().up = true;
        one.hold(DEPLOYMENT).close();
    }

    @Test
    void content_by_its_cid_is_there_while_a_container_reads_it() throws Exception {
        Contents contents = all.getFirst();
        Cid cid = contents.add(new ByteArrayInputStream("hello".getBytes(StandardCharsets.UTF_8)));
        Deployment deployment = Document.parse("""
                {"name": "web", "image": "nginx",
                 "volumes": [{"kind": "network", "source": "%s", "target": "/x", "readOnly": true}]}""".formatted(cid)).deployment();
        Held held = one.hold(deployment);
        Held twice = one.hold(deployment);
        held.close();
        assertThat(data(twice)).hasContent("hello");
        twice.close();
        assertThat(data(twice)).doesNotExist();
        contents.unpin(cid);
        assertThatThrownBy(() -> one.hold(deployment)).hasMessageContaining("Nobody has");
    }
}
