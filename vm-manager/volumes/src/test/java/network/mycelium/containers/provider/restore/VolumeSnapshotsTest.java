package network.mycelium.containers.provider.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.containers.provider.restore.SnapshotCatalog.Entry;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.KeyValue;
import org.junit.jupiter.api.Test;

class VolumeSnapshotsTest {
    private static final VolumeName DB = new VolumeName("db", "data");
    private static final Cid CID = Cid.parse("bafybeigdyrzt5sfp7udm7hu76uh7y26nf3efuylqabf3oclgtqy55fbzdi");
    private static final Instant NOON = Instant.parse("2026-12-24T12:00:00Z");

    private final Map<String, KeyValue> keys = new TreeMap<>();
    private final Map<Object, Object> pins = new HashMap<>();
    private final Map<PeerId, String> names = new HashMap<>();
    private final Coordination spore = Fakes.of(
            Coordination.class,
            Map.of(
                    "read", _ -> new Coordination.View(List.copyOf(keys.values()), 1, false, Optional.empty()),
                    "delete", given -> keys.remove((String) given.getFirst()) != null,
                    "compareAndSet", given -> add((String) given.getFirst(), (byte[]) given.get(2))));
    private final ContentStore contents = Fakes.of(
            ContentStore.class,
            Map.of(
                    "pin", Fakes.doing(given -> pins.put(given.getFirst(), given.get(1))),
                    "unpin", given -> pins.remove(given.getFirst()) != null,
                    "stat", _ -> new ContentStore.Entry("", CID, ContentStore.Entry.Type.FILE, 10_240)));
    private final NetworkIdentity identity =
            Fakes.of(NetworkIdentity.class, Map.of("member", given -> member((PeerId) given.getFirst())));
    private final VolumeSnapshots oak = node("oak");
    private final VolumeSnapshots birch = node("birch");

    private boolean add(String key, byte[] value) {
        return keys.putIfAbsent(key, new KeyValue(key, value, 1, 1, 0)) == null;
    }

    private Optional<Member> member(PeerId id) {
        return Optional.of(new Member(
                id, names.get(id), Access.STANDARD, List.of(), Map.of(), id, NOON, Instant.MAX, false, List.of()));
    }

    /// Only oak may write to volumes.
    private VolumeSnapshots node(String name) {
        byte[] key = new byte[32];
        key[0] = (byte) names.size();
        var envelopes = new NodeEnvelopes(new NodeKey(key));
        names.put(envelopes.self(), name);
        return new VolumeSnapshots(
                new SnapshotCatalog(() -> spore, envelopes),
                () -> Optional.of(contents),
                identity,
                (_, peer) -> names.get(peer).equals("oak"));
    }

    private static void take(VolumeSnapshots node, String name) throws Exception {
        node.take(DB, name, _ -> new VolumeSnapshots.Saved(CID, NOON, 2L << 30, true));
    }

    @Test
    void every_node_lists_the_snapshots_and_a_name_is_used_once() throws Exception {
        take(oak, "");
        take(oak, "");
        take(oak, "before-update");

        assertThat(birch.catalog().all())
                .allMatch(one -> one.volume().equals(DB) && one.taken().equals(NOON))
                .extracting(Entry::name)
                .containsExactly("20261224-120000", "20261224-120000-2", "before-update");
        assertThat(pins).containsEntry(CID, "snapshot db_data/before-update");
        assertThatThrownBy(() -> take(birch, "before-update")).hasMessageContaining("has a snapshot");
        for (String name : List.of("a/b", "-a", CID.toString())) {
            assertThatThrownBy(() -> take(oak, name)).hasMessageContaining("Invalid snapshot name");
        }
    }

    @Test
    void a_source_has_the_size_and_the_key_of_the_volume_that_the_user_named() throws Exception {
        take(oak, "one");
        for (String snapshot : List.of("one", CID.toString())) {
            assertThat(birch.source(DB, snapshot, false).encryptedFor()).contains(DB);
            assertThat(birch.source(DB, snapshot, false).capacity()).isEqualTo(2L << 30);
        }
        assertThatThrownBy(() -> birch.source(new VolumeName("trial", "data"), CID.toString(), true))
                .hasMessageContaining("--from db_data");
        assertThatThrownBy(() -> birch.source(DB, "two", false)).hasMessageContaining("has no snapshot two");
    }

    @Test
    void a_name_that_a_node_without_rights_signed_or_copied_restores_nothing() throws Exception {
        take(oak, "one");
        take(birch, "two");
        add(
                "containers/snapshots/db_data/three",
                keys.get("containers/snapshots/db_data/one").value());

        assertThatThrownBy(() -> oak.source(DB, "two", false)).hasMessageContaining("signed by birch");
        assertThatThrownBy(() -> oak.source(DB, "three", false)).hasMessageContaining("has no snapshot");
    }

    @Test
    void the_pin_goes_with_the_last_snapshot_of_that_content() throws Exception {
        take(oak, "one");
        take(oak, "two");
        assertThatThrownBy(() -> oak.delete(DB, "one", false)).hasMessageContaining("--yes");
        assertThatThrownBy(() -> birch.delete(DB, "one", true)).hasMessageContaining("pinned by oak");

        oak.delete(DB, "one", true);
        assertThat(pins).containsKey(CID);
        oak.delete(DB, "two", true);
        assertThat(pins).isEmpty();
        assertThat(keys).isEmpty();
    }
}
