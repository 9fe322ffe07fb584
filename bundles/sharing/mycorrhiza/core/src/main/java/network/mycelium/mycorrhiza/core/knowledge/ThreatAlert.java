package network.mycelium.mycorrhiza.core.knowledge;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.mycorrhiza.core.packet.SignedPacket;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.PacketPriority;
import network.mycelium.support.json.Fields;

/// The payload of a `threat_alert` packet.
///
/// @param severity a word or a number, as the sender wrote it
/// @param evidenceKind empty if the alert has no evidence
/// @param evidence envelopes in Base64
public record ThreatAlert(String threatType, String severity, String evidenceKind, List<String> evidence) {
    /// The kind of evidence that consists of two votes of one member in one layer of a poll.
    public static final String CONFLICTING_VOTES = "conflicting_votes";

    private static final int MAX_EVIDENCE = 16;

    /// @throws IllegalArgumentException if the payload is invalid
    public static ThreatAlert of(Information information) {
        Map<String, Object> values = information.fields();
        Fields fields = Fields.lenient(values);
        String type = fields.text("threat_type", "");
        if (type.isEmpty()) {
            throw fields.fault("threat_type", "this field is required");
        }
        Object severity = Objects.requireNonNullElse(values.get("severity"), "unknown");
        if (!(severity instanceof String || severity instanceof Number)) {
            throw fields.fault("severity", "expected text or a number");
        }
        // Other forms of evidence are for people to read.
        Fields evidence =
                values.get("evidence") instanceof Map<?, ?> map ? Fields.lenient(map) : Fields.lenient(Map.of());
        boolean known = evidence.isText("kind", CONFLICTING_VOTES);
        return new ThreatAlert(
                type,
                severity.toString(),
                known ? CONFLICTING_VOTES : "",
                known ? evidence.texts("packets", MAX_EVIDENCE) : List.of());
    }

    /// An urgent alert for all members that carries two conflicting votes.
    public static Information ofConflict(SignedPacket first, SignedPacket second) {
        List<String> packets =
                Stream.of(first, second).map(SignedPacket::base64).toList();
        return Information.of(
                        Information.THREAT_ALERT,
                        Map.of(
                                "threat_type",
                                CONFLICTING_VOTES,
                                "severity",
                                "medium",
                                "evidence",
                                new TreeMap<>(Map.of("kind", CONFLICTING_VOTES, "packets", packets))))
                .withPriority(PacketPriority.URGENT);
    }
}
