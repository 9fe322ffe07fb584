package network.mycelium.kubernetes.core.api;

import java.util.OptionalLong;

/// The parameters of a deletion.
///
/// @param uid a precondition; empty for none
/// @param resourceVersion a precondition; empty for none
/// @param gracePeriodSeconds empty for the object's own
public record DeleteOptions(
        Propagation propagation, String uid, String resourceVersion, OptionalLong gracePeriodSeconds, boolean dryRun) {
    public static final DeleteOptions BACKGROUND =
            new DeleteOptions(Propagation.BACKGROUND, "", "", OptionalLong.empty(), false);

    /// What happens to the objects that the deleted one owns.
    public enum Propagation {
        /// They are deleted afterwards.
        BACKGROUND,
        /// They are deleted first.
        FOREGROUND,
        /// They stay, without their owner.
        ORPHAN
    }
}
