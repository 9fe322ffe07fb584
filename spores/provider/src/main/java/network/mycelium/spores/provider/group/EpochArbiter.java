package network.mycelium.spores.provider.group;

import java.io.IOException;

/// Decides which partition may continue when none has a majority of the group, by a location that each partition may
/// reach. A service within this bundle.
public interface EpochArbiter {
    /// Takes an epoch for this node's part, if no other part has it. Asked again after a success, it succeeds again.
    ///
    /// @param epoch of the new group; once it is claimed, no group of a lower epoch continues
    /// @return whether this part has it
    /// @throws IOException if the place cannot be asked: then this part waits
    boolean take(long epoch) throws IOException;
}
