package network.mycelium.containers.provider.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.containers.volumes.VolumeStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageSnapshotTest {
    private static final int MIB = 1 << 20;
    private static final int SLOTS = 64;

    @TempDir
    Path temp;

    private static byte[] noise(int bytes) {
        byte[] noise = new byte[bytes];
        new Random(1).nextBytes(noise);
        return noise;
    }

    @Test
    void a_second_copy_follows_changes_and_holes_but_not_in_skipped_blocks() throws IOException {
        Path from = Files.write(temp.resolve("from"), noise(3 * MIB + 5));
        Path to = Files.createFile(temp.resolve("to"));
        ImageSnapshot.copy(from, to, new BitSet());
        try (var file = new RandomAccessFile(from.toFile(), "rw")) {
            file.writeLong(7);
            file.setLength(MIB);
            file.seek(5 * MIB);
            file.writeLong(7);
        }

        ImageSnapshot.copy(from, to, BitSet.valueOf(new long[] {1}));
        assertThat(Files.mismatch(from, to)).isZero();
        ImageSnapshot.copy(from, to, new BitSet());
        assertThat(Files.mismatch(from, to)).isEqualTo(-1);
    }

    @Test
    void an_archive_that_fails_at_its_very_end_is_refused() throws IOException {
        var archive = new ByteArrayOutputStream();
        try (Staging staging = Staging.in(temp)) {
            Files.write(staging.image(), noise(MIB));
            staging.writeTo(archive);
        }
        var failing = new FilterInputStream(new ByteArrayInputStream(archive.toByteArray())) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                if (count < 0) {
                    throw new IOException("a block is damaged");
                }
                return count;
            }
        };

        try (Staging staging = Staging.in(temp)) {
            assertThatThrownBy(() -> staging.readFrom(() -> failing)).hasMessage("a block is damaged");
        }
        assertThat(temp).isEmptyDirectory();
    }

    @Test
    @Tag("slow")
    void a_volume_that_is_written_meanwhile_is_copied_as_it_was_at_one_moment() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
        assumeTrue(Files.exists(Path.of("/dev/loop-control")), "this machine has no loop devices");
        var store = new VolumeStore(temp.resolve("volumes"), 256 * MIB);
        Path data = store.open("db", Optional.empty());
        var written = new AtomicLong();
        var isOver = new AtomicBoolean();
        var writer = new FutureTask<>(() -> count(data.resolve("hot"), written, isOver));
        long before;
        try {
            Files.write(data.resolve("cold"), noise(64 * MIB));
            Tool.run(List.of("sync", "-f", data.toString()));
            Thread.ofPlatform().start(writer);
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> written.get() > SLOTS
                            && ImageSnapshot.unchanged(data, Instant.now()).cardinality() > 200);
            before = written.get();
            ImageSnapshot.take(store, "db", temp.resolve("copy"), Duration.ofMillis(500));
            await().atMost(Duration.ofMinutes(2)).until(() -> written.get() > before + SLOTS);
        } finally {
            isOver.set(true);
            writer.get();
            store.close("db");
        }

        Tool.run(List.of("e2fsck", "-fn", temp.resolve("copy").toString()));
        store.add("copy", temp.resolve("copy"), false);
        Path copy = store.open("copy", Optional.empty());
        try {
            assertThat(copy.resolve("cold")).hasBinaryContent(noise(64 * MIB));
            var slots = ByteBuffer.wrap(Files.readAllBytes(copy.resolve("hot")));
            long[] numbers = IntStream.range(0, SLOTS)
                    .mapToLong(slot -> slots.getLong(slot * MIB / 4))
                    .sorted()
                    .toArray();
            assertThat(numbers[SLOTS - 1]).isGreaterThanOrEqualTo(before).isEqualTo(numbers[0] + SLOTS - 1);
        } finally {
            store.close("copy");
        }
    }

    /// Syncs each next number into the next slot of a large file.
    private static long count(Path path, AtomicLong written, AtomicBoolean isOver) throws IOException {
        try (var file = new RandomAccessFile(path.toFile(), "rwd")) {
            for (long next = 1; !isOver.get(); written.set(next++)) {
                file.seek(next % SLOTS * MIB / 4);
                file.write(ByteBuffer.allocate(MIB / 4).putLong(next).array());
            }
        }
        return written.get();
    }
}
