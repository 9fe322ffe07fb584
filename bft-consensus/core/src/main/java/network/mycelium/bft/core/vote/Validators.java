package network.mycelium.bft.core.vote;

import java.util.List;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;

/// Who votes in an epoch. Of n validators, (n − 1) / 3 may do anything; all others together are a quorum.
///
/// @param epoch names the epoch, so that no vote counts in another one
/// @param keys in an order that all validators know
public record Validators(Hash epoch, List<Key> keys) {
    public Validators {
        keys = List.copyOf(keys);
        if (keys.isEmpty() || keys.stream().distinct().count() < keys.size()) {
            throw new IllegalArgumentException("expected at least one validator, and no duplicates");
        }
    }

    public int size() {
        return keys.size();
    }

    /// How many may be faulty.
    public int faulty() {
        return (size() - 1) / 3;
    }

    /// How many make a certificate. Two quorums have a correct validator in common.
    public int quorum() {
        return size() - faulty();
    }

    /// A validator's place in the set, or −1.
    public int indexOf(Key key) {
        return keys.indexOf(key);
    }
}
