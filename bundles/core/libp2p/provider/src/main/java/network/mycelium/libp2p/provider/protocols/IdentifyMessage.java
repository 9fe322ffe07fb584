package network.mycelium.libp2p.provider.protocols;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.PublicKey;
import network.mycelium.libp2p.core.record.PeerRecord;
import network.mycelium.wire.ProtoReader;

/// What a peer tells of itself (libp2p/specs identify).
///
/// @param addresses where it says that it listens
/// @param protocols what it offers
/// @param agent what it runs; empty if it does not say
/// @param observed where it sees this node
/// @param certified where it listens, signed by itself; empty if it did not sign, or it is not valid
/// @param signedRecord that in the envelope that it signed
public record IdentifyMessage(
        List<Multiaddr> addresses,
        Set<String> protocols,
        String agent,
        Optional<Multiaddr> observed,
        Optional<PeerRecord> certified,
        byte[] signedRecord) {
    private static final Logger LOG = System.getLogger(IdentifyMessage.class.getName());
    private static final int MAX_PROTOCOLS = 1000;

    /// @param peer who sent it, as was proved
    /// @throws IllegalArgumentException if it is no such message, or another peer's
    static IdentifyMessage parse(PeerId peer, byte[] message) {
        List<Multiaddr> addresses = new ArrayList<>();
        Set<String> protocols = new TreeSet<>();
        String agent = "";
        List<Multiaddr> observed = new ArrayList<>();
        byte[] envelope = new byte[0];
        var in = new ProtoReader(message);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> {
                    if (!PublicKey.parse(in.bytes()).peerId().equals(peer)) {
                        throw new IllegalArgumentException("its key is another peer's");
                    }
                }
                case 2 -> PeerRecord.understood(in.bytes(), addresses);
                case 3 -> {
                    if (protocols.size() < MAX_PROTOCOLS) {
                        protocols.add(in.text());
                    }
                }
                case 4 -> PeerRecord.understood(in.bytes(), observed);
                case 6 -> agent = in.text();
                case 8 -> envelope = in.bytes();
                default -> {}
            }
        }
        return new IdentifyMessage(
                addresses, protocols, agent, observed.stream().findFirst(), certified(peer, envelope), envelope);
    }

    /// One that cannot be read is of no use, and no reason to take nothing: rust can be told to sign for an older
    /// domain.
    private static Optional<PeerRecord> certified(PeerId peer, byte[] envelope) {
        if (envelope.length == 0) {
            return Optional.empty();
        }
        try {
            PeerRecord certified = PeerRecord.open(envelope);
            if (!certified.peer().equals(peer)) {
                throw new IllegalArgumentException("it is about " + certified.peer());
            }
            return Optional.of(certified);
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "the signed record of {0} is not used: {1}", peer, e.getMessage());
            return Optional.empty();
        }
    }
}
