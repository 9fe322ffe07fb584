package network.mycelium.containers.provider.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.containers.provider.replicated.VolumeCluster.Node;
import network.mycelium.containers.provider.replicated.copy.ChecksumFile;
import network.mycelium.containers.provider.replicated.copy.CopyFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeScrubsTest {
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

    private void fill(String fields) throws Exception {
        start(fields);
        try (var _ = oak.attachDevice()) {
            oak.commit(0, 1);
            oak.commit(700, 2);
        }
        cluster.replicas = 0;
        cluster.awaitClosed();
        cluster.reconcileUntil(() -> true);
    }

    private static void damage(Node node, int extent) throws IOException {
        try (var image = new RandomAccessFile(node.copies.store.image(VOLUME).toFile(), "rw")) {
            image.seek((long) extent * CopyFile.EXTENT);
            image.write(77);
        }
    }

    private Node other() {
        return birch.copies.has(VOLUME) ? birch : cedar;
    }

    @Test
    void damage_before_the_first_scrub_is_outvoted() throws Exception {
        fill("\"sizeGiB\": 1");
        damage(oak, 700);
        assertThat(birch.scrubs.scrub(VOLUME)).endsWith("repaired 0 MiB.");
        assertThat(oak.scrubs.scrub(VOLUME)).isEqualTo("Verified 2 MiB of db_data on this node, and repaired 1 MiB.");
        assertThat(oak.stored(700)).isEqualTo(2);
    }

    @Test
    void two_copies_that_differ_without_a_checksum_are_reported_and_not_changed() throws Exception {
        fill("\"sizeGiB\": 1, \"copies\": 2");
        damage(oak, 0);
        assertThatThrownBy(() -> other().scrubs.scrub(VOLUME)).hasMessageContaining("differ in 1 MiB");
        assertThat(other().problems()).singleElement().asString().contains("no checksum tells");
        assertThat(other().stored(0)).isEqualTo(1);
    }

    @Test
    void a_scrub_runs_when_it_is_due_and_repairs_a_mounted_copy() throws Exception {
        fill("\"sizeGiB\": 1, \"copies\": 2");
        oak.scrubs.pass();
        try (var _ = oak.attachDevice()) {
            oak.commit(0, 5);
            damage(oak, 700);
            oak.scrubs.pass();
            assertThat(oak.stored(700)).isEqualTo(77);
            cluster.now = cluster.now.plus(Duration.ofDays(7));
            oak.scrubs.pass();
        }
        assertThat(List.of(oak.stored(0), oak.stored(700))).containsExactly(5, 2);
        assertThat(oak.problems()).isEmpty();
    }

    @Test
    void damage_is_reported_until_a_copy_returns_that_can_repair_it() throws Exception {
        fill("\"sizeGiB\": 1, \"copies\": 2");
        oak.scrubs.scrub(VOLUME);
        damage(oak, 0);
        other().connect(false);
        assertThatThrownBy(() -> oak.scrubs.scrub(VOLUME)).hasMessageContaining("1 MiB of this node's copy");
        oak.stop();
        oak.start();
        oak.reconcile();
        oak.scrubs.pass();
        assertThat(oak.problems()).anyMatch(one -> one.contains("are damaged"));

        other().connect(true);
        VolumeCluster.await().until(() -> {
            oak.scrubs.pass();
            return oak.stored(0) == 1;
        });
        assertThat(oak.problems()).noneMatch(one -> one.contains("are damaged"));
    }

    @Test
    void a_writer_does_not_spread_its_damage_when_copies_are_compared_after_a_crash() throws Exception {
        fill("\"sizeGiB\": 1, \"copies\": 2");
        oak.scrubs.scrub(VOLUME);
        damage(oak, 700);
        Files.delete(oak.copies.store.image(VOLUME).resolveSibling(OpenCopies.STAMPS));
        oak.scrubs.activate();
        try (var _ = oak.attachDevice()) {
            VolumeCluster.await().until(() -> oak.device().status().current() == 2);
        } finally {
            oak.scrubs.deactivate();
        }
        assertThat(List.of(oak.stored(700), other().stored(700))).containsOnly(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_snapshot_has_the_repaired_data(boolean wasScrubbed) throws Exception {
        fill("\"sizeGiB\": 1");
        if (wasScrubbed) {
            birch.scrubs.scrub(VOLUME);
        }
        damage(birch, 0);
        birch.copies.snapshot(VOLUME, "db_copy");
        try (InputStream image = Files.newInputStream(birch.home.resolve("volumes/db_copy/image"))) {
            assertThat(image.read()).isEqualTo(1);
        }
    }

    @Test
    void a_write_outdates_the_stored_checksum_before_it_can_reach_the_disk() throws Exception {
        fill("\"sizeGiB\": 1, \"copies\": 1");
        oak.scrubs.scrub(VOLUME);
        try (var _ = oak.attachDevice()) {
            oak.device().write(0, ByteBuffer.wrap(new byte[] {9}));
            // What a power cut would leave.
            try (var stored = new ChecksumFile(oak.copies.store.image(VOLUME).getParent(), 1024)) {
                assertThat(stored.get(0)).isEqualTo(ChecksumFile.UNKNOWN);
                assertThat(stored.get(700)).isNotEqualTo(ChecksumFile.UNKNOWN);
            }
        }
    }
}
