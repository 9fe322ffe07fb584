package network.mycelium.component.director.state;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How its data constrains the placement of a stateful instance.
///
/// @param bindings of the replicas that the directive asks for
/// @param unbound how many of those replicas have no owner yet
/// @param replicated whether the places beside the owner's are standbys
/// @param copies when each node that has a copy last wrote it, by peer id
public record Pin(List<Binding> bindings, int unbound, boolean replicated, Map<String, Instant> copies) {
    public Optional<Binding> ownedBy(String peer) {
        return bindings.stream().filter(one -> one.owner().equals(peer)).findFirst();
    }

    /// Whether no node but an owner or a target may run the instance.
    public boolean isExclusive() {
        return !replicated && unbound == 0;
    }
}
