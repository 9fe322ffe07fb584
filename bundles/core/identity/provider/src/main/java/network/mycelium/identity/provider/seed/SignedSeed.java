package network.mycelium.identity.provider.seed;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.seed.SeedDocument;
import network.mycelium.identity.core.seed.SeedDocument.Whereabouts;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// A seed spore whose signature was checked; whether the signer may sign one, somebody else judges.
public record SignedSeed(SeedDocument document, PeerId signer) {
    private static final Logger LOG = System.getLogger(SignedSeed.class.getName());
    private static final byte[] TYPE = {};

    /// @throws IdentityException INVALID if it is damaged or forged
    public static SignedSeed open(Envelopes envelopes, byte[] envelope) throws IdentityException {
        try {
            Envelopes.Opened content = envelopes.open(SeedDocument.DOMAIN, envelope);
            return new SignedSeed(SeedDocument.parse(content.payload()), content.signer());
        } catch (IllegalArgumentException e) {
            throw new IdentityException(
                    Kind.INVALID, "The seed spore is damaged or forged: %s.".formatted(e.getMessage()), e);
        }
    }

    /// @param network its id
    public SignedSeed of(Hash network) throws IdentityException {
        if (!document.network().equals(SeedDocument.tag(network))) {
            throw new IdentityException(Kind.INVALID, "The seed spore belongs to another network.");
        }
        return this;
    }

    /// Where a member is, as far as this node understands the addresses.
    public List<Multiaddr> addresses(PeerId peer) {
        return document.backbone().stream()
                .filter(member -> member.peer().equals(peer))
                .flatMap(member -> understood(member).stream())
                .toList();
    }

    static List<Multiaddr> understood(Whereabouts member) {
        List<Multiaddr> addresses = new ArrayList<>();
        for (String address : member.addresses()) {
            try {
                addresses.add(Multiaddr.parse(address).withoutPeer());
            } catch (IllegalArgumentException e) {
                LOG.log(Level.DEBUG, "an address of {0} is skipped: {1}", member.peer(), e.getMessage());
            }
        }
        return addresses;
    }

    /// Whether it was written before the other one, of the same network.
    boolean isOlderThan(SignedSeed other) {
        int order = Long.compare(document.epoch(), other.document.epoch());
        return (order != 0 ? order : Long.compare(document.version(), other.document.version())) < 0;
    }

    static byte[] seal(Envelopes envelopes, SeedDocument document) {
        return envelopes.seal(SeedDocument.DOMAIN, TYPE, document.toBytes());
    }
}
