package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.containers.provider.machine.compat.LegacyDisks;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;

/// One disk of a VM on this node, as the file `about` in its directory describes it.
///
/// @param id what operators call it; it starts with a hash of the image reference
/// @param image the reference of its image; empty for a disk that an older version wrote
public record StoredDisk(Path folder, String id, String image, State state, Lineage lineage) {
    /// Characters of the image hash in the name of a disk's directory.
    static final int IMAGE_HASH = 16;

    private static final int ID_PREFIX = 8;
    private static final int ID_SUFFIX = 6;
    static final String ABOUT = "about";

    enum State {
        /// It is being created or copied, and is useless after a crash.
        INCOMPLETE,
        /// A standby received all of it.
        COPY,
        /// A VM ran from it on this node.
        ORIGINAL
    }

    /// Where the content of a disk comes from. A copy has the lineage of its source.
    ///
    /// @param order the last operator's order that was carried out, or empty
    /// @param run random ID of the last start of a VM from it; empty if unknown
    /// @param ancestors earlier runs of which it has every acknowledged write, the oldest first
    record Lineage(String order, String run, List<String> ancestors) {
        static final Lineage NONE = new Lineage("", "", List.of());

        private static final int MAX_ANCESTORS = 64;

        /// @param isWhole whether the disk has all acknowledged writes of the last run
        Lineage next(String newOrder, String newRun, boolean isWhole) {
            List<String> all = isWhole && !run.isEmpty()
                    ? Stream.concat(ancestors.stream(), Stream.of(run)).toList()
                    : ancestors;
            return new Lineage(newOrder, newRun, all.subList(Math.max(0, all.size() - MAX_ANCESTORS), all.size()));
        }

        Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("order", order);
            fields.put("run", run);
            fields.put("ancestors", ancestors);
            return fields;
        }

        static Lineage of(Map<?, ?> fields) {
            return fields.get("order") instanceof String order
                            && fields.get("run") instanceof String run
                            && fields.get("ancestors") instanceof List<?> ancestors
                    ? new Lineage(
                            order, run, ancestors.stream().map(String::valueOf).toList())
                    : NONE;
        }
    }

    private static String hash(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }

    static String folderName(String image) {
        return hash(image).substring(0, IMAGE_HASH);
    }

    /// @param unique differs between all disks of the network
    static String id(Path folder, String unique) {
        return folder.getFileName().toString().substring(0, ID_PREFIX) + "-"
                + hash(unique).substring(0, ID_SUFFIX);
    }

    /// Whether the disk with this ID was created from that image.
    public static boolean isOf(String id, String image) {
        return id.startsWith(hash(image).substring(0, ID_PREFIX));
    }

    StoredDisk as(State newState, Lineage newLineage) {
        return new StoredDisk(folder, id, image, newState, newLineage);
    }

    void write() throws IOException {
        Map<String, Object> fields = lineage.fields();
        fields.put("id", id);
        fields.put("image", image);
        fields.put("state", state.name().toLowerCase(Locale.ROOT));
        AtomicFiles.write(folder.resolve(ABOUT), Json.write(fields));
    }

    /// @param node this node's peer ID
    static StoredDisk read(Path folder, String node) throws IOException {
        Path about = folder.resolve(ABOUT);
        if (!Files.exists(about)) {
            State unlessCopy = LegacyDisks.isOriginal(folder) ? State.ORIGINAL : State.INCOMPLETE;
            return new StoredDisk(
                    folder,
                    id(folder, node + folder.getParent().getFileName() + folder.getFileName()),
                    "",
                    LegacyDisks.isCopy(folder) ? State.COPY : unlessCopy,
                    Lineage.NONE);
        }
        String damaged = "%s is damaged. Remove it: the disk beside it stays usable".formatted(about);
        try {
            if (JsonText.parse(Files.readString(about)) instanceof Map<?, ?> fields
                    && fields.get("id") instanceof String id
                    && fields.get("image") instanceof String image
                    && fields.get("state") instanceof String state) {
                return new StoredDisk(
                        folder, id, image, State.valueOf(state.toUpperCase(Locale.ROOT)), Lineage.of(fields));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(damaged, e);
        }
        throw new IOException(damaged);
    }
}
