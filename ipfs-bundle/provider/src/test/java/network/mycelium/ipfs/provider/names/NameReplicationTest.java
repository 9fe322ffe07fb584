package network.mycelium.ipfs.provider.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import network.mycelium.ipfs.content.Item;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.provider.names.FileService.Wait;
import network.mycelium.ipfs.provider.names.Membership.Member;
import network.mycelium.ipfs.provider.names.NameService.Publication;
import network.mycelium.ipfs.replication.ipns.IpnsKey;
import network.mycelium.ipfs.replication.ipns.IpnsRecord;
import network.mycelium.ipfs.replication.ipns.LoggedMap;
import network.mycelium.ipfs.replication.members.ClusterView;
import network.mycelium.ipfs.replication.members.Neighbour;
import network.mycelium.ipfs.replication.mfs.MfsPath;
import network.mycelium.ipfs.replication.sync.NameSync;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.Log;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The protocol between real stores and exchanges. The test decides who is alive.
@Tag("slow")
class NameReplicationTest {
    private static final Wait FLUSH = new Wait(true, Duration.ofSeconds(60));
    private static final int SMALL_QUOTA = 4 << 20;

    @TempDir
    Path directory;

    private final MemoryNetwork network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final Map<PeerId, Access> members = new ConcurrentHashMap<>();
    private final Map<PeerId, Integer> sides = new ConcurrentHashMap<>();
    private final Map<NamesNode, NameSync> running = new LinkedHashMap<>();

    private NamesNode join(String name) throws IOException {
        return join(name, 1 << 30);
    }

    private NamesNode join(String name, long quota) throws IOException {
        var node = new NamesNode(network, directory.resolve(name), quota);
        PeerId id = node.node.host.id();
        for (NamesNode other : running.keySet()) {
            node.node.host.connect(other.node.host.id(), other.node.host.addresses());
        }
        members.put(id, Access.STANDARD);
        sides.put(id, 0);
        ClusterView view = Fakes.of(
                ClusterView.class,
                Map.of(
                        "living", _ -> living(id),
                        "rights", a -> new ClusterView.Rights(members.get((PeerId) a.getFirst()), true),
                        "currentKey", a -> a.getFirst(),
                        "listen", _ -> (AutoCloseable) () -> {}));
        var sync = new NameSync(
                node.node.host,
                view,
                node.names.names().records(),
                node.names.files().replica(),
                new LoggedMap(node.stores.stores().log("partners", Log.Options.DEFAULT)));
        node.names.membership().set(Optional.of(new Member(sync, _ -> {})));
        running.put(node, sync);
        return node;
    }

    private Map<PeerId, Neighbour> living(PeerId self) {
        return sides.keySet().stream()
                .filter(peer -> sides.get(peer).equals(sides.get(self)))
                .collect(Collectors.toMap(peer -> peer, peer -> new Neighbour(peer, 1, "", peer, 0)));
    }

    @AfterEach
    void stop() throws Exception {
        for (Map.Entry<NamesNode, NameSync> one : running.entrySet()) {
            one.getValue().stop();
            one.getKey().stop();
        }
        network.close();
    }

    private static IpnsRecord publish(NamesNode node, String path) throws IOException {
        return node.names
                .names()
                .publish(
                        new Publication(
                                "site",
                                path,
                                Duration.ofDays(1),
                                Duration.ZERO,
                                OptionalLong.empty(),
                                true,
                                true,
                                false),
                        FLUSH.timeout());
    }

    @Test
    void a_write_is_acknowledged_only_with_a_second_copy_and_a_partition_loses_nothing() throws Exception {
        NamesNode ann = join("ann");
        ann.write("/alone", "the only member", FLUSH);
        NamesNode bob = join("bob");
        ann.write("/shared", "first", FLUSH);
        bob.node.ipfs.store().collect();
        assertThat(bob.read("/alone")).isEqualTo("the only member");

        sides.put(bob.node.host.id(), 1);
        var time = new AtomicLong();
        var status = new NamesStatus(bob.names, time::get);
        assertThatThrownBy(() -> bob.write("/shared", "of bob", FLUSH)).hasMessageContaining("only on this node");
        ann.write("/shared", "of ann", new Wait(false, FLUSH.timeout()));
        assertThat(status.look().problems()).isEmpty();
        time.set(TimeUnit.MINUTES.toNanos(2));
        assertThat(status.look().problems().toString()).contains("no other reachable member stores");

        sides.put(bob.node.host.id(), 0);
        bob.names.files().flush(MfsPath.ROOT, FLUSH.timeout());
        assertThat(status.look().problems()).isEmpty();
        List<String> texts = new ArrayList<>();
        for (Item item : ann.names.files().<List<Item>>read("/", Duration.ZERO, Reading::list)) {
            texts.add(ann.read("/" + item.name()));
        }
        assertThat(texts).containsExactlyInAnyOrder("the only member", "of ann", "of bob");
    }

    @Test
    void the_first_read_of_a_new_member_finds_the_files_of_the_others() throws Exception {
        join("ann").write("/early", "written before", FLUSH);
        assertThat(join("bob").read("/early")).isEqualTo("written before");
    }

    @Test
    void a_full_member_keeps_its_version_confirms_nothing_and_says_why() throws Exception {
        NamesNode ann = join("ann");
        NamesNode full = join("full", SMALL_QUOTA);
        ann.write("/small", "fits", FLUSH);
        byte[] large = new byte[SMALL_QUOTA + (1 << 20)];
        new Random(1).nextBytes(large);
        Cid cid = ann.node.ipfs.add(new ByteArrayInputStream(large));
        var brief = new Wait(true, Duration.ofSeconds(2));
        assertThatThrownBy(() -> ann.names.files().link(cid, MfsPath.parse("/large"), false, false, brief))
                .hasMessageContaining("only on this node");
        var status = new NamesStatus(full.names);
        await().atMost(Duration.ofSeconds(90))
                .untilAsserted(
                        () -> assertThat(status.look().problems().toString()).contains("No space"));
        assertThat(full.read("/small")).isEqualTo("fits");

        ann.names.files().change(FLUSH, edit -> edit.remove(MfsPath.parse("/large"), false, false));
        assertThat(status.look().problems()).isEmpty();
    }

    @Test
    void concurrent_writers_and_a_late_member_end_with_the_same_tree_and_names() throws Exception {
        List<NamesNode> writers = List.of(join("ann"), join("bob"));
        List<Callable<String>> writes = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            NamesNode node = writers.get(i % 2);
            String path = "/d/" + i;
            writes.add(() -> {
                node.write(path, path, FLUSH);
                return path;
            });
        }
        writers.getFirst().names.names().keys().generate("site", "ed25519", OptionalLong.empty());
        IpnsRecord record = publish(writers.getFirst(), "bafkqaaa");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<String> write : threads.invokeAll(writes)) {
                for (NamesNode node : writers) {
                    assertThat(node.read(write.get())).isEqualTo(write.get());
                }
            }
        }
        NamesNode late = join("late");
        running.values().forEach(NameSync::start);
        await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
            assertThat(late.names.root()).isEqualTo(writers.getFirst().names.root());
            assertThat(late.names.names().records().all()).containsValue(record);
        });
    }

    @Test
    void a_key_continues_its_sequence_on_another_node_and_a_limited_member_changes_nothing() throws Exception {
        NamesNode ann = join("ann");
        IpnsKey key = ann.names.names().keys().generate("site", "ed25519", OptionalLong.empty());
        publish(ann, "bafkqaaa");
        publish(ann, "bafkqaaa");
        NamesNode restored = join("restored");
        restored.names.names().keys().add("site", key);
        assertThat(publish(restored, "bafkqaalb").sequence()).isEqualTo(2);
        assertThat(ann.read("/ipns/" + key.name())).isEqualTo("a");

        members.put(restored.node.host.id(), Access.LIMITED);
        assertThatThrownBy(() -> restored.write("/x", "x", FLUSH)).hasMessageContaining("standard access");
    }
}
