package network.mycelium.containers.core;

import java.util.List;

/// What makes a deployment a virtual machine instead of a container. It runs once.
///
/// @param diskGiB how large its disk is; 0: as large as in its image
/// @param arguments for its kernel, if the image brings one
/// @param keys of SSH, whose owners may log in if its system has cloud-init
/// @param userData for cloud-init, in clear text; empty once it is sealed
/// @param userDataSecret name of the secret that has the user data; may be empty
/// @param ramBackup whether a standby on another node has all its state, and takes over when its node fails
public record Machine(
        int diskGiB,
        String arguments,
        List<String> keys,
        String userData,
        String userDataSecret,
        boolean ramBackup,
        Assigned assigned) {
    /// What the commands record for a VM, in the document's field `assigned`. Older versions wrote none.
    ///
    /// @param ownFence whether the VM's nodes acquire its fencing lease themselves, which live migration requires
    /// @param diskOrder the operator's last decision on the disk, as [DiskOrder#text]; empty if there was none
    /// @param cloudInit changes with the keys and the user data, so that cloud-init applies them
    public record Assigned(boolean ownFence, String diskOrder, String cloudInit) {
        public static final String FIELD = "assigned";
    }
}
