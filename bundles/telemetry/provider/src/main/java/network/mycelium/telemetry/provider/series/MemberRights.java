package network.mycelium.telemetry.provider.series;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.telemetry.core.series.Chunk;
import network.mycelium.telemetry.core.series.SampleCheck;
import network.mycelium.telemetry.core.series.Segments;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.series.Labels;

/// What other members may contribute to this node's series and queries.
record MemberRights(NetworkIdentity identity) {
    boolean mayRead(PeerId peer) {
        return identity.hasAccess(peer, Access.READ_ONLY);
    }

    /// Whether a member may report about others. Remote write requires the same access.
    boolean isTrusted(PeerId peer) {
        return identity.hasAccess(peer, Access.STANDARD);
    }

    /// Decodes a member's segment, without the series that the member may not report.
    ///
    /// @throws IOException if the segment is invalid
    List<Chunk> chunks(Members.Peer sender, ByteString segment) throws IOException {
        boolean trusted = isTrusted(sender.id());
        try {
            return Segments.decode(segment.toByteArray()).chunks().stream()
                    .filter(chunk -> SampleCheck.isValid(chunk.labels()))
                    .filter(chunk -> trusted || chunk.labels().get(Labels.NODE).equals(sender.name()))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
