package network.mycelium.testkit.images;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// Writes an OCI layout document by document, and so also one that lies.
public final class LayoutMaker {
    public static final String INDEX = "application/vnd.oci.image.index.v1+json";

    private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    private static final String CONFIG = "application/vnd.oci.image.config.v1+json";
    private static final String LAYER = "application/vnd.oci.image.layer.v1.tar";

    private final Path folder;

    /// @param folder is created if needed
    public LayoutMaker(Path folder) throws IOException {
        this.folder = folder;
        Files.createDirectories(folder.resolve("blobs/sha256"));
        Files.writeString(folder.resolve("oci-layout"), "{\"imageLayoutVersion\":\"1.0.0\"}");
    }

    public static String digest(byte[] content) {
        try {
            return "sha256:"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /// A descriptor, whether that blob is there or not.
    public static String described(String type, String digest, long size) {
        return "{\"mediaType\":\"%s\",\"digest\":\"%s\",\"size\":%d}".formatted(type, digest, size);
    }

    /// As a platform is written within a document.
    public static String platform(String architecture) {
        return "\"os\":\"linux\",\"architecture\":\"%s\"".formatted(architecture);
    }

    /// Writes a blob under a digest that need not be its own.
    public void put(String digest, byte[] content) throws IOException {
        Files.write(folder.resolve("blobs").resolve(digest.replace(':', '/')), content);
    }

    /// @return its descriptor
    public String blob(String type, byte[] content) throws IOException {
        put(digest(content), content);
        return described(type, digest(content), content.length);
    }

    /// An index within the layout.
    ///
    /// @param descriptors of what it lists, with commas between them
    /// @return its descriptor
    public String index(String descriptors) throws IOException {
        return blob(INDEX, list(descriptors).getBytes(UTF_8));
    }

    /// An index that lists itself.
    ///
    /// @return its descriptor
    public String itself() throws IOException {
        String self = digest("self".getBytes(UTF_8));
        // Numbers of three digits each, so the size is right.
        int size = list(described(INDEX, self, 100)).length();
        put(self, list(described(INDEX, self, size)).getBytes(UTF_8));
        return described(INDEX, self, size);
    }

    /// @param layer an archive
    /// @param content digest of the archive when it is not packed, as the configuration tells it
    /// @return descriptor of the manifest
    public String image(String architecture, byte[] layer, String content) throws IOException {
        String config = "{%s,\"config\":{\"Cmd\":[\"sh\"]},\"rootfs\":{\"type\":\"layers\",\"diff_ids\":[\"%s\"]}}"
                .formatted(platform(architecture), content);
        String manifest = "{\"schemaVersion\":2,\"config\":%s,\"layers\":[%s]}"
                .formatted(blob(CONFIG, config.getBytes(UTF_8)), blob(LAYER, layer));
        return blob(MANIFEST, manifest.getBytes(UTF_8));
    }

    /// Has the layout begin with what is described.
    ///
    /// @return its directory
    public Path of(String descriptor) throws IOException {
        Files.writeString(folder.resolve("index.json"), list(descriptor));
        return folder;
    }

    private static String list(String descriptors) {
        return "{\"schemaVersion\":2,\"manifests\":[%s]}".formatted(descriptors);
    }
}
