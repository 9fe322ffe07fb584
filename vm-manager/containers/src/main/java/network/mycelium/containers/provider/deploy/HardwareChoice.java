package network.mycelium.containers.provider.deploy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.component.Architectures;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Machine;
import network.mycelium.containers.core.Machine.DataDisk;
import network.mycelium.containers.machines.qemu.program.CpuModels;
import network.mycelium.containers.machines.qemu.program.GuestPlatform;
import network.mycelium.node.resources.NodeSelector;

/// Chooses the CPU model of a VM from what the nodes report, and checks a change of its hardware.
///
/// @param nodes the reachable ones that the VM's roles and architecture select
record HardwareChoice(List<NodeReport> nodes, String architecture) {
    /// The director reports it for every node, as `x86-64-v3 Linux 6.12.0`.
    private static final String PLATFORM = "platform";

    private static final Pattern X86_LINUX = Pattern.compile("(x86-64-\\S+) Linux (\\d{1,4})\\.(\\d{1,4}).*");
    /// Linux 6.7 tracks the pages that a guest writes.
    private static final int PAGE_TRACKING = 6_007;
    /// The measured rate of one thread that compares pages.
    private static final long COMPARED_MIB_PER_MILLI = 12;

    static HardwareChoice of(List<NodeReport> all, Deployment deployment) {

        String architecture = ArchitectureChoice.ofVm(deployment);
        var selector = new NodeSelector(deployment.placement().roles(), Map.of(), List.of(architecture));
        return new HardwareChoice(
                all.stream()
                        .filter(node -> !selector.excludesArchitecture(Architectures.find(node)))
                        .filter(node -> node.alive() && selector.acceptsRoles(node.roles()))
                        .toList(),
                architecture);
    }

    /// The CPU model to record. A VM keeps its hardware unless the change asks for something that this lacks.
    ///
    /// @param old the VM as it is deployed
    /// @return empty for the hardware of older versions
    /// @throws IllegalArgumentException if a node would ignore what the VM asks for
    String cpuModel(Machine wanted, Optional<Machine> old, List<String> notes) {
        GuestPlatform platform = GuestPlatform.of(architecture)
                .orElseThrow(
                        () -> new IllegalArgumentException("VMs are not supported on %s.".formatted(architecture)));
        if (platform != GuestPlatform.AMD64) {
            if (wanted.hardware().firmware() == Machine.Firmware.BIOS) {
                throw new IllegalArgumentException("A VM on %s has no BIOS. Omit --firmware.".formatted(architecture));
            }
            return platform.baseCpu();
        }
        // A new disk may have changed the architecture.
        old = old.filter(
                one -> GuestPlatform.ofBaseCpu(one.assigned().cpuModel()).isEmpty());
        String kept = old.map(one -> one.assigned().cpuModel()).orElse("");
        boolean isDefault = wanted.hardware().isDefault();
        if (!kept.isEmpty() || old.isPresent() && isDefault) {
            return kept;
        }
        // A member that has reported nothing runs nothing.
        String outdated = names(node -> !node.status().containsKey(PLATFORM)
                && !(node.status().isEmpty() && node.components().isEmpty()));
        if (outdated.isEmpty()) {
            return shared();
        }
        if (!isDefault) {
            throw new IllegalArgumentException(
                    "These nodes run an older version, which ignores hardware options: %s. Upgrade them first."
                            .formatted(outdated));
        }
        notes.add(("The VM gets the virtual hardware of older versions, which these nodes run: %s."
                        + " After their upgrade, `deploy --cpu-model` gives it the current hardware.")
                .formatted(outdated));
        return "";
    }

    private String shared() {
        return CpuModels.PORTABLE.get(nodes.stream()
                .flatMap(node -> platform(node).stream())
                .mapToInt(platform -> CpuModels.PORTABLE.indexOf(platform.group(1)))
                .map(level -> level < 0 ? CpuModels.PORTABLE.size() - 1 : level)
                .min()
                .orElse(CpuModels.PORTABLE.indexOf("x86-64-v2")));
    }

    private static Optional<Matcher> platform(NodeReport node) {
        return Optional.of(X86_LINUX.matcher(node.status().getOrDefault(PLATFORM, "")))
                .filter(Matcher::matches);
    }

    private String names(Predicate<NodeReport> test) {
        return nodes.stream().filter(test).map(NodeReport::name).collect(Collectors.joining(", "));
    }

    /// What replication costs on nodes whose kernel cannot track pages; empty if there are none.
    Optional<String> replicationCost(Deployment deployment) {
        String slow = names(node -> platform(node)
                .filter(one -> Integer.parseInt(one.group(2)) * 1000 + Integer.parseInt(one.group(3)) < PAGE_TRACKING)
                .isPresent());
        long memory = deployment.resources().memoryMiB();
        return !deployment.hasCopy() || slow.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ("Linux is older than 6.7 on %s. There, replication compares all memory at each checkpoint."
                                        + " That pauses the VM for about %d ms more, for up to a quarter of its time,"
                                        + " and takes %d MiB of memory that is not reserved.")
                                .formatted(slow, Math.ceilDiv(memory, COMPARED_MIB_PER_MILLI), memory));
    }

    /// @throws IllegalArgumentException if a data disk would shrink
    static void checkDataDisks(Machine wanted, Machine old, List<String> notes) {
        for (DataDisk before : old.hardware().dataDisks()) {
            Optional<DataDisk> after = wanted.hardware().dataDisks().stream()
                    .filter(disk -> disk.name().equals(before.name()))
                    .findFirst();
            if (after.isEmpty()) {
                notes.add("The data disk %s is detached and is retained. `--data-disk %1$s:%2$dG` attaches it again."
                        .formatted(before.name(), before.sizeGiB()));
            } else if (after.get().sizeGiB() < before.sizeGiB()) {
                throw new IllegalArgumentException(
                        "The data disk %s has %d GiB and cannot shrink.".formatted(before.name(), before.sizeGiB()));
            }
        }
    }
}
