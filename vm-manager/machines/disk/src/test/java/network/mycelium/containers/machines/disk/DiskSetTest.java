package network.mycelium.containers.machines.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.GuestDisk.Range;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSetTest {
    private static final long SIZE = 1 << 16;

    @TempDir
    Path temp;

    private DiskSet open(String name, Map<String, Long> further) throws IOException {
        return DiskSet.open(Files.writeString(temp.resolve("image"), "image"), temp.resolve(name), SIZE, further);
    }

    private static void write(Disk disk, long offset, String text) throws IOException {
        disk.write(offset, StandardCharsets.US_ASCII.encode(text));
    }

    private static String read(GuestDisk disk, long offset, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(length);
        disk.read(offset, buffer);
        return new String(buffer.array(), StandardCharsets.US_ASCII);
    }

    @Test
    void a_standby_receives_every_disk_also_a_detached_one() throws IOException {
        try (DiskSet first = open("primary", Map.of("logs", SIZE, "old", SIZE))) {
            write(first.disk("old"), 0, "detached");
            write(first.disk(""), SIZE - 2, "ab");
            write(first.disk("logs"), 0, "cd");
        }
        try (DiskSet primary = open("primary", Map.of("logs", 2 * SIZE));
                DiskSet standby = open("standby", primary.further())) {
            assertThat(read(primary, SIZE - 2, 4)).isEqualTo("abcd");
            for (Range range : primary.changed()) {
                ByteBuffer data = ByteBuffer.allocate((int) range.length());
                primary.read(range.offset(), data);
                standby.write(range.offset(), data.flip());
            }
            primary.tell(new GuestDisk.Changes() {
                @Override
                public void written(long offset, ByteBuffer data) throws IOException {
                    standby.write(offset, data);
                }

                @Override
                public void zeroed(Range range) throws IOException {
                    standby.zero(range);
                }
            });
            write(primary.disk("logs"), SIZE, "grown");
            primary.disk("logs").zero(new Range(0, 1));

            assertThat(read(standby.disk(""), 0, 5)).isEqualTo("image");
            assertThat(read(standby.disk("logs"), 0, 2)).isEqualTo("\0d");
            assertThat(read(standby.disk("logs"), SIZE, 5)).isEqualTo("grown");
            assertThat(read(standby.disk("old"), 0, 8)).isEqualTo("detached");
        }
        assertThat(DiskSet.size(temp.resolve("standby"))).isEqualTo(new Disk.Size(SIZE, 4 * BlockMap.BLOCK));
    }

    @Test
    void a_copy_has_all_disks_of_one_moment_and_an_abandoned_one_leaves_nothing() throws IOException {
        try (DiskSet disks = open("vm", Map.of("data", SIZE))) {
            write(disks.disk("data"), 0, "before");
            disks.keep(temp.resolve("abandoned")).close();
            try (DiskSet.Copy copy = disks.keep(temp.resolve("kept"))) {
                write(disks.disk("data"), 0, "after!");
                copy.finish();
            }
        }
        assertThat(temp.toFile().list()).containsExactlyInAnyOrder("image", "vm", "kept");
        try (DiskSet kept = open("kept", Map.of())) {
            assertThat(read(kept.disk("data"), 0, 6)).isEqualTo("before");
        }
    }

    @Test
    void a_discard_clears_written_blocks_and_marks_no_others() throws IOException {
        try (DiskSet disks = open("vm", Map.of())) {
            write(disks.disk(""), 2 * BlockMap.BLOCK, "data");
            disks.disk("").discard(new Range(0, SIZE));

            assertThat(read(disks, 2 * BlockMap.BLOCK, 4)).isEqualTo("\0\0\0\0");
            assertThat(disks.changed()).containsExactly(new Range(2 * BlockMap.BLOCK, BlockMap.BLOCK));
        }
    }

    @Test
    void a_name_cannot_lead_out_of_the_directory() {
        assertThatThrownBy(() -> open("vm", Map.of("../other", SIZE)))
                .hasMessageContaining("Invalid name of a data disk");
    }
}
