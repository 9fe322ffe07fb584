package network.mycelium.containers.machines.qemu.spec;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The virtual hardware that a deployment asks for. Snapshots and standbys depend on the devices that [CommandLine]
/// creates for it, so these must never change for a value that a released version has written.
///
/// @param cpuModel empty for [#LEGACY]
/// @param firmware `auto`, `bios` or `uefi`
/// @param accelerator `auto`, `kvm` or `tcg`
/// @param dataDisks their names, in the order in which the guest sees them
/// @param hostname that cloud-init sets
public record Hardware(String cpuModel, String firmware, String accelerator, List<String> dataDisks, String hostname) {
    public static final String AUTO = "auto";

    // They become part of QEMU's arguments, and may come from another node.
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9_.-]{0,63}");
    private static final int MAX_DATA_DISKS = 8;

    /// What older versions gave every VM: BIOS, no display, one disk, and a fixed CPU model.
    public static final Hardware LEGACY = new Hardware("", "bios", AUTO, List.of(), "");

    public Hardware {
        dataDisks = List.copyOf(dataDisks);
        if (dataDisks.size() > MAX_DATA_DISKS
                || !List.of(AUTO, "bios", "uefi").contains(firmware)
                || !List.of(AUTO, "kvm", "tcg").contains(accelerator)
                || !Stream.concat(Stream.of(cpuModel, hostname), dataDisks.stream())
                        .allMatch(WORD.asMatchPredicate())) {
            throw new IllegalArgumentException("its virtual hardware is unknown to this version");
        }
    }

    public boolean isLegacy() {
        return cpuModel.isEmpty();
    }

    Map<String, Object> fields() {
        return new TreeMap<>(Map.of(
                "cpuModel", cpuModel,
                "firmware", firmware,
                "accelerator", accelerator,
                "dataDisks", dataDisks,
                "hostname", hostname));
    }

    static Hardware of(Map<?, ?> fields) {
        if (fields.get("cpuModel") instanceof String cpuModel
                && fields.get("firmware") instanceof String firmware
                && fields.get("accelerator") instanceof String accelerator
                && fields.get("dataDisks") instanceof List<?> disks
                && fields.get("hostname") instanceof String hostname) {
            return new Hardware(
                    cpuModel,
                    firmware,
                    accelerator,
                    disks.stream().map(String::valueOf).toList(),
                    hostname);
        }
        throw new IllegalArgumentException("a field of its hardware is missing");
    }
}
