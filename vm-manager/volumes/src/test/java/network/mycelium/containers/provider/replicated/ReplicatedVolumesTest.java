package network.mycelium.containers.provider.replicated;

import static network.mycelium.containers.provider.replicated.VolumeCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.replicated.VolumeCluster.Node;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.containers.volumes.Encryption;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The whole chain from ext4 to the other nodes' files.
@Tag("slow")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReplicatedVolumesTest {
    private static final String VOLUME = VolumeCluster.VOLUME;

    @TempDir
    Path temp;

    private VolumeCluster cluster;
    private Node oak;
    private Node birch;
    private Node cedar;

    private void start(String fields) throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
        assumeTrue(DeviceMount.problem().isEmpty(), "qemu-storage-daemon is missing; scripts/test-needs installs it");
        cluster = new VolumeCluster(temp, fields, "oak", "birch", "cedar");
        oak = cluster.nodes.get(0);
        birch = cluster.nodes.get(1);
        cedar = cluster.nodes.get(2);
    }

    @AfterEach
    void nothing_stays_mounted() throws Exception {
        if (cluster != null) {
            cluster.close();
            assertThat(Files.readString(Path.of("/proc/self/mountinfo"))).doesNotContain(temp.toString());
        }
    }

    private static String in(AttachedVolumes attached, String script) throws IOException {
        return Tool.run(List.of("env", "--chdir=" + attached.directories().get("data"), "sh", "-ec", script));
    }

    private void assertEqualImages() throws IOException {
        for (Node node : List.of(birch, cedar)) {
            assertThat(Files.mismatch(oak.copies.store.image(VOLUME), node.copies.store.image(VOLUME)))
                    .isEqualTo(-1);
        }
    }

    @Test
    void another_node_continues_with_what_was_synced_and_the_old_writer_fails() throws Exception {
        start("\"sizeGiB\": 1");
        var restarted = new CountDownLatch(1);
        AttachedVolumes first = oak.attach();
        first.serve(restarted::countDown);
        assertThat(cluster.record().inSync()).hasSize(3);
        String sum = in(first, "head -c 9000000 /dev/urandom >file; sync file .; sha256sum file");

        oak.connect(false);
        try (AttachedVolumes second = birch.attach()) {
            assertThat(in(second, "echo later >more; sync more .; sha256sum file"))
                    .isEqualTo(sum);
            restarted.await();
            assertThatThrownBy(() -> in(first, "echo old >more; sync more")).isInstanceOf(IOException.class);
            first.close();
            assertThat(birch.problems()).containsExactly("db_data has 2 of 3 copies in sync: oak is unreachable");
            oak.connect(true);
            await().until(() -> birch.device().status().current() == 3);
        }
        assertEqualImages();
    }

    @Test
    void concurrent_writes_and_zeroed_ranges_arrive_intact() throws Exception {
        start("\"sizeGiB\": 1");
        try (AttachedVolumes attached = oak.attach()) {
            Path source = temp.resolve("source");
            in(attached, """
                    head -c 64M /dev/urandom >%1$s; fallocate -l 64M file
                    for i in 0 1 2 3 4 5 6 7; do
                        dd if=%1$s of=file bs=512k count=16 skip=$((i * 16)) seek=$((i * 16)) oflag=direct conv=notrunc &
                        dd if=file of=/dev/null bs=64k count=64 skip=$((i * 100)) iflag=direct &
                    done; wait""".formatted(source));
            // A loop device zeroes by punching a hole. ext4 does not use the last block.
            in(attached, """
                    fstrim ..; device=$(losetup -nO BACK-FILE $(findmnt -no SOURCE -T .))
                    head -c 1024 /dev/urandom | dd of=$device bs=1024 seek=1048575 iflag=fullblock conv=notrunc
                    fallocate --punch-hole --offset 1073741312 --length 512 $device""");
        }
        try (AttachedVolumes attached = cedar.attach()) {
            in(attached, "cmp file " + temp.resolve("source"));
        }
        try (InputStream image = Files.newInputStream(birch.copies.store.image(VOLUME))) {
            image.skipNBytes((1 << 30) - 1024);
            assertThat(image.readNBytes(512)).isNotEqualTo(new byte[512]);
            assertThat(image.readNBytes(512)).isEqualTo(new byte[512]);
        }
        assertEqualImages();
    }

    @Test
    void a_clean_stop_reports_no_failure() throws Exception {
        start("\"sizeGiB\": 1");
        AttachedVolumes attached = oak.attach();
        MirroredDevice device = oak.device();
        attached.serve(() -> {}).close();
        attached.close();
        assertThat(device.status().failure()).isEqualTo("the volume was closed");
    }

    @Test
    void a_killed_daemon_restarts_the_container_with_its_data() throws Exception {
        start("\"sizeGiB\": 1");
        var restarted = new CountDownLatch(1);
        try (AttachedVolumes attached = oak.attach();
                var _ = attached.serve(restarted::countDown)) {
            in(attached, "echo kept >file; sync file .; kill -9 $(cat %s/*/pid)".formatted(oak.runtime));
            restarted.await();
        }
        try (AttachedVolumes attached = oak.attach()) {
            assertThat(in(attached, "cat file")).isEqualTo("kept");
        }
    }

    @Test
    void an_encrypted_volume_grows_and_its_copies_have_no_clear_text() throws Exception {
        start("\"sizeGiB\": 1, \"encrypted\": true");
        assumeTrue(Encryption.problem(temp.resolve("trial")).isEmpty(), "volumes cannot be encrypted here");
        try (AttachedVolumes attached = oak.attach()) {
            in(attached, "echo confidential >confidential");
        }
        assertThat(Tool.run(List.of(
                        "sh",
                        "-c",
                        "grep -zac confidential \"$1\" || :",
                        "sh",
                        birch.copies.store.image(VOLUME).toString())))
                .isEqualTo("0");
        cluster.deploy("\"sizeGiB\": 2, \"encrypted\": true");
        try (AttachedVolumes attached = birch.attach()) {
            assertThat(in(attached, "fallocate -l 1500M large; cat confidential"))
                    .isEqualTo("confidential");
        }
        assertThat(Files.size(cedar.copies.store.image(VOLUME))).isEqualTo(2L << 30);
        cluster.deploy("\"sizeGiB\": 1, \"encrypted\": true");
        assertThatThrownBy(cedar::tryAttach).hasMessageContaining("cannot shrink");
        cluster.deploy("\"sizeGiB\": 2");
        assertThatThrownBy(cedar::tryAttach).hasMessageContaining("is encrypted");
    }

    @Test
    void a_stale_node_names_the_node_it_needs_and_after_a_force_that_one_retains_its_data() throws Exception {
        start("\"sizeGiB\": 1");
        try (AttachedVolumes attached = oak.attach()) {
            in(attached, "echo all >file; sync file .");
            birch.connect(false);
            cedar.connect(false);
            in(attached, "echo oak >file; sync file");
        }
        oak.connect(false);
        birch.connect(true);
        assertThatThrownBy(birch::tryAttach).hasMessageStartingWith("waits for oak, where db_data is in sync");

        birch.access = Access.FULL;
        birch.copies.replace(VOLUME, cluster.record(), cluster.record().force(birch.id.toString(), 1L << 30, 1_000));
        try (AttachedVolumes attached = birch.attach()) {
            assertThat(in(attached, "cat file")).isEqualTo("all");
            oak.connect(true);
            await().until(() -> birch.device().status().current() == 2);
        }
        String retained = oak.local.names().getFirst();
        assertThat(oak.local.open(retained, Optional.empty()).resolve("file")).hasContent("oak");
        oak.local.close(retained);
    }

    @Test
    void below_the_minimum_a_sync_waits_until_a_copy_returns_or_the_container_stops() throws Exception {
        start("\"sizeGiB\": 1, \"minCopies\": 3");
        try (AttachedVolumes attached = oak.attach();
                ExecutorService threads = Executors.newSingleThreadExecutor()) {
            AutoCloseable serving = attached.serve(() -> {});
            birch.connect(false);
            Future<String> waiting = threads.submit(() -> in(attached, "echo 1 >file; sync file"));
            await().until(() -> oak.device().status().stalled().toSeconds() > 6);
            assertThat(oak.problems().getFirst()).contains("so synced writes wait");
            birch.connect(true);
            waiting.get();

            birch.connect(false);
            serving.close();
            assertThatThrownBy(() -> in(attached, "echo 2 >file; sync file")).isInstanceOf(IOException.class);
        }
        assertThatThrownBy(oak::tryAttach).hasMessageContaining("2 of the 3 in-sync copies that minCopies requires");
    }

    @Test
    void a_lost_record_or_a_local_volume_is_never_replaced_by_an_empty_volume() throws Exception {
        start("\"sizeGiB\": 1");
        Files.writeString(oak.local.open(VOLUME, Optional.empty()).resolve("file"), "local");
        oak.local.close(VOLUME);
        assertThatThrownBy(oak::tryAttach).hasMessageStartingWith("db_data has data on oak");
        oak.access = Access.FULL;
        oak.copies.replace(VOLUME, VolumeRecord.NONE, VolumeRecord.NONE.force(oak.id.toString(), 16 << 20, 1_000));
        try (AttachedVolumes attached = oak.attach()) {
            assertThat(in(attached, "cat file")).isEqualTo("local");
            await().until(() -> oak.device().status().current() == 3);
        }
        cluster.loseRecords();
        assertThatThrownBy(birch::tryAttach).hasMessageStartingWith("db_data has data on birch");
    }

    @Test
    void a_snapshot_has_one_moment_while_writes_continue() throws Exception {
        start("\"sizeGiB\": 1");
        try (AttachedVolumes attached = oak.attach();
                ExecutorService threads = Executors.newSingleThreadExecutor()) {
            in(attached, "head -c 100M /dev/urandom >file; echo 0 | dd of=file bs=1M seek=99 conv=notrunc; sync -f .");
            // At any moment, the counter at the start of the file leads the one at its end by at most one.
            Future<String> writing = threads.submit(() -> in(attached, """
                    i=0; while [ ! -e stop ]; do i=$((i + 1))
                        echo $i | dd of=file conv=notrunc,fsync; echo $i | dd of=file bs=1M seek=99 conv=notrunc,fsync
                    done 2>/dev/null"""));
            await().until(() -> oak.device().flushes() > 30);
            birch.copies.snapshot(VOLUME, "db_copy");
            in(attached, "touch stop");
            writing.get();
        }
        String data = birch.local.open("db_copy", Optional.empty()).toString();
        String difference = Tool.run(List.of(
                "sh",
                "-c",
                "cd \"$1\"; echo $(($(head -n 1 file) - $(dd if=file bs=1M skip=99 2>/dev/null | head -n 1)))",
                "sh",
                data));
        birch.local.close("db_copy");
        assertThat(difference).isIn("0", "1");
    }
}
