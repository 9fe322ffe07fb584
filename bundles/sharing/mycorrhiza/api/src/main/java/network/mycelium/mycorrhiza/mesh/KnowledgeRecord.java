package network.mycelium.mycorrhiza.mesh;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.market.ResourceType;

/// A signed description of shared content. It is the payload of a packet of the type `knowledge_discovery` or
/// `consciousness_sync`.
///
/// @param id the ID of that packet
/// @param type one of the five types whose mechanism is a record
/// @param content empty if the description is all that the author shares
/// @param parents the IDs of the records that this one derives from
/// @param description the whole payload, a JSON object
/// @param pinned whether this node has pinned the content for this record
public record KnowledgeRecord(
        String id,
        PeerId author,
        Instant created,
        ResourceType type,
        String name,
        Optional<Cid> content,
        List<String> parents,
        String description,
        boolean pinned) {
    public KnowledgeRecord {
        parents = List.copyOf(parents);
    }

    /// The information that announces content, for all members. Pass it to [Propagation#send].
    ///
    /// @param details further fields of the payload, such as `confidence`
    /// @throws IllegalArgumentException if the payload is too large
    public static Information announcement(
            ResourceType type, String name, Cid content, List<String> parents, Map<String, ?> details) {
        Map<String, Object> fields = new TreeMap<>(details);
        fields.put("resource_type", type.key());
        fields.put("name", name);
        fields.put("cid", content.toString());
        fields.put("parents", parents);
        boolean state = type == ResourceType.CONSCIOUSNESS_STATE;
        return Information.of(state ? Information.CONSCIOUSNESS_SYNC : Information.KNOWLEDGE_DISCOVERY, fields);
    }
}
