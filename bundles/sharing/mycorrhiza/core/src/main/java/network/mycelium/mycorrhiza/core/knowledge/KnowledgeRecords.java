package network.mycelium.mycorrhiza.core.knowledge;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.core.packet.PacketCodec;
import network.mycelium.mycorrhiza.market.ResourceType;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.KnowledgeRecord;
import network.mycelium.mycorrhiza.mesh.Packet;
import network.mycelium.support.json.Fields;

/// Reads knowledge records from packets. Fields that it does not know stay in the record's description.
public final class KnowledgeRecords {
    /// The rule that orders the values of a named document.
    public static final String VERSION = "version";

    private static final int MAX_PARENTS = 16;
    private static final int MAX_LINEAGE = 256;
    private static final int MAX_NAME = 128;
    /// A version further ahead of its packet would block all later values of the document.
    private static final long MAX_VERSION_LEAD = Duration.ofHours(4).toMillis();

    private KnowledgeRecords() {}

    /// Whether packets of this type carry a record.
    public static boolean carriesRecord(String type) {
        return type.equals(Information.KNOWLEDGE_DISCOVERY) || isDocument(type);
    }

    /// Whether packets of this type set the value of a named document.
    public static boolean isDocument(String type) {
        return type.equals(Information.CONSCIOUSNESS_SYNC);
    }

    /// @throws IllegalArgumentException if the payload is not a valid record
    public static KnowledgeRecord of(Packet packet, boolean pinned) {
        Information information = packet.information();
        Fields fields = Fields.lenient(information.fields());
        fields.real("confidence", 0, 0, 1);
        fields.real("effectiveness", 0, 0, 1);
        if (isDocument(information.type())) {
            fields.object("new_parameters").real("integration_threshold", 0, 0, 1);
            needsValidation(information);
            version(packet);
        }
        List<String> parents = fields.texts("parents", MAX_PARENTS);
        if (!parents.stream().allMatch(PacketCodec::isId)) {
            throw fields.fault("parents", "expected record IDs of 32 hexadecimal digits");
        }
        return new KnowledgeRecord(
                packet.id(),
                packet.sender(),
                packet.created(),
                type(information, fields),
                name(information),
                content(fields),
                parents,
                information.payload(),
                pinned);
    }

    private static ResourceType type(Information information, Fields fields) {
        boolean document = isDocument(information.type());
        boolean pattern = fields.has("pattern_type") || fields.has("pattern_name");
        ResourceType usual = document
                ? ResourceType.CONSCIOUSNESS_STATE
                : pattern ? ResourceType.LEARNED_PATTERNS : ResourceType.KNOWLEDGE_BASE;
        ResourceType type = ResourceType.parse(fields.text("resource_type", usual.key()));
        if (type.mechanism() != ResourceType.Mechanism.RECORD) {
            throw fields.fault("resource_type", type.key() + " is shared by `market share`");
        }
        if (document != (type == ResourceType.CONSCIOUSNESS_STATE)) {
            throw fields.fault("resource_type", "consciousness_sync carries consciousness_state, and no other type");
        }
        return type;
    }

    private static Optional<Cid> content(Fields fields) {
        String cid = fields.text("cid", "");
        if (cid.length() > 2 * MAX_NAME) {
            throw fields.fault("cid", "this is too long for a CID");
        }
        return cid.isEmpty() ? Optional.empty() : Optional.of(Cid.parse(cid));
    }

    /// The name of a record or document. A record may have none.
    ///
    /// @throws IllegalArgumentException if it is invalid
    public static String name(Information information) {
        Fields fields = Fields.lenient(information.fields());
        boolean document = isDocument(information.type());
        String fallback =
                document ? fields.text("sync_type", "") : fields.text("pattern_name", fields.text("pattern_type", ""));
        String name = fields.text("name", fallback);
        if (document && name.isEmpty()) {
            throw fields.fault("name", "a document needs a name or a sync_type");
        }
        if (name.length() > MAX_NAME || name.chars().anyMatch(Character::isISOControl)) {
            throw fields.fault("name", "expected at most %d characters on one line".formatted(MAX_NAME));
        }
        return name;
    }

    /// Whether a document's value takes effect only after the receiving node's operator accepts it.
    public static boolean needsValidation(Information information) {
        return Fields.lenient(information.fields()).truth("validation_required", false);
    }

    /// The position of a value among those of its document: the rule [#VERSION], or else the creation time.
    ///
    /// @throws IllegalArgumentException if the rule is invalid
    public static long version(Packet packet) {
        long created = packet.created().toEpochMilli();
        String version = packet.information().rules().getOrDefault(VERSION, Long.toString(created));
        if (!version.matches("[0-9]{1,18}") || Long.parseLong(version) > created + MAX_VERSION_LEAD) {
            throw new IllegalArgumentException(
                    "Invalid rule version: expected milliseconds since 1970, at most four hours ahead");
        }
        return Long.parseLong(version);
    }

    /// A record and its known ancestors, the nearest first.
    public static List<KnowledgeRecord> lineage(String id, Function<String, Optional<KnowledgeRecord>> records) {
        List<KnowledgeRecord> found = new ArrayList<>();
        Set<String> visited = new HashSet<>(Set.of(id));
        records.apply(id).ifPresent(found::add);
        for (int next = 0; next < found.size(); next++) {
            for (String parent : found.get(next).parents()) {
                if (found.size() < MAX_LINEAGE && visited.add(parent)) {
                    records.apply(parent).ifPresent(found::add);
                }
            }
        }
        return found;
    }
}
