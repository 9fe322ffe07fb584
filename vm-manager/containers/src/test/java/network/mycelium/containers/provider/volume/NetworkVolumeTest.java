package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.ContentCopies.Whereabouts;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A volume goes from one node to another, with real file systems.
@Timeout(300)
class NetworkVolumeTest {
    private static final Deployment DEPLOYMENT = Document.parse("""
            {"name": "db", "image": "redis",
             "volumes": [{"kind": "network", "source": "data", "target": "/data", "encrypted": false}]}""").deployment();

    private static final PeerId HOLDER = PeerId.parse("12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA");

    @TempDir
    Path temp;

    private final Facts facts = new Facts();
    private final List<Contents> all = new CopyOnWriteArrayList<>();
    private Volumes one;
    private Volumes other;

    /// Of one node, which finds what others have that are up.
    private final class Contents implements ContentStore {
        private final Map<String, byte[]> own = new ConcurrentHashMap<>();
        private volatile int added;
        private volatile boolean up = true;
        private volatile boolean full;

        @Override
        public synchronized Cid add(InputStream content) throws IOException {
            if (!up) {
                throw new IllegalStateException("The node ends");
            }
            if (full) {
                throw new IOException("The quota is used up");
            }
            added++;
            byte[] bytes = content.readAllBytes();
            Cid cid = Cid.of(Multicodec.RAW, Multihash.digest(Multicodec.SHA2_256, bytes));
            own.put("/ipfs/" + cid, bytes);
            return cid;
        }

        @Override
        public InputStream open(String path) throws IOException {
            return new ByteArrayInputStream(all.stream()
                    .filter(node -> node.up && node.own.containsKey(path))
                    .findFirst()
                    .orElseThrow(() -> new IOException("Nobody has " + path))
                    .own
                    .get(path));
        }

        @Override
        public void writeTo(String path, Path target) throws IOException {
            try (InputStream in = open(path)) {
                Files.copy(in, target);
            }
        }

        @Override
        public void pin(Cid root) throws IOException {
            String path = "/ipfs/" + root;
            if (full && !own.containsKey(path)) {
                throw new IOException("The quota is used up");
            }
            try (InputStream in = open(path)) {
                own.put(path, in.readAllBytes());
            }
        }

        @Override
        public boolean unpin(Cid root) {
            return own.remove("/ipfs/" + root) != null;
        }
    }

    @BeforeEach
    void nodes() {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
        assumeTrue(Files.exists(Path.of("/dev/loop-control")), "this machine has no loop devices");
        one = node("oak", Duration.ofMillis(100));
        other = node("elm", Duration.ofMillis(100));
    }

    private Volumes node(String name, Duration interval) {
        var volumes = new Volumes(
                temp.resolve(name), 16 << 20, interval, new Sealed(), () -> "id-%s %s".formatted(name, name));
        var contents = new Contents();
        all.add(contents);
        volumes.contents = contents;
        volumes.coordination = facts;
        return volumes;
    }

    private static Path data(Held held) {
        return held.mounts().getFirst().source();
    }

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

    /// What all nodes are told of the volume.
    private String[] told() {
        return facts.text("containers/volumes/db_data").split(" ");
    }

    /// Until all nodes are told of an archive that has it: after one that took long a volume rests ten times as long.
    private void write(Held held, String text) throws IOException {
        Files.writeString(data(held).resolve("file"), text);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> all.stream()
                        .map(node -> node.own.get("/ipfs/" + told()[0]))
                        .anyMatch(archive ->
                                archive != null && new String(archive, StandardCharsets.ISO_8859_1).contains(text)));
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
        assertThatThrownBy(() -> one.adopt(DEPLOYMENT)).hasMessageContaining("another node has gone on with");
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

    private static ContentCopies copiesAt(Contents node) {
        return Fakes.of(
                ContentCopies.class,
                Map.of(
                        "find",
                        given -> new Whereabouts(
                                1,
                                node.up && node.own.containsKey("/ipfs/" + given.getFirst())
                                        ? List.of(HOLDER)
                                        : List.of())));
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
