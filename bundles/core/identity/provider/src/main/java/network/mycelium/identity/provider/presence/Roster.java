package network.mycelium.identity.provider.presence;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import network.mycelium.identity.core.swim.Signatures;
import network.mycelium.identity.core.swim.message.RingPosition;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;

/// Who belongs to the network, by place, and what they sign: signed envelopes. Thread-safe.
final class Roster implements Signatures {
    private static final byte[] TYPE = {};

    private final Envelopes envelopes;
    private final Supplier<Collection<PeerId>> members;
    private volatile Map<Long, PeerId> places = Map.of();

    /// @param members who belongs to it now, by the keys that they have now
    Roster(Envelopes envelopes, Supplier<Collection<PeerId>> members) {
        this.envelopes = envelopes;
        this.members = members;
        refresh();
    }

    /// One thread at a time.
    void refresh() {
        Map<Long, PeerId> now = new HashMap<>();
        members.get().forEach(peer -> now.put(RingPosition.of(peer), peer));
        places = now;
    }

    Map<Long, PeerId> places() {
        return places;
    }

    @Override
    public byte[] sign(String domain, byte[] payload) {
        return envelopes.seal(domain, TYPE, payload);
    }

    @Override
    public boolean isMember(long place) {
        return places.containsKey(place);
    }

    @Override
    public boolean verify(String domain, long signer, byte[] payload, byte[] signature) {
        try {
            Envelopes.Opened opened = envelopes.open(domain, signature);
            return opened.signer().equals(places.get(signer)) && Arrays.equals(opened.payload(), payload);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
