package network.mycelium.containers.core.mirror;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.document.Document;
import network.mycelium.node.command.Json;
import network.mycelium.support.json.Fields;

/// What the primary spore stores of a replicated volume. It changes only by compare-and-set.
///
/// @param version grows with each change, and is the writer's fencing token
/// @param writer peer ID of the node that opened the volume last; empty after [#force]
/// @param members the nodes that have a copy, or are getting one
/// @param inSync the members that have every write that a flush acknowledged
/// @param forced the version at which an operator last accepted a loss; 0 if none did
public record VolumeRecord(
        long version, long bytes, String writer, List<String> members, List<String> inSync, long forced) {
    /// Of a volume that was never created.
    public static final VolumeRecord NONE = new VolumeRecord(0, 0, "", List.of(), List.of(), 0);

    /// The most copies, including those that are being built or replaced.
    public static final int MAX_MEMBERS = 16;

    private static final long MAX_NUMBER = 1L << 53;

    public VolumeRecord {
        members = List.copyOf(members);
        inSync = List.copyOf(inSync);
    }

    /// False before the volume is created, and after it is removed.
    public boolean exists() {
        return !members.isEmpty();
    }

    /// The volume is new, and its first copy is on this node.
    public VolumeRecord create(String node, long size) {
        return new VolumeRecord(version + 1, size, node, List.of(node), List.of(node), 0);
    }

    /// Whether a node may become the writer with the copy that it has. A copy that has seen a later version shows
    /// that the record was restored from a backup, and may name the wrong nodes.
    public boolean permits(String node, CopyState copy) {
        return inSync.contains(node) && copy.complete() && copy.version() <= version;
    }

    /// @param size a smaller one than the present size has no effect
    public VolumeRecord takeOver(String node, long size) {
        return new VolumeRecord(version + 1, Math.max(bytes, size), node, members, inSync, forced);
    }

    VolumeRecord with(Collection<String> nextMembers, Collection<String> nextInSync) {
        return new VolumeRecord(version + 1, bytes, writer, List.copyOf(nextMembers), List.copyOf(nextInSync), forced);
    }

    /// A copy has a later version, so nobody knows which copies are in sync.
    public VolumeRecord distrust() {
        return with(members, List.of());
    }

    /// One node's copy is the volume from now on, whatever it lacks.
    ///
    /// @param nowMillis the time of day, which exceeds the versions of a record that was lost
    public VolumeRecord force(String node, long size, long nowMillis) {
        long next = Math.max(version + 1, nowMillis);
        return new VolumeRecord(next, size, "", List.of(node), List.of(node), next);
    }

    /// Whether a node's copy may have writes that [#force] gave up, so that it must not be overwritten.
    public boolean abandons(String node, CopyState copy) {
        return copy.complete() && copy.version() < forced && !inSync.contains(node);
    }

    /// The record stays, so that absent nodes learn of the removal.
    ///
    /// @param nowMillis as for [#force]
    public VolumeRecord remove(long nowMillis) {
        return new VolumeRecord(Math.max(version + 1, nowMillis), 0, "", List.of(), List.of(), 0);
    }

    /// @param present gives the peer ID of a node that may have changed its key
    public VolumeRecord renamed(UnaryOperator<String> present) {
        return new VolumeRecord(
                version,
                bytes,
                present.apply(writer),
                members.stream().map(present).distinct().toList(),
                inSync.stream().map(present).distinct().toList(),
                forced);
    }

    /// As JSON.
    public String text() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("version", version);
        fields.put("bytes", bytes);
        fields.put("writer", writer);
        fields.put("members", members);
        fields.put("inSync", inSync);
        fields.put("forced", forced);
        return Json.write(fields);
    }

    /// @throws IllegalArgumentException if it is not what [#text] writes
    public static VolumeRecord parse(String text) {
        Fields fields = Fields.of(Document.fieldsOf(text), new ArrayList<>());
        var record = new VolumeRecord(
                fields.whole("version", 0, 1, MAX_NUMBER),
                fields.whole("bytes", 0, 0, (long) Mirroring.MAX_GIB << 30),
                fields.text("writer", ""),
                fields.texts("members", MAX_MEMBERS),
                fields.texts("inSync", MAX_MEMBERS),
                fields.whole("forced", 0, 0, MAX_NUMBER));
        // Read as a removal, a mistyped value would delete the copies.
        if (record.version == 0 || !fields.has("members") || !record.members.containsAll(record.inSync)) {
            throw new IllegalArgumentException("expected a version, and members that include those in sync");
        }
        return record;
    }
}
