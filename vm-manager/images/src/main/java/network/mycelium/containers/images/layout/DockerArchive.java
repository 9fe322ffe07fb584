package network.mycelium.containers.images.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.images.document.DocumentReader;
import network.mycelium.containers.images.document.DocumentReader.Saved;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.fetch.Origin;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.unpack.Compression;
import network.mycelium.node.command.Json;

/// The output of `docker save`, unpacked into a directory. It lacks a registry manifest, so this class creates one. Not
/// thread-safe.
final class DockerArchive implements Origin {
    private static final String LIST = "manifest.json";
    private static final Pattern NAMED_BY_DIGEST = Pattern.compile("(?:.*[/:])?([0-9a-f]{64})(?:\\.json)?");

    private final Inside folder;
    private final String name;
    private final Map<Digest, Path> blobs = new HashMap<>();

    /// @param name for messages
    DockerArchive(Path folder, String name) throws IOException {
        this.folder = new Inside(folder);
        this.name = name;
    }

    static boolean is(Path folder) {
        return Files.isRegularFile(folder.resolve(LIST));
    }

    @Override
    public Optional<Found> find(Reference reference) throws IOException {
        Saved image = choose(DocumentReader.saved(folder.read(LIST, DocumentReader.MAX_DOCUMENT)), reference);
        List<Object> layers = new ArrayList<>();
        for (String layer : image.layers()) {
            layers.add(blob(layer, MediaTypes.LAYER));
        }
        verify(image);
        Map<String, Object> manifest = new LinkedHashMap<>();
        manifest.put("schemaVersion", 2);
        manifest.put("mediaType", MediaTypes.MANIFEST);
        manifest.put("config", blob(image.config(), MediaTypes.CONFIG));
        manifest.put("layers", layers);
        byte[] json = Json.write(manifest).getBytes(UTF_8);
        return Optional.of(
                new Found(new Descriptor(MediaTypes.MANIFEST, Digest.of(json), json.length), Optional.of(json)));
    }

    /// The manifest is made from the files, so it would vouch for damaged ones. The configuration has the digests of
    /// the layers, and is named after its own.
    private void verify(Saved image) throws IOException {
        byte[] config = folder.read(image.config(), DocumentReader.MAX_CONFIG);
        Matcher named = NAMED_BY_DIGEST.matcher(image.config());
        if (named.matches() && !new Digest(named.group(1)).matches(config)) {
            throw damaged(image.config());
        }
        List<Digest> expected = DocumentReader.config(config).layers();
        for (int i = 0; i < Math.min(expected.size(), image.layers().size()); i++) {
            String layer = image.layers().get(i);
            try (InputStream packed = Files.newInputStream(folder.file(layer).orElseThrow());
                    InputStream tar = Compression.unpacked(packed)) {
                if (!expected.get(i).recomputed(tar).equals(expected.get(i))) {
                    throw damaged(layer);
                }
            }
        }
    }

    private ImageFault damaged(String file) {
        return new ImageFault(
                "%s is damaged: %s does not match its digest. Save the image again.".formatted(name, file));
    }

    private Saved choose(List<Saved> images, Reference reference) throws ImageFault {
        if (images.size() == 1) {
            return images.getFirst();
        }
        return images.stream()
                .filter(image -> image.tags().contains(reference.toString())
                        || image.tags().contains(reference.familiar())
                        || image.tags().contains(reference.familiar() + ":" + reference.tag()))
                .findFirst()
                .orElseThrow(() -> new ImageFault("%s has %d images, so name one of them: %s."
                        .formatted(
                                name,
                                images.size(),
                                images.stream()
                                        .flatMap(image -> image.tags().stream())
                                        .limit(20)
                                        .toList())));
    }

    private Map<String, Object> blob(String file, String type) throws IOException {
        Path path = folder.file(file).orElseThrow(() -> new ImageFault("%s lacks %s.".formatted(name, file)));
        MessageDigest algorithm = Digest.algorithm();
        try (var out = new DigestOutputStream(OutputStream.nullOutputStream(), algorithm)) {
            Files.copy(path, out);
        }
        Digest digest = Digest.of(algorithm);
        blobs.put(digest, path);
        return Map.of("mediaType", type, "digest", digest.toString(), "size", Files.size(path));
    }

    @Override
    public Optional<InputStream> open(Reference reference, Descriptor blob, long offset) throws IOException {
        Path file = blobs.get(blob.digest());
        if (file == null) {
            return Optional.empty();
        }
        InputStream in = Files.newInputStream(file);
        in.skipNBytes(offset);
        return Optional.of(in);
    }

    @Override
    public String toString() {
        return name;
    }
}
