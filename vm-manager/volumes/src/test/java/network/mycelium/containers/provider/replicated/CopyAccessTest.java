package network.mycelium.containers.provider.replicated;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.mirror.Copy;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.replicated.VolumeCluster.Node;
import network.mycelium.containers.provider.replicated.copy.ChecksumFile;
import network.mycelium.containers.provider.replicated.copy.CopyFile;
import network.mycelium.containers.provider.replicated.copy.MirrorCodec;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Who may write to a node's copy, and when the node drops it.
class CopyAccessTest {
    private static final String VOLUME = VolumeCluster.VOLUME;
    private static final long BYTES = 2 << 20;

    @TempDir
    Path temp;

    private VolumeCluster cluster;
    private Node oak;
    private Node birch;
    private Node cedar;

    @BeforeEach
    void oak_is_the_writer_and_birch_a_member() throws Exception {
        cluster = new VolumeCluster(temp, "\"sizeGiB\": 1", "oak", "birch", "cedar");
        oak = cluster.nodes.get(0);
        birch = cluster.nodes.get(1);
        cedar = cluster.nodes.get(2);
        oak.copies.replace(VOLUME, VolumeRecord.NONE, record(BYTES));
    }

    private VolumeRecord record(long bytes) {
        String writer = oak.id.toString();
        return new VolumeRecord(5, bytes, writer, List.of(writer, birch.id.toString()), List.of(writer), 0);
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private static Request.Open open(String volume, long version, long bytes) {
        return new Request.Open(volume, version, "", 1, bytes, Request.Completeness.UNCHANGED);
    }

    /// The reply to the last request. The others must each have one.
    private static Reply ask(Node from, Node to, byte[]... messages) throws IOException {
        try (Stream stream = from.host.open(to.id, MirrorCodec.PROTOCOL)) {
            Reply reply = null;
            for (byte[] message : messages) {
                Delimited.write(stream, message);
                do {
                    reply = MirrorCodec.reply(Delimited.read(stream.input(), MirrorCodec.MAX_REPLY));
                } while (reply instanceof Reply.Busy);
            }
            return reply;
        }
    }

    private static Reply ask(Node from, Node to, Request request) throws IOException {
        return ask(from, to, MirrorCodec.encode(request));
    }

    @Test
    void only_the_recorded_writer_of_a_deployed_volume_gets_a_copy() throws IOException {
        assertThat(ask(cedar, birch, open(VOLUME, 5, BYTES))).isInstanceOf(Reply.Failed.class);
        assertThat(ask(oak, cedar, open(VOLUME, 5, BYTES))).isInstanceOf(Reply.Failed.class);
        oak.copies.replace("other_data", VolumeRecord.NONE, record(BYTES));
        for (Request bad : List.of(
                open(VOLUME, 6, BYTES),
                open(VOLUME, 5, 2 * BYTES),
                open("../db_data", 5, BYTES),
                open("other_data", 5, BYTES),
                new Request.Flush(true))) {
            assertThat(ask(oak, birch, bad)).isInstanceOf(Reply.Failed.class);
        }
        assertThat(ask(oak, birch, new byte[] {8, 99})).isInstanceOf(Reply.Failed.class);
        oak.access = Access.LIMITED;
        assertThatThrownBy(() -> ask(oak, birch, open(VOLUME, 5, BYTES))).isInstanceOf(IOException.class);
        assertThat(birch.copies.store.names()).isEmpty();
        assertThat(cedar.copies.store.names()).isEmpty();

        oak.access = Access.STANDARD;
        assertThat(ask(oak, birch, open(VOLUME, 5, BYTES))).isEqualTo(new Reply.Done());
        assertThat(ask(oak, birch, open(VOLUME, 4, BYTES))).isEqualTo(new Reply.Rejected());
        assertThat(ask(
                        oak,
                        birch,
                        MirrorCodec.encode(new Request.Open(VOLUME, 5, "", 2, BYTES, Request.Completeness.UNCHANGED)),
                        MirrorCodec.encode(
                                new Request.Open(VOLUME, 5, "", 3, 1L << 40, Request.Completeness.UNCHANGED))))
                .isInstanceOf(Reply.Failed.class);
        assertThat(Files.size(birch.copies.store.image(VOLUME))).isEqualTo(BYTES);
    }

    private CopyStore.Lease complete() throws IOException {
        return complete(birch);
    }

    private CopyStore.Lease complete(Node node) throws IOException {
        CopyStore.Lease lease = node.copies.store.receive(open(VOLUME, 5, BYTES), record(BYTES), node.id.toString());
        String writer = oak.id.toString();
        Copy.Session session = lease.copy.session();
        session.apply(new Request.Open(VOLUME, 5, writer, 1, BYTES, Request.Completeness.UNCHANGED));
        session.apply(new Request.Write(0, new byte[] {1}, 7));
        session.apply(new Request.Open(VOLUME, 5, writer, 2, BYTES, Request.Completeness.COMPLETE));
        return lease;
    }

    @Test
    void a_copy_is_deleted_only_when_it_is_closed_no_member_and_another_one_responds() throws IOException {
        String writer = oak.id.toString();
        var without = new VolumeRecord(6, BYTES, writer, List.of(writer), List.of(writer), 0);
        try (var _ = complete()) {
            birch.copies.follow(Map.of(VOLUME, without));
        }
        birch.copies.follow(Map.of(VOLUME, new VolumeRecord(4, BYTES, writer, List.of(writer), List.of(writer), 0)));
        birch.copies.follow(Map.of(VOLUME, VolumeRecord.NONE));
        oak.isUp = false;
        birch.copies.follow(Map.of(VOLUME, without));
        assertThat(birch.copies.has(VOLUME)).isTrue();

        oak.isUp = true;
        birch.copies.follow(Map.of(VOLUME, without));
        assertThat(birch.copies.has(VOLUME)).isTrue();

        complete(oak).close();
        birch.copies.follow(Map.of(VOLUME, without));
        assertThat(birch.copies.store.image(VOLUME).getParent()).doesNotExist();
    }

    @Test
    void only_a_member_of_the_volume_gets_its_checksums_and_content() throws IOException {
        complete().close();
        byte[] content = new byte[CopyFile.EXTENT];
        content[0] = 1;
        int checksum = ChecksumFile.of(content);
        assertThat(oak.copies.queries.ask(birch.id.toString(), new Request.Fetch(VOLUME, 0, checksum)))
                .containsInstanceOf(Reply.Content.class);
        assertThat(ask(oak, birch, new Request.Fetch(VOLUME, 1, checksum))).isEqualTo(new Reply.Differs());
        for (Request query : List.of(new Request.Fetch(VOLUME, 0, checksum), new Request.ListChecksums(VOLUME, 0, 1))) {
            assertThat(ask(cedar, birch, query)).isInstanceOf(Reply.Failed.class);
        }
        for (Request bad : List.of(
                new Request.Describe("../db_data"),
                new Request.Fetch(VOLUME, 2, checksum),
                new Request.ListChecksums(VOLUME, 1, 2),
                new Request.ListChecksums("other_data", 0, 1))) {
            assertThat(ask(oak, birch, bad)).isInstanceOf(Reply.Failed.class);
        }
    }

    @Test
    void a_node_that_changed_its_key_keeps_its_place_in_a_record() throws IOException {
        PeerId former = PeerId.ofPublicKey(new byte[] {8, 1, 18, 1, 9});
        String old = former.toString();
        oak.copies.replace(VOLUME, record(BYTES), new VolumeRecord(6, BYTES, old, List.of(old), List.of(old), 0));
        birch.formerKeys = List.of(former);
        assertThat(oak.copies.record(VOLUME).inSync()).containsExactly(birch.id.toString());
    }

    @Test
    void stamps_are_on_disk_only_while_the_copy_is_closed_and_one_store_has_it_at_a_time() throws IOException {
        Path stamps = birch.copies.store.image(VOLUME).resolveSibling("stamps");
        long[] before;
        try (CopyStore.Lease lease = complete()) {
            var second = new CopyStore(stamps.getParent().getParent(), birch.local);
            assertThatThrownBy(() -> second.open(VOLUME, CopyStore.Purpose.READ))
                    .hasMessageContaining("still in use");
            before = lease.copy.close();
        }
        try (CopyStore.Lease lease = birch.copies.store.open(VOLUME, CopyStore.Purpose.READ)) {
            assertThat(stamps).doesNotExist();
            assertThat(lease.copy.close()).isEqualTo(before);
        }
        Files.delete(stamps);
        try (CopyStore.Lease lease = birch.copies.store.open(VOLUME, CopyStore.Purpose.READ)) {
            assertThat(lease.copy.close())
                    .doesNotContain(before[0])
                    .doesNotHaveDuplicates()
                    .endsWith(0);
        }
    }

    @Test
    void a_damaged_state_file_makes_the_copy_unusable_and_is_reported() throws IOException {
        complete().close();
        Files.writeString(birch.copies.store.image(VOLUME).resolveSibling("state"), "5 2 compl");
        assertThat(ask(oak, birch, open(VOLUME, 5, BYTES))).isInstanceOf(Reply.Failed.class);
        assertThat(birch.copies.copies()).isEmpty();
        assertThat(birch.problems().getFirst()).contains("is damaged");
    }

    /// Stores a record with the signature of a node.
    private void sign(Node signer, VolumeRecord record) throws IOException {
        cluster.loseRecords();
        signer.copies.records.replace(VOLUME, VolumeRecord.NONE, record);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_member_outside_the_placement_neither_writes_nor_deletes_nor_gets_a_copy(boolean isDeployed)
            throws IOException {
        complete().close();
        cedar.labels = Map.of();
        cluster.isDeployed = isDeployed;
        String outsider = cedar.id.toString();
        String writer = oak.id.toString();
        List<String> both = List.of(outsider, birch.id.toString());
        for (VolumeRecord forged : List.of(
                new VolumeRecord(9, BYTES, outsider, both, both, 0),
                new VolumeRecord(9, BYTES, writer, List.of(writer), List.of(writer), 0),
                new VolumeRecord(9, BYTES, writer, both, both, 0),
                record(BYTES).force(outsider, BYTES, 9))) {
            sign(cedar, forged);
            assertThat(birch.copies.record(VOLUME)).isEqualTo(VolumeRecords.UNTRUSTED);
            assertThat(ask(cedar, birch, open(VOLUME, 9, BYTES))).isInstanceOf(Reply.Failed.class);
            assertThatThrownBy(() -> claim(birch)).hasMessageContaining("that the placement does not select");
        }
        assertThat(birch.copies.store.find(VOLUME).orElseThrow().state().version())
                .isEqualTo(5);
        assertThat(birch.local.names()).isEmpty();
    }

    @Test
    void a_volume_that_no_member_has_names_the_command_that_starts_it_empty() throws IOException {
        List<String> lost = List.of("lost");
        cedar.labels = Map.of();
        sign(cedar, new VolumeRecord(9, BYTES, "lost", lost, lost, 0));
        assertThatThrownBy(() -> claim(birch))
                .hasMessageContaining("`volume remove %s` starts it empty", VOLUME)
                .hasMessageNotContaining("volume force");
    }

    private static VolumeRecord claim(Node node) throws Exception {
        var volume = new Volume(
                Volume.Kind.REPLICATED, "data", "/data", false, false, false, Optional.of(Mirroring.DEFAULT));
        return new VolumeTakeover(node.copies, List::of, node.volumes.comparison)
                .claim(VolumeName.parse(VOLUME).orElseThrow(), volume, FirstContent.EXT4, () -> true)
                .record();
    }

    @Test
    void only_an_operator_removes_a_volume_or_chooses_a_copy() throws IOException {
        complete().close();
        VolumeRecord removal = record(BYTES).remove(9);
        for (VolumeRecord order : List.of(removal, record(BYTES).force(oak.id.toString(), BYTES, 9))) {
            sign(oak, order);
            assertThat(birch.copies.record(VOLUME).version()).isZero();
            assertThat(birch.copies.has(VOLUME)).isTrue();
            assertThatThrownBy(() -> claim(birch)).hasMessageContaining("volume force");
        }
        cedar.access = Access.FULL;
        cedar.labels = Map.of();
        cedar.copies.replace(VOLUME, VolumeRecords.UNTRUSTED, removal);
        assertThat(birch.copies.record(VOLUME)).isEqualTo(removal);
        assertThat(birch.copies.has(VOLUME)).isFalse();
    }

    @Test
    void an_unsigned_or_changed_record_and_that_of_another_volume_are_invalid() throws IOException {
        complete().close();
        oak.access = Access.FULL;
        VolumeRecord removal = record(BYTES).remove(9);
        oak.copies.replace("other_data", VolumeRecord.NONE, removal);
        byte[] changed = new String(cluster.stored(VOLUME), ISO_8859_1)
                .replace(":5,", ":9,")
                .getBytes(ISO_8859_1);
        for (byte[] value : List.of(removal.text().getBytes(ISO_8859_1), changed, cluster.stored("other_data"))) {
            cluster.overwrite(VOLUME, value);
            assertThatThrownBy(() -> birch.copies.record(VOLUME)).hasMessageContaining("db_data is invalid");
        }
        assertThat(birch.copies.has(VOLUME)).isTrue();
    }

    @Test
    void a_copy_trusts_its_last_writer_after_the_placement_has_changed() throws IOException {
        complete().close();
        oak.labels = Map.of();
        assertThat(birch.copies.record(VOLUME)).isEqualTo(record(BYTES));
        assertThat(cedar.copies.record(VOLUME)).isEqualTo(VolumeRecords.UNTRUSTED);
    }
}
