package network.mycelium.containers.machines.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import network.mycelium.ram.GuestDisk.Changes;
import network.mycelium.ram.GuestDisk.Range;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskTest {
    private static final int IMAGE = 300_000;
    /// No whole number of blocks.
    private static final int BYTES = 1_000_448;

    private static final int SECTOR = 512;

    @TempDir
    Path folder;

    private final Random random = new Random(Seeds.first());
    private Path image;
    private final byte[] expected = new byte[BYTES];

    @BeforeEach
    void make() throws IOException {
        byte[] content = new byte[IMAGE];
        random.nextBytes(content);
        image = Files.write(folder.resolve("image"), content);
        System.arraycopy(content, 0, expected, 0, IMAGE);
    }

    private Disk open(String name) throws IOException {
        return Disk.open(image, folder.resolve(name), BYTES);
    }

    private static byte[] content(Disk disk) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(BYTES);
        disk.read(0, all);
        return all.array();
    }

    /// A write or zeros anywhere, here and in what is expected.
    private void change(Disk disk) throws IOException {
        int length = random.nextInt(1, random.nextInt(4) == 0 ? 200_000 : 10_000);
        int offset = random.nextInt(BYTES - length + 1);
        if (random.nextInt(3) == 0) {
            Arrays.fill(expected, offset, offset + length, (byte) 0);
            disk.zero(new Range(offset, length));
        } else {
            byte[] data = new byte[length];
            random.nextBytes(data);
            System.arraycopy(data, 0, expected, offset, length);
            disk.write(offset, ByteBuffer.wrap(data));
        }
    }

    @Test
    void what_was_written_stands_over_the_image() throws IOException {
        try (Disk disk = open("disk")) {
            assertThat(content(disk)).isEqualTo(expected);
            assertThat(disk.changed()).isEmpty();
            for (int i = 0; i < 50; i++) {
                change(disk);
                assertThat(content(disk)).isEqualTo(expected);
            }
        }
        try (Disk disk = open("disk")) {
            assertThat(content(disk)).isEqualTo(expected);
        }
    }

    @Test
    void nothing_is_lost_with_a_process_that_closes_nothing() throws IOException {
        for (int i = 0; i < 20; i++) {
            Disk killed = open("disk");
            assertThat(content(killed)).isEqualTo(expected);
            change(killed);
            if (random.nextBoolean()) {
                killed.flush();
            }
        }
    }

    /// Of what was written since the last flush, a power cut keeps any sectors: of the data and of the map.
    @Test
    void a_power_cut_leaves_what_was_flushed_and_each_sector_old_or_new() throws IOException {
        for (int boot = 0; boot < 40; boot++) {
            Path now = folder.resolve("disk" + boot);
            Disk disk = Disk.open(image, now, BYTES, "boot%02d".formatted(boot));
            byte[] before = content(disk);
            assertThat(before).isEqualTo(expected);
            change(disk);
            change(disk);
            disk.flush();
            byte[] flushed = expected.clone();
            Path kept = copy(now, "kept");
            change(disk);
            change(disk);
            Path last = copy(now, "last");
            disk.close();
            Path next = cut(kept, last, folder.resolve("disk" + (boot + 1)));
            try (Disk after = Disk.open(image, next, BYTES, "boot%02d".formatted(boot + 1))) {
                byte[] found = content(after);
                for (int i = 0; i < BYTES; i += SECTOR) {
                    int end = Math.min(BYTES, i + SECTOR);
                    assertThat(Arrays.equals(found, i, end, flushed, i, end)
                                    || Arrays.equals(found, i, end, expected, i, end))
                            .as("sector at %d after boot %d", i, boot)
                            .isTrue();
                }
                System.arraycopy(found, 0, expected, 0, BYTES);
            }
        }
    }

    private Path copy(Path from, String name) throws IOException {
        Path to = Files.createDirectories(folder.resolve(name));
        for (String file : List.of("map", "written")) {
            Files.write(to.resolve(file), Files.readAllBytes(from.resolve(file)));
        }
        return to;
    }

    private Path cut(Path old, Path fresh, Path to) throws IOException {
        Files.createDirectories(to);
        for (String file : List.of("map", "written")) {
            byte[] after = Files.readAllBytes(fresh.resolve(file));
            byte[] before = Arrays.copyOf(Files.readAllBytes(old.resolve(file)), after.length);
            for (int i = 0; i < after.length; i += SECTOR) {
                if (random.nextBoolean()) {
                    System.arraycopy(before, i, after, i, Math.min(SECTOR, after.length - i));
                }
            }
            Files.write(to.resolve(file), after);
        }
        return to;
    }

    @Test
    void changes_are_told_in_order_so_that_another_disk_becomes_the_same() throws IOException {
        try (Disk disk = open("disk");
                Disk backup = open("backup")) {
            change(disk);
            disk.tell(new Changes() {
                @Override
                public void written(long offset, ByteBuffer data) throws IOException {
                    backup.write(offset, data);
                }

                @Override
                public void zeroed(Range range) throws IOException {
                    backup.zero(range);
                }
            });
            for (Range range : disk.changed()) {
                ByteBuffer data = ByteBuffer.allocate((int) range.length());
                disk.read(range.offset(), data);
                backup.write(range.offset(), data.flip());
            }
            for (int i = 0; i < 30; i++) {
                change(disk);
            }
            assertThat(content(backup)).isEqualTo(expected);
            disk.tellNobody();
            disk.write(0, ByteBuffer.wrap(new byte[] {(byte) ~expected[0]}));
            assertThat(content(backup)).isEqualTo(expected);
        }
    }

    @Test
    void a_copy_has_the_content_of_its_moment_whatever_changes_meanwhile() throws IOException {
        for (int round = 0; round < 10; round++) {
            String copied = "copies/" + round;
            byte[] then;
            try (Disk disk = open("disk")) {
                for (int i = 0; i < 5; i++) {
                    change(disk);
                }
                then = expected.clone();
                try (DiskCopy copy = disk.keep(folder.resolve(copied))) {
                    assertThatIOException()
                            .isThrownBy(() -> disk.keep(folder.resolve("copies/other")))
                            .withMessageContaining("Another copy");
                    for (int i = 0; i < 5; i++) {
                        change(disk);
                    }
                    copy.finish();
                    change(disk);
                }
                assertThat(content(disk)).isEqualTo(expected);
            }
            try (Disk copy = open(copied)) {
                assertThat(content(copy)).isEqualTo(then);
            }
        }
    }

    @Test
    void a_copy_is_whole_while_another_thread_writes() throws Exception {
        try (Disk disk = open("disk")) {
            disk.write(0, ByteBuffer.wrap(expected));
            byte[] then = expected.clone();
            try (DiskCopy copy = disk.keep(folder.resolve("copy"))) {
                Thread writer = Thread.ofPlatform().start(() -> {
                    try {
                        for (int i = 0; i < 200; i++) {
                            change(disk);
                        }
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                });
                copy.finish();
                writer.join();
            }
            assertThat(content(disk)).isEqualTo(expected);
            try (Disk copy = open("copy")) {
                assertThat(content(copy)).isEqualTo(then);
            }
        }
    }

    @Test
    void of_a_copy_that_is_given_up_nothing_stays() throws IOException {
        try (Disk disk = open("disk")) {
            change(disk);
            disk.keep(folder.resolve("copies/one")).close();
            change(disk);
            assertThat(content(disk)).isEqualTo(expected);
        }
        assertThat(folder.resolve("copies")).isEmptyDirectory();
    }

    @Test
    void zeros_give_their_space_back() throws IOException {
        try (Disk disk = open("disk")) {
            disk.write(0, ByteBuffer.wrap(new byte[BYTES]).put(5, (byte) 1));
            disk.flush();
            long full = space();
            disk.zero(new Range(0, BYTES));
            disk.flush();
            assertThat(space()).isLessThan(full / 10);
            assertThat(content(disk)).containsOnly(0);
        }
    }

    private long space() throws IOException {
        Process process = new ProcessBuilder(
                        "stat", "-c", "%b", folder.resolve("disk/written").toString())
                .start();
        return Long.parseLong(new String(process.getInputStream().readAllBytes(), US_ASCII).strip());
    }

    @Test
    void many_small_changes_are_told_of_as_few_ranges() throws IOException {
        long bytes = 2L << 30;
        Path sparse = folder.resolve("sparse");
        try (Disk disk = Disk.open(image, sparse, bytes)) {
            for (long at = 0; at < bytes; at += 16_384) {
                disk.zero(new Range(at, 4096));
            }
            List<Range> ranges = disk.changed();
            assertThat(ranges).hasSizeBetween(1, 1 << 16);
            long told = 0;
            for (Range range : ranges) {
                assertThat(range.offset()).isGreaterThanOrEqualTo(told).isEqualTo((told + 16_383) / 16_384 * 16_384);
                told = range.offset() + range.length();
            }
            assertThat(told).isGreaterThan(bytes - 16_384);
        }
    }

    @Test
    void an_interrupted_thread_does_no_harm() throws IOException {
        try (Disk disk = open("disk")) {
            Thread.currentThread().interrupt();
            change(disk);
            assertThat(content(disk)).isEqualTo(expected);
            disk.flush();
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void a_disk_grows_with_all_its_content_and_keeps_it_after_a_power_cut() throws IOException {
        Path dir = folder.resolve("disk");
        Disk killed = Disk.open(image, dir, BYTES, "boot1");
        for (int i = 0; i < 20; i++) {
            change(killed);
        }
        int larger = 200 << 20;
        try (Disk grown = Disk.open(image, dir, larger, "boot1")) {
            grown.write(larger - 4, ByteBuffer.wrap("last".getBytes(US_ASCII)));
        }
        assertThat(Disk.size(dir).capacity()).isEqualTo(larger);
        try (Disk after = Disk.open(image, dir, larger, "boot2")) {
            assertThat(content(after)).isEqualTo(expected);
            ByteBuffer end = ByteBuffer.allocate(8);
            after.read(larger - 8, end);
            assertThat(new String(end.array(), US_ASCII)).isEqualTo("\0\0\0\0last");
        }
    }

    @Test
    void a_flush_covers_the_writes_of_a_process_that_was_killed() throws IOException {
        Path dir = folder.resolve("disk");
        change(Disk.open(image, dir, BYTES, "boot1"));
        Disk.open(image, dir, BYTES, "boot1").flush();
        try (Disk after = Disk.open(image, dir, BYTES, "boot2")) {
            assertThat(content(after)).isEqualTo(expected);
        }
    }

    @Test
    void an_export_is_the_raw_disk_and_a_cut_one_leaves_no_file() throws IOException {
        var stream = new ByteArrayOutputStream();
        try (Disk disk = open("disk")) {
            for (int i = 0; i < 10; i++) {
                change(disk);
            }
            DiskExport.send(disk, stream);
        }
        Path out = Files.createDirectory(folder.resolve("out"));
        var cut = new ByteArrayInputStream(stream.toByteArray(), 0, stream.size() - 8);
        assertThatIOException()
                .isThrownBy(() -> DiskExport.receive(cut, out.resolve("disk.raw")))
                .withMessageContaining("before the disk was complete");
        assertThat(out).isEmptyDirectory();

        DiskExport.receive(new ByteArrayInputStream(stream.toByteArray()), out.resolve("disk.raw"));
        assertThat(out.resolve("disk.raw")).hasBinaryContent(expected);
    }

    @Test
    void another_disk_or_a_damaged_one_is_refused() throws IOException {
        open("disk").close();
        assertThatIOException()
                .isThrownBy(() -> Disk.open(image, folder.resolve("disk"), BYTES - 512))
                .withMessageContaining("describes a disk of 1000448 bytes on an image of 300000");
        byte[] map = Files.readAllBytes(folder.resolve("disk/map"));
        map[9]++;
        Files.write(folder.resolve("disk/map"), map);
        assertThatIOException().isThrownBy(() -> open("disk")).withMessageContaining("is corrupt");
        assertThatIOException()
                .isThrownBy(() -> Disk.open(image, folder.resolve("small"), 100))
                .withMessageContaining("must have 300000");
    }
}
