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
        Hardware hardware,
        Assigned assigned) {
    /// The virtual hardware that the deployment asks for.
    ///
    /// @param cpuModel a level such as `x86-64-v3`, or a model of QEMU; empty for the assigned one
    /// @param bootCheck whether a VM without a health check is ready only when its guest responds on the network
    public record Hardware(
            Firmware firmware, String cpuModel, Accelerator accelerator, List<DataDisk> dataDisks, boolean bootCheck) {
        /// Whether it asks for nothing that the hardware of older versions lacks.
        public boolean isDefault() {
            return firmware == Firmware.AUTO
                    && cpuModel.isEmpty()
                    && accelerator == Accelerator.AUTO
                    && dataDisks.isEmpty();
        }
    }

    public enum Firmware {
        /// UEFI if the image has no BIOS boot code.
        AUTO,
        BIOS,
        UEFI
    }

    public enum Accelerator {
        /// KVM if it works on the node where the VM boots.
        AUTO,
        KVM,
        TCG
    }

    /// A further disk, which is empty at first.
    public record DataDisk(String name, int sizeGiB) {}

    /// The CPU model that the guest sees; empty if the VM has the hardware of older versions.
    public String cpuModel() {
        if (!hardware.cpuModel().isEmpty()) {
            return hardware.cpuModel();
        }
        // A command of an older version drops the assigned model.
        return assigned.cpuModel().isEmpty() && !hardware.isDefault() ? "x86-64-v2" : assigned.cpuModel();
    }
    /// What the commands record for a VM, in the document's field `assigned`. Older versions wrote none.
    ///
    /// @param ownFence whether the VM's nodes acquire its fencing lease themselves, which live migration requires
    /// @param diskOrder the operator's last decision on the disk, as [DiskOrder#text]; empty if there was none
    /// @param cloudInit changes with the keys and the user data, so that cloud-init applies them
    /// @param cpuModel the best that the nodes shared when the VM was created; empty for the
    /// hardware of older versions
    public record Assigned(boolean ownFence, String diskOrder, String cloudInit, String cpuModel) {
        public static final String FIELD = "assigned";
    }
}
