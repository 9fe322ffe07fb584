package network.mycelium.mycorrhiza.provider.mesh.info;

import network.mycelium.mycorrhiza.core.knowledge.KnowledgeRecords;
import network.mycelium.mycorrhiza.core.knowledge.ResourceQuery;
import network.mycelium.mycorrhiza.core.knowledge.ThreatAlert;
import network.mycelium.mycorrhiza.core.poll.Poll;
import network.mycelium.mycorrhiza.core.poll.Vote;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.Packet;

/// What the store derives from a valid packet.
///
/// @param subject the name of a document, or the poll of a vote; else empty
/// @param version orders the values of a document
/// @param lasting whether it is stored apart from ordinary packets, which then cannot displace it
record PacketIndex(String subject, long version, boolean lasting, boolean held) {
    static final PacketIndex PLAIN = new PacketIndex("", 0, false, false);

    /// Checks the payload against the schema of its type. A payload of an unknown type is always valid.
    ///
    /// @throws IllegalArgumentException if it is invalid
    static PacketIndex of(Packet packet) {
        Information information = packet.information();
        return switch (information.type()) {
            case Information.KNOWLEDGE_DISCOVERY ->
                new PacketIndex(KnowledgeRecords.of(packet, false).name(), 0, true, false);
            case Information.CONSCIOUSNESS_SYNC ->
                new PacketIndex(
                        KnowledgeRecords.of(packet, false).name(),
                        KnowledgeRecords.version(packet),
                        true,
                        KnowledgeRecords.needsValidation(information));
            case Poll.TYPE -> {
                Poll.of(information);
                yield new PacketIndex("", 0, true, false);
            }
            case Vote.TYPE -> new PacketIndex(Vote.of(information).poll(), 0, true, false);
            case Information.THREAT_ALERT -> {
                ThreatAlert.of(information);
                yield PLAIN;
            }
            case Information.RESOURCE_DISCOVERY -> {
                ResourceQuery.of(information);
                yield PLAIN;
            }
            default -> PLAIN;
        };
    }
}
