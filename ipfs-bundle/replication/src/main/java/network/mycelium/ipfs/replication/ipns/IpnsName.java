package network.mycelium.ipfs.replication.ipns;

import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multibase;
import network.mycelium.libp2p.multiformats.Multicodec;

/// An IPNS name: the multihash of a public key.
public record IpnsName(PeerId id) implements Comparable<IpnsName> {
    /// Reads a name as a CID or a peer ID, with or without `/ipns/`.
    ///
    /// @throws IllegalArgumentException if it is invalid
    public static IpnsName parse(String text) {
        try {
            return new IpnsName(PeerId.parse(text.replaceFirst("^/ipns/", "")));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Invalid IPNS name \"%s\": expected k51... or 12D3Koo...".formatted(text), e);
        }
    }

    /// The public key, if it is small enough to be the name itself.
    public Optional<IpnsPublicKey> inlineKey() {
        return id.hash().code() == Multicodec.IDENTITY.code()
                ? Optional.of(IpnsPublicKey.parse(id.hash().digest()))
                : Optional.empty();
    }

    /// The name as a CID in this base.
    public String text(Multibase base) {
        return base.encode(Cid.of(Multicodec.LIBP2P_KEY, id.hash()).bytes());
    }

    @Override
    public int compareTo(IpnsName other) {
        return id.compareTo(other.id);
    }

    @Override
    public String toString() {
        return text(Multibase.BASE36);
    }
}
