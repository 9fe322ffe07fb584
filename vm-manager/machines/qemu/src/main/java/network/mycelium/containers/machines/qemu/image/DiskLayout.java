package network.mycelium.containers.machines.qemu.image;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import network.mycelium.files.Sha256;

/// Wraps a disk file in an OCI image layout. The same content always gives the same digest, so deploying a file again
/// changes nothing. That is why the layer is not compressed.
public final class DiskLayout {
    private static final String TYPE = "application/vnd.oci.image.";
    private static final int BLOCK = 512;
    private static final long LARGEST_OCTAL = (1L << 33) - 1;

    private DiskLayout() {}

    /// @param disk raw or qcow2
    /// @param architecture of the guest, such as `arm64`
    /// @param layout an empty directory
    /// @param largest bytes of a virtual disk
    /// @return the SHA-256 of the layer
    /// @throws IOException if no VM may boot from the file
    public static String write(Path disk, String architecture, Path layout, long largest) throws IOException {
        DiskFile.requireComplete(disk, disk.toString(), Format.of(disk, disk.toString(), largest));
        DiskFile.verifyChecksum(disk);
        Path blobs = Files.createDirectories(layout.resolve("blobs/sha256"));
        Path tar = blobs.resolve("layer");
        String layer = archive(disk, tar);
        Files.move(tar, blobs.resolve(layer));
        String config = """
                {"architecture":"%s","os":"linux","config":{},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}
                """.formatted(architecture, layer);
        String manifest =
                """
                {"schemaVersion":2,"mediaType":"%smanifest.v1+json","config":%s,"layers":[%s]}
                """.formatted(TYPE, add(blobs, "config.v1+json", config), descriptor(blobs, "layer.v1.tar", layer));
        Files.writeString(layout.resolve("index.json"), """
                {"schemaVersion":2,"manifests":[%s]}
                """.formatted(add(blobs, "manifest.v1+json", manifest)));
        Files.writeString(layout.resolve("oci-layout"), "{\"imageLayoutVersion\":\"1.0.0\"}");
        return layer;
    }

    private static String add(Path blobs, String type, String json) throws IOException {
        String digest = Sha256.of(json.getBytes(StandardCharsets.UTF_8));
        Files.writeString(blobs.resolve(digest), json);
        return descriptor(blobs, type, digest);
    }

    private static String descriptor(Path blobs, String type, String digest) throws IOException {
        return "{\"mediaType\":\"%s%s\",\"digest\":\"sha256:%s\",\"size\":%s}"
                .formatted(TYPE, type, digest, Files.size(blobs.resolve(digest)));
    }

    private static String archive(Path disk, Path tar) throws IOException {
        long size = Files.size(disk);
        MessageDigest digest = Sha256.start();
        try (var out = new DigestOutputStream(Files.newOutputStream(tar), digest)) {
            out.write(header("disk/", '5', 0));
            out.write(header("disk/disk.img", '0', size));
            if (Files.copy(disk, out) != size) {
                throw new IOException(disk + " changed while it was read");
            }
            out.write(new byte[Math.floorMod(-size, BLOCK) + 2 * BLOCK]);
        }
        return Sha256.finish(digest);
    }

    /// A ustar header, with a binary size if that has no room in octal.
    static byte[] header(String name, char type, long size) {
        ByteBuffer header = ByteBuffer.allocate(BLOCK)
                .put(0, ascii(name))
                .put(100, octal(type == '5' ? 0b111_101_101 : 0b110_100_100, 7))
                .put(108, octal(0, 7))
                .put(116, octal(0, 7))
                .put(136, octal(0, 11))
                .put(148, ascii(" ".repeat(8)))
                .put(156, (byte) type)
                .put(257, ascii("ustar"))
                .put(263, ascii("00"));
        if (size > LARGEST_OCTAL) {
            header.put(124, (byte) 0x80).putLong(128, size);
        } else {
            header.put(124, octal(size, 11));
        }
        int sum = 0;
        for (byte each : header.array()) {
            sum += Byte.toUnsignedInt(each);
        }
        return header.put(148, octal(sum, 6)).put(154, (byte) 0).array();
    }

    private static byte[] octal(long value, int digits) {
        String text = Long.toOctalString(value);
        return ascii("0".repeat(digits - text.length()) + text);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
