package network.mycelium.containers.provider.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.containers.provider.replicated.VolumeCluster.Node;
import network.mycelium.containers.provider.volume.ArchiveLoader;
import network.mycelium.containers.provider.volume.ArchiveSource;
import network.mycelium.containers.provider.volume.VolumeArchives;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.containers.volumes.Archive;
import network.mycelium.containers.volumes.ArchiveChecksum;
import network.mycelium.containers.volumes.Encryption;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.node.command.Access;
import network.mycelium.support.crypto.ChunkInput;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Archives are loaded into real file systems, beside the live data.
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RestoreTest {
    private static final String VOLUME = VolumeCluster.VOLUME;
    private static final VolumeName NAME = VolumeName.parse(VOLUME).orElseThrow();

    @TempDir
    Path temp;

    private VolumeCluster cluster;
    private Node oak;
    private Node birch;

    private interface Target {
        void load(ArchiveSource source) throws Exception;
    }

    /// Both nodes have the data "old", and the deployment is scaled to 0.
    private void start(String fields) throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
        assumeTrue(DeviceMount.problem().isEmpty(), "qemu-storage-daemon is missing; scripts/test-needs installs it");
        cluster = new VolumeCluster(temp, "\"sizeGiB\": 1" + fields, "oak", "birch");
        oak = cluster.nodes.get(0);
        birch = cluster.nodes.get(1);
        oak.access = Access.FULL;
        try (AttachedVolumes attached = birch.attach()) {
            Files.writeString(attached.directories().get("data").resolve("file"), "old");
        }
        Awaitility.await().atMost(Duration.ofSeconds(90)).until(() -> !oak.copies.isOpen(VOLUME));
        cluster.replicas = 0;
    }

    @AfterEach
    void nothing_stays_mounted() throws Exception {
        if (cluster != null) {
            cluster.close();
            assertThat(Files.readString(Path.of("/proc/self/mountinfo"))).doesNotContain(temp.toString());
        }
    }

    private byte[] archive(int bytes) throws IOException {
        Path files = Files.createTempDirectory(temp, "files");
        byte[] large = new byte[bytes];
        new Random(1).nextBytes(large);
        Files.write(files.resolve("large"), large);
        Files.writeString(files.resolve("file"), "new");
        try (InputStream in = ArchiveChecksum.added(Archive.of(files, Optional.empty()))) {
            return in.readAllBytes();
        }
    }

    private static ArchiveSource source(byte[] archive) {
        return ArchiveSource.of("the archive", archive.length, () -> new ByteArrayInputStream(archive));
    }

    private String load(Node node, ArchiveSource source, boolean yes) throws Exception {
        var loader = new ArchiveLoader(node.local, cluster.sealed);
        Volume volume = node.copies.declared(NAME).orElseThrow();
        return new ReplicatedImports(node.copies, node.local)
                .load(NAME, () -> loader.stage(NAME, volume, source), yes, () -> {});
    }

    private String served(Node node) throws IOException {
        cluster.replicas = 1;
        try (AttachedVolumes attached = node.attach()) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(90))
                    .until(() -> node.device().status().current() == 2);
            return Files.readString(attached.directories().get("data").resolve("file"));
        }
    }

    private String exported(VolumeStore store, String name, boolean encrypted) throws IOException {
        Path file = Files.createTempDirectory(temp, "export").resolve("volume.tar");
        new VolumeArchives(store, cluster.sealed).export(VolumeName.parse(name).orElseThrow(), encrypted, file);
        return Tool.run(List.of("tar", "-xOf", file.toString(), "./file"));
    }

    private void assertRetained(boolean encrypted) throws IOException {
        for (Node node : cluster.nodes) {
            assertThat(node.local.names()).singleElement().asString().matches("db_data-\\d{8}-\\d{6}");
            assertThat(exported(node.local, node.local.names().getFirst(), encrypted))
                    .isEqualTo("old");
        }
    }

    @Test
    void no_damaged_archive_changes_a_volume_of_any_kind() throws Exception {
        start("");
        byte[] good = archive(100_000);
        byte[] flipped = good.clone();
        flipped[50_000] ^= 1;
        InputStream failing = new ChunkInput() {
            @Override
            protected byte[] next() throws IOException {
                throw new IOException("the sender failed");
            }
        };
        Map<String, ArchiveSource> damaged = Map.of(
                "checksum does not match", source(flipped),
                "checksum is missing", source(Arrays.copyOf(good, good.length - 1024)),
                "truncated", source(Arrays.copyOf(good, 50_176)),
                "does not look like a tar archive", source(new byte[0]),
                "tar: ", source("no archive ".repeat(1000).getBytes(UTF_8)),
                "the sender failed",
                        ArchiveSource.of(
                                "a stream", 0, () -> new SequenceInputStream(new ByteArrayInputStream(good), failing)));
        var store = new VolumeStore(temp.resolve("local"), 0);
        Files.writeString(store.open(VOLUME, Optional.empty()).resolve("file"), "old");
        store.close(VOLUME);
        List<Target> targets = List.of(
                source -> new ArchiveLoader(store, cluster.sealed).load(NAME, false, source),
                source -> load(oak, source, true));
        var record = cluster.record();

        damaged.forEach((reason, source) -> targets.forEach(target ->
                assertThatThrownBy(() -> target.load(source)).hasMessageContainingAll("is unchanged", reason)));

        assertThat(store.names()).containsExactly(VOLUME);
        assertThat(exported(store, VOLUME, false)).isEqualTo("old");
        assertThat(cluster.record()).isEqualTo(record);
        assertThat(oak.local.names()).isEmpty();
        assertThat(served(oak)).isEqualTo("old");
    }

    @Test
    void a_disk_that_fills_during_an_import_leaves_the_old_data() throws Exception {
        start("");
        Path disk = Files.createDirectory(temp.resolve("small"));
        Tool.run(List.of("mount", "-t", "tmpfs", "-o", "size=24m", "tmpfs", disk.toString()));
        try {
            var store = new VolumeStore(disk, 128 << 20);
            Files.writeString(store.open(VOLUME, Optional.empty()).resolve("file"), "old");
            store.close(VOLUME);

            assertThatThrownBy(
                            () -> new ArchiveLoader(store, cluster.sealed).load(NAME, false, source(archive(30 << 20))))
                    .hasMessageContaining("is unchanged");

            assertThat(store.names()).containsExactly(VOLUME);
            assertThat(exported(store, VOLUME, false)).isEqualTo("old");
        } finally {
            Tool.run(List.of("umount", "--lazy", disk.toString()));
        }
    }

    @Test
    void an_import_replaces_an_encrypted_volume_and_each_node_retains_its_copy() throws Exception {
        assumeTrue(Encryption.problem(temp.resolve("trial")).isEmpty(), "volumes cannot be encrypted here");
        start(", \"encrypted\": true");
        ArchiveSource source = source(archive(1000));
        assertThatThrownBy(() -> load(oak, source, false)).hasMessageContaining("--yes");
        cluster.replicas = 1;
        assertThatThrownBy(() -> load(oak, source, true)).hasMessageContaining("Scale its deployment to 0");
        cluster.replicas = 0;

        assertThat(load(oak, source, true)).startsWith("Imported db_data.");

        assertThatThrownBy(birch::tryAttach).hasMessageStartingWith("waits for oak");
        assertThat(served(oak)).isEqualTo("new");
        assertThat(served(birch)).isEqualTo("new");
        assertRetained(true);
    }

    /// These are also the states in which a crash before and after the change of the record leaves an operator's node.
    @Test
    void loaded_data_is_used_only_after_the_record_has_changed_and_then_always() throws Exception {
        start("");
        assertThat(load(birch, source(archive(1000)), true)).contains("`volume force db_data birch`");
        assertThat(served(birch)).isEqualTo("old");

        try (var _ = birch.copies.store.open(VOLUME, CopyStore.Purpose.READ)) {
            var record = cluster.record();
            oak.copies.replace(VOLUME, record, record.force(birch.id.toString(), 1L << 30, 1_000));
            assertThatThrownBy(birch::tryAttach).hasMessageContaining("imported data");
        }

        assertThat(served(birch)).isEqualTo("new");
        assertRetained(false);
    }

    @Test
    void the_disk_of_a_vm_takes_only_a_whole_raw_image_that_fits() throws Exception {
        var store = new VolumeStore(temp, 0);
        var name = new VolumeName("web", Volume.VM_DISK);
        var volume = new Volume(
                Volume.Kind.REPLICATED, Volume.VM_DISK, "/", false, false, false, Optional.of(new Mirroring(1, 1, 1)));
        var loader = new ArchiveLoader(store, new Sealed());
        byte[] image = new byte[1 << 20];
        image[70_000] = 7;
        Path file = Files.write(temp.resolve("disk.raw"), image);
        Files.writeString(temp.resolve("disk.raw.sha256"), "0".repeat(64) + "  disk.raw\n");
        Map.of(
                        "does not match",
                        ArchiveSource.of(file),
                        "tar archive",
                        source(archive(1)),
                        "0 bytes",
                        source(new byte[0]))
                .forEach((reason, source) -> assertThatThrownBy(() -> loader.stage(name, volume, source))
                        .hasMessageContaining(reason));
        assertThat(store.names()).isEmpty();

        loader.stage(name, volume, source(image));

        try (InputStream in = Files.newInputStream(temp.resolve("web_vm.disk.imported/image"))) {
            assertThat(in.readNBytes(image.length)).isEqualTo(image);
        }
        assertThat(store.capacity("web_vm.disk.imported")).isEqualTo(1L << 30);
    }
}
