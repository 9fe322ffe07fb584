package network.mycelium.containers.machines.qemu.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.machines.qemu.Lab;
import network.mycelium.containers.machines.qemu.spec.Boot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineImagesTest {
    private static final long LARGEST = 64 << 20;

    @TempDir
    Path folder;

    private MachineImages images;
    private Path disk;

    @BeforeEach
    void image() throws IOException {
        images = new MachineImages(folder.resolve("kept"), Lab.settings(folder), LARGEST);
        disk = Files.createDirectories(folder.resolve("layer/disk"));
    }

    private Boot boot() throws IOException {
        return images.boot(List.of(folder.resolve("layer")));
    }

    private String refusal() {
        return assertThrows(IOException.class, this::boot).getMessage();
    }

    /// The head of a qcow2 of version 3.
    private void qcow2(long backing, int encryption, long size, long features) throws IOException {
        var header = ByteBuffer.allocate(104).putInt(0x514649FB).putInt(3).putLong(backing);
        Files.write(
                disk.resolve("evil.img"),
                header.putLong(24, size)
                        .putInt(32, encryption)
                        .putLong(72, features)
                        .array());
    }

    @Test
    void a_raw_disk_is_used_as_it_is_with_the_kernel_beside_it() throws Exception {
        Files.write(disk.resolve("disk.img"), new byte[512]);
        assertEquals(Boot.of(disk.resolve("disk.img")), boot());
        Files.write(disk.resolve("kernel"), new byte[1]);
        Files.writeString(disk.resolve("arguments"), "console=ttyS0\n");
        assertEquals(
                new Boot(
                        disk.resolve("disk.img"),
                        Optional.of(disk.resolve("kernel")),
                        Optional.empty(),
                        "console=ttyS0"),
                boot());
    }

    @Test
    void a_qcow2_disk_is_made_raw_once() throws Exception {
        Path raw = Files.write(folder.resolve("raw"), new byte[1 << 20]);
        Files.writeString(raw, "here it begins", java.nio.file.StandardOpenOption.WRITE);
        var command = List.of(
                "qemu-img",
                "convert",
                "-c",
                "-O",
                "qcow2",
                raw.toString(),
                disk.resolve("disk.qcow2").toString());
        assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor());
        Path made = boot().disk();
        assertEquals(-1, Files.mismatch(raw, made));
        Files.writeString(made, "kept");
        assertEquals("kept", Files.readString(boot().disk()));
    }

    @Test
    void hostile_disks_are_refused_before_anybody_opens_them() throws Exception {
        qcow2(104, 0, 1 << 20, 0);
        assertTrue(refusal().startsWith("The image's disk evil.img needs another file, which is not allowed"));
        qcow2(0, 0, 1 << 20, 4);
        assertTrue(refusal().contains("needs another file"));
        qcow2(0, 1, 1 << 20, 0);
        assertTrue(refusal().contains("is encrypted"));
        qcow2(0, 0, 1L << 62, 0);
        assertEquals(
                "The image's disk evil.img has 4611686018427387904 bytes; expected 1 to 67108864 bytes", refusal());
        // All else is wrong with it, too.
        qcow2(0, 0, 1 << 20, 0);
        assertTrue(refusal().startsWith("The image's disk evil.img cannot be read: qemu-img: "), refusal());
        Files.writeString(disk.resolve("evil.img"), "KDMV");
        assertTrue(refusal().contains("is a VMDK"));
    }

    @Test
    void an_image_has_one_disk_and_no_links() throws Exception {
        assertEquals("A VM image must have one disk in /disk, but this one has none", refusal());
        Files.createSymbolicLink(disk.resolve("disk.img"), Path.of("/etc/passwd"));
        assertEquals("A VM image must have one disk in /disk, but this one has none", refusal());
        Files.write(disk.resolve("a.img"), new byte[1]);
        Files.write(disk.resolve("b.img"), new byte[1]);
        assertEquals("A VM image must have one disk in /disk, but this one has a.img, b.img", refusal());
    }
}
