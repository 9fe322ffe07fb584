package network.mycelium.containers.images.document;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageConfig;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.ImageHealth;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.support.json.Fields;

/// Reads the documents of images, as OCI's image specification 1.1 and Docker's second version have them. Whatever
/// stands in them comes from strangers: sizes, counts and types are checked, and unknown fields are skipped.
public final class DocumentReader {
    /// As registries have it.
    public static final int MAX_DOCUMENT = 4 << 20;
    /// Configurations have their whole history in them.
    public static final int MAX_CONFIG = 8 << 20;
    /// More than overlayfs could stack.
    public static final int MAX_LAYERS = 500;

    private static final int MAX_MANIFESTS = 1_000;
    private static final int MAX_ANNOTATIONS = 1_000;
    private static final int MAX_WORDS = 10_000;
    private static final long MAX_BLOB = (1L << 50) - 1;

    private DocumentReader() {}

    /// @param type what it is said to be by who gave it; empty if nobody said
    /// @throws ImageFault if it is neither index nor manifest, or could be taken for both
    public static ImageDocument read(byte[] json, String type) throws ImageFault {
        return ImageJson.object("The image's document", json, MAX_DOCUMENT, fields -> document(fields, type));
    }

    private static ImageDocument document(Fields fields, String type) throws ImageFault {
        String own = fields.text("mediaType", "");
        if (fields.has("fsLayers") || number(fields, "schemaVersion", 2) != 2) {
            throw new ImageFault("The image uses Docker's obsolete schema 1. Push it again with a current tool.");
        }
        boolean index = fields.has("manifests");
        boolean manifest = fields.has("layers") || fields.has("config");
        String known = own.isEmpty() ? type : own;
        // What one program takes for an index and another for a manifest has one digest, yet two contents.
        if (index == manifest
                || MediaTypes.isIndex(known) && !index
                || MediaTypes.isManifest(known) && !manifest
                || MediaTypes.isIndex(type) && !index
                || MediaTypes.isManifest(type) && !manifest) {
            throw new ImageFault("The image's document is ambiguous: it could be an index or a manifest.");
        }
        return index ? index(fields, known) : manifest(fields, known);
    }

    private static ImageDocument index(Fields fields, String type) {
        List<Descriptor> manifests = fields.objects("manifests", MAX_MANIFESTS, DocumentReader::descriptor);
        return new ImageDocument.Index(
                MediaTypes.isIndex(type) ? type : MediaTypes.INDEX,
                fields.text("artifactType", ""),
                manifests,
                subject(fields),
                fields.pairsAsWritten("annotations", MAX_ANNOTATIONS));
    }

    private static Optional<Descriptor> subject(Fields fields) {
        return fields.has("subject") ? Optional.of(descriptor(fields.object("subject"))) : Optional.empty();
    }

    private static ImageDocument manifest(Fields fields, String type) {
        return new ImageDocument.Manifest(
                MediaTypes.isManifest(type) ? type : MediaTypes.MANIFEST,
                fields.text("artifactType", ""),
                descriptor(fields.object("config")),
                fields.objects("layers", MAX_LAYERS, DocumentReader::descriptor),
                subject(fields),
                fields.pairsAsWritten("annotations", MAX_ANNOTATIONS));
    }

    private static Descriptor descriptor(Fields fields) {
        if (!fields.has("size")) {
            throw fields.fault("size", "this field is required");
        }
        long size = fields.whole("size", 0, 0, MAX_BLOB);
        Optional<Platform> platform =
                fields.has("platform") ? Optional.of(platform(fields.object("platform"))) : Optional.empty();
        return new Descriptor(
                fields.text("mediaType", ""),
                digest(fields, "digest", fields.text("digest", "")),
                size,
                platform,
                fields.pairsAsWritten("annotations", MAX_ANNOTATIONS));
    }

    private static Digest digest(Fields fields, String name, String text) {
        try {
            return Digest.parse(text);
        } catch (IllegalArgumentException e) {
            throw fields.fault(name, e.getMessage());
        }
    }

    private static Platform platform(Fields fields) {
        return new Platform(fields.text("os", ""), fields.text("architecture", ""), fields.text("variant", ""));
    }

    /// An image in an archive that `docker save` writes: names of files there.
    public record Saved(String config, List<String> tags, List<String> layers) {}

    /// Reads what `docker save` writes into `manifest.json`.
    public static List<Saved> saved(byte[] json) throws ImageFault {
        return ImageJson.objects(
                "The archive's manifest.json",
                json,
                MAX_DOCUMENT,
                MAX_MANIFESTS,
                image -> new Saved(
                        image.text("Config", ""),
                        image.texts("RepoTags", MAX_MANIFESTS),
                        image.texts("Layers", MAX_LAYERS)));
    }

    /// @throws ImageFault if it is no configuration of an image
    public static ConfigDocument config(byte[] json) throws ImageFault {
        return ImageJson.object("The image's configuration", json, MAX_CONFIG, DocumentReader::config);
    }

    private static ConfigDocument config(Fields fields) {
        Fields config = fields.object("config");
        Map<String, String> environment = new LinkedHashMap<>();
        for (String line : config.texts("Env", MAX_WORDS)) {
            int equals = line.indexOf('=');
            if (equals > 0) {
                environment.put(line.substring(0, equals), line.substring(equals + 1));
            }
        }
        List<Digest> layers = new ArrayList<>();
        for (String layer : fields.object("rootfs").texts("diff_ids", MAX_LAYERS)) {
            layers.add(digest(fields, "rootfs.diff_ids", layer));
        }
        return new ConfigDocument(
                platform(fields),
                new ImageConfig(
                        config.texts("Entrypoint", MAX_WORDS),
                        config.texts("Cmd", MAX_WORDS),
                        environment,
                        config.text("WorkingDir", ""),
                        config.text("User", ""),
                        set(config, "ExposedPorts"),
                        set(config, "Volumes"),
                        config.text("StopSignal", ""),
                        health(config)),
                layers);
    }

    private static Optional<ImageHealth> health(Fields config) {
        Fields check = config.object("Healthcheck");
        List<String> test = check.texts("Test", MAX_WORDS);
        if (test.size() < 2 || !List.of("CMD", "CMD-SHELL").contains(test.getFirst())) {
            return Optional.empty();
        }
        List<String> command = new ArrayList<>();
        if (test.getFirst().equals("CMD-SHELL")) {
            List<String> shell = config.texts("Shell", MAX_WORDS);
            command.addAll(shell.isEmpty() ? List.of("/bin/sh", "-c") : shell);
        }
        command.addAll(test.subList(1, test.size()));
        long usual = Duration.ofSeconds(30).toNanos();
        return Optional.of(new ImageHealth(
                List.copyOf(command),
                Duration.ofNanos(positive(check, "Interval", usual)),
                Duration.ofNanos(positive(check, "Timeout", usual)),
                Duration.ofNanos(positive(check, "StartPeriod", 0)),
                positive(check, "Retries", 3)));
    }

    /// Docker writes 0 for a default.
    private static long positive(Fields fields, String name, long otherwise) {
        long number = number(fields, name, 0);
        return number > 0 ? number : otherwise;
    }

    private static long number(Fields fields, String name, long otherwise) {
        return fields.whole(name, otherwise, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /// Go programs write a set as the field names of an object.
    private static List<String> set(Fields fields, String name) {
        return fields.names(name, MAX_WORDS).stream().sorted().toList();
    }
}
