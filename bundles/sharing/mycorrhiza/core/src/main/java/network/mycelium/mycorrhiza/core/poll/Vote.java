package network.mycelium.mycorrhiza.core.poll;

import java.util.Map;
import network.mycelium.mycorrhiza.core.packet.PacketCodec;
import network.mycelium.mycorrhiza.core.packet.SignedPacket;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.support.json.Fields;

/// The payload of a `poll_vote` packet. The voter is the packet's sender.
///
/// @param poll the ID of the poll's packet
/// @param layer from 1
public record Vote(String poll, int layer, String option) {
    /// The packet type.
    public static final String TYPE = "poll_vote";

    /// Two votes fit into one alert.
    private static final int MAX_PAYLOAD = 1024;

    /// @throws IllegalArgumentException if the information is not a valid vote
    public static Vote of(Information information) {
        if (!information.type().equals(TYPE) || information.payload().length() > MAX_PAYLOAD) {
            throw new IllegalArgumentException("The packet is not a vote of at most 1,024 characters");
        }
        Fields fields = Fields.lenient(information.fields());
        String poll = fields.text("poll", "");
        if (!PacketCodec.isId(poll)) {
            throw fields.fault("poll", "expected an ID of 32 hexadecimal digits");
        }
        return new Vote(poll, fields.number("layer", 1, 1, Poll.MAX_LAYERS), fields.text("option", ""));
    }

    /// The packet that casts the vote.
    public Information toInformation() {
        return Information.of(TYPE, Map.of("poll", poll, "layer", layer, "option", option))
                .withAcknowledged(true);
    }

    /// Whether one member signed different votes for the same layer of a poll, which no correct node does.
    ///
    /// @throws IllegalArgumentException if a packet is not a valid vote
    public static boolean conflict(SignedPacket first, SignedPacket second) {
        Vote one = of(first.information());
        Vote other = of(second.information());
        return first.sender().equals(second.sender())
                && one.poll.equals(other.poll)
                && one.layer == other.layer
                && !one.option.equals(other.option);
    }
}
