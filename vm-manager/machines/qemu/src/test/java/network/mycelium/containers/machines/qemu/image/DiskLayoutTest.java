package network.mycelium.containers.machines.qemu.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskLayoutTest {
    @TempDir
    Path temp;

    private String write(byte[] disk) throws IOException {
        return DiskLayout.write(
                Files.write(temp.resolve("disk"), disk), "amd64", Files.createTempDirectory(temp, "layout"), 1 << 20);
    }

    private static ByteBuffer qcow2() {
        return ByteBuffer.allocate(512).putInt(0, 0x514649FB).putInt(4, 3).putLong(24, 1 << 20);
    }

    @Test
    void the_digest_depends_on_the_content_alone() throws IOException {
        String first = write(qcow2().array());
        assertEquals(first, write(qcow2().array()));
        assertNotEquals(first, write(qcow2().put(511, (byte) 1).array()));
    }

    @Test
    void a_file_that_refers_to_another_or_is_compressed_is_refused() {
        Map.of(
                        "backing file", qcow2().putLong(8, 200).array(),
                        "external data file", qcow2().putLong(72, 4).array(),
                        "is compressed", new byte[] {(byte) 0xfd, '7', 'z', 'X', 'Z', 0})
                .forEach((reason, disk) -> {
                    String why =
                            assertThrows(IOException.class, () -> write(disk)).getMessage();
                    assertTrue(why.startsWith(temp.resolve("disk").toString()) && why.contains(reason), why);
                });
    }

    private static ByteBuffer partitioned(int type) {
        return ByteBuffer.allocate(64 << 10)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(450, (byte) type)
                .putInt(454, 1)
                .putInt(458, 127)
                .putShort(510, (short) 0xAA55);
    }

    @Test
    void an_image_that_ends_before_its_partitions_or_clusters_is_refused() throws IOException {
        ByteBuffer gpt = partitioned(0xEE)
                .put(512, "EFI PART".getBytes(StandardCharsets.US_ASCII))
                .putLong(512 + 72, 2)
                .putInt(512 + 80, 4)
                .putInt(512 + 84, 128)
                .putLong(1024, 1)
                .putLong(1024 + 40, 127);
        // Clusters of 4 KiB: the header, the two tables, and data.
        ByteBuffer clusters = ByteBuffer.allocate(4 << 12)
                .put(qcow2().putInt(20, 12).putInt(36, 1).putLong(40, 1 << 12))
                .putLong(1 << 12, 1L << 63 | 2 << 12)
                .putLong(2 << 12, 1L << 63 | 3 << 12);
        for (ByteBuffer image : List.of(partitioned(0x83), gpt, clusters)) {
            byte[] whole = new byte[image.capacity()];
            image.get(0, whole);
            write(whole);
            byte[] cut = Arrays.copyOf(whole, whole.length - 4096);
            String why = assertThrows(IOException.class, () -> write(cut)).getMessage();
            assertTrue(why.contains("is truncated"), why);
        }
    }

    @Test
    void an_image_that_does_not_match_its_checksum_is_refused() throws Exception {
        DiskFile.writeChecksum(Files.write(temp.resolve("disk"), new byte[4096]));
        Process check = new ProcessBuilder("sha256sum", "-c", "disk.sha256")
                .directory(temp.toFile())
                .start();
        assertEquals(0, check.waitFor());
        write(new byte[4096]);
        String why =
                assertThrows(IOException.class, () -> write(new byte[2048])).getMessage();
        assertTrue(why.contains("does not match disk.sha256"), why);
    }

    @Test
    void tar_reads_the_size_of_a_disk_of_more_than_8_gib() throws Exception {
        Path tar = Files.write(temp.resolve("layer"), DiskLayout.header("disk/disk.img", '0', 9L << 30));
        Process list = new ProcessBuilder("tar", "-tvf", tar.toString())
                .redirectErrorStream(true)
                .start();
        String listed = new String(list.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(listed.contains(" 9663676416 ") && listed.contains("disk/disk.img"), listed);
    }
}
