package network.mycelium.mycorrhiza.provider.mesh.info;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.knowledge.ThreatAlert;
import network.mycelium.mycorrhiza.core.packet.PacketCodec;
import network.mycelium.mycorrhiza.core.packet.SignedPacket;
import network.mycelium.mycorrhiza.core.poll.Vote;
import network.mycelium.mycorrhiza.mesh.Packet;
import network.mycelium.node.event.NodeEvent;
import network.mycelium.support.json.Fields;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Outcome;

/// Raises an event for each alert, and changes trust only for evidence that this node has checked itself.
final class AlertHandler {
    /// Older evidence is ignored, so the record of counted offences is bounded.
    private static final int EVIDENCE_DAYS = 30;

    private final PacketCodec codec;
    private final PacketStore store;
    private final OptionalServices services;

    AlertHandler(PacketCodec codec, PacketStore store, OptionalServices services) {
        this.codec = codec;
        this.store = store;
        this.services = services;
    }

    void handle(Packet packet) {
        ThreatAlert alert = ThreatAlert.of(packet.information());
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("id", packet.id());
        data.put("sender", packet.sender().toString());
        data.put("threat_type", Fields.shown(alert.threatType()));
        data.put("severity", Fields.shown(alert.severity()));
        data.put("evidence", "none");
        if (!alert.evidenceKind().isEmpty()) {
            Optional<SignedPacket> proven = conflictingVote(alert.evidence());
            data.put("evidence", proven.isPresent() ? "verified" : "false");
            proven.ifPresentOrElse(
                    vote -> {
                        data.put("offender", vote.sender().toString());
                        countOffence(vote);
                    },
                    () -> report(packet.sender(), Aspect.ACCURACY, "sent false evidence in the alert " + packet.id()));
        }
        services.raise(NodeEvent.now("threat-alert", data));
    }

    /// The earlier of two votes that prove a conflict; empty if they prove nothing.
    private Optional<SignedPacket> conflictingVote(List<String> evidence) {
        if (evidence.size() != 2) {
            return Optional.empty();
        }
        try {
            SignedPacket first = codec.open(evidence.getFirst());
            SignedPacket second = codec.open(evidence.getLast());
            return Vote.conflict(first, second) ? Optional.of(earlier(first, second)) : Optional.empty();
        } catch (IllegalArgumentException forged) {
            return Optional.empty();
        }
    }

    static SignedPacket earlier(SignedPacket first, SignedPacket second) {
        return first.created() <= second.created() ? first : second;
    }

    /// Counts one conflict per member and day, however often its evidence is sent.
    void countOffence(SignedPacket vote) {
        long today = TimeUnit.MILLISECONDS.toDays(System.currentTimeMillis());
        long day = TimeUnit.MILLISECONDS.toDays(vote.created());
        boolean recent = day >= today - EVIDENCE_DAYS && day <= today + 1;
        if (recent && services.trust().isPresent() && store.addOffence(vote.sender(), day, today - EVIDENCE_DAYS)) {
            String poll = Vote.of(vote.information()).poll();
            report(vote.sender(), Aspect.COMPLIANCE, "signed conflicting votes in the poll " + poll);
        }
    }

    private void report(PeerId subject, Aspect aspect, String what) {
        services.trust().ifPresent(trust -> trust.report(subject, aspect, Outcome.WRONG, what));
    }
}
