package network.mycelium.containers.provider.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.FlushHistory;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.replicated.VolumeCluster.Node;
import network.mycelium.containers.provider.replicated.copy.ChecksumFile;
import network.mycelium.containers.provider.replicated.copy.CopyFile;
import network.mycelium.containers.secrets.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node's files go back to a snapshot that was made while it wrote.
class RestoredCopyTest {
    private static final String VOLUME = VolumeCluster.VOLUME;

    @TempDir
    Path temp;

    private VolumeCluster cluster;
    private Node oak;
    private Node birch;
    private Node cedar;

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private void start(String fields) throws Exception {
        cluster = new VolumeCluster(temp, fields, "oak", "birch", "cedar");
        oak = cluster.nodes.get(0);
        birch = cluster.nodes.get(1);
        cedar = cluster.nodes.get(2);
    }

    private void copy(Path from, Path to) throws IOException {
        Tool.run(List.of("rm", "-rf", to.toString()));
        Tool.run(List.of("cp", "-a", from.toString(), to.toString()));
    }

    /// Leaves 1 in the restored copy, and 30 in the others.
    @BeforeEach
    void oak_writes_and_is_restored() throws Exception {
        start("\"sizeGiB\": 1");
        Path files = oak.copies.store.image(VOLUME).getParent();
        try (var _ = oak.attachDevice()) {
            oak.commit(0, 1);
            copy(files, temp.resolve("snapshot"));
            for (int value = 2; value <= 30; value++) {
                oak.commit(0, value);
            }
        }
        cluster.awaitClosed();
        oak.stop();
        copy(temp.resolve("snapshot"), files);
        cluster.grace = Duration.ofDays(1);
        oak.start();
    }

    @Test
    void the_node_leaves_the_volume_to_a_newer_copy_and_is_rebuilt() throws Exception {
        assertThatThrownBy(oak::tryAttachDevice).hasMessageContaining("has changed");
        assertThatThrownBy(oak::tryAttachDevice).hasMessageStartingWith("waits for birch or cedar");
        try (var _ = birch.attachDevice()) {
            VolumeCluster.await().until(() -> birch.device().status().current() == 3);
        }
        assertThat(oak.stored(0)).isEqualTo(30);
        assertThat(oak.local.names()).isEmpty();
    }

    @Test
    void its_copy_is_not_exported_and_is_rebuilt_while_nothing_mounts_it() throws Exception {
        cluster.replicas = 0;
        oak.reconcile();
        assertThatThrownBy(() -> oak.copies.snapshot(VOLUME, "db_copy"))
                .hasMessageContaining("is stale")
                .hasMessageContaining("birch");
        cluster.reconcileUntil(
                () -> oak.stored(0) == 30 && cluster.record().inSync().size() == 3);
    }

    @Test
    void a_copy_that_the_record_names_as_in_sync_is_not_exported_if_another_is_newer() throws Exception {
        oak.copies.refresh(new VolumeRecords.Listing(Map.of(VOLUME, cluster.record()), Map.of(), null));
        assertThatThrownBy(() -> oak.copies.snapshot(VOLUME, "db_copy")).hasMessageContaining("is stale");
    }

    @Test
    void the_node_waits_for_the_others_and_names_them() {
        birch.connect(false);
        cedar.connect(false);
        assertThatThrownBy(oak::tryAttachDevice).hasMessageContaining("for birch, cedar, to compare the copies");
    }

    @Test
    void copies_that_return_too_late_are_retained_and_reported() throws Exception {
        birch.connect(false);
        cedar.connect(false);
        cluster.grace = Duration.ZERO;
        oak.start();
        String writer = oak.id.toString();
        try (var _ = oak.attachDevice()) {
            oak.commit(0, 99);
            birch.connect(true);
            VolumeCluster.await().until(() -> oak.device().status().current() == 2);
        }
        assertThat(birch.stored(0)).isEqualTo(99);

        // Another node has taken cedar's place meanwhile.
        cedar.connect(true);
        cedar.copies.follow(
                Map.of(VOLUME, new VolumeRecord(99, 1L << 30, writer, List.of(writer), List.of(writer), 0)));
        assertThat(cedar.copies.has(VOLUME)).isFalse();

        for (Node node : List.of(birch, cedar)) {
            String retained = node.local.names().getFirst();
            try (InputStream image = Files.newInputStream(node.home.resolve("volumes/" + retained + "/image"))) {
                assertThat(image.read()).isEqualTo(30);
            }
            assertThat(node.problems()).singleElement().asString().startsWith(retained + " has acknowledged writes");
            node.local.remove(retained);
            assertThat(node.problems()).isEmpty();
        }
    }

    @Test
    void a_history_and_checksums_are_ignored_after_an_earlier_release_has_opened_the_copy() throws Exception {
        birch.scrubs.scrub(VOLUME);
        Path files = birch.copies.store.image(VOLUME).getParent();
        CopyState state = CopyFile.readState(files);
        CopyFile.writeState(files, new CopyState(state.version(), state.writer(), state.serial() + 1, true));
        try (CopyStore.Lease lease = birch.copies.store.open(VOLUME, CopyStore.Purpose.READ)) {
            assertThat(lease.file.history()).isEqualTo(FlushHistory.unknown(state.version()));
            assertThat(lease.file.expected(0)).isEqualTo(ChecksumFile.UNKNOWN);
        }
    }
}
