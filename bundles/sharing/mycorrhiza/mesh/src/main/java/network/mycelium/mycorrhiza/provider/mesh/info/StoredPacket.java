package network.mycelium.mycorrhiza.provider.mesh.info;

import java.time.Instant;
import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.knowledge.KnowledgeRecords;
import network.mycelium.mycorrhiza.core.packet.SignedPacket;
import network.mycelium.mycorrhiza.mesh.KnowledgeRecord;
import network.mycelium.mycorrhiza.mesh.Packet;

/// A packet in the node's database.
///
/// @param received by this node's clock
/// @param held whether it is a document's value that waits for `info accept`
/// @param problem why no handler got it; empty if it is valid
record StoredPacket(
        SignedPacket signed, List<PeerId> path, Instant received, boolean pinned, boolean held, String problem) {
    Packet packet() {
        return signed.toPacket(path);
    }

    boolean isRecord() {
        return problem.isEmpty()
                && KnowledgeRecords.carriesRecord(signed.information().type());
    }

    KnowledgeRecord record() {
        return KnowledgeRecords.of(packet(), pinned);
    }
}
