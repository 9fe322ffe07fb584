package network.mycelium.containers.machines.qemu.spec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// The UEFI firmware of this host: the 4 MB build of OVMF, without Secure Boot. Other builds have another flash layout,
/// so a VM could not move between them.
///
/// @param code is below `/usr`, which QEMU's container sees
/// @param variables the template of a VM's variable store
public record Uefi(Path code, Path variables) {
    public static final long VARIABLES_BYTES = 540_672;

    private static final List<Uefi> KNOWN = List.of(
            in("/usr/share/OVMF", "_4M.fd"), in("/usr/share/edk2/x64", ".4m.fd"), in("/usr/share/edk2/ovmf", ".fd"));
    private static final int SECTOR = 512;
    private static final int BOOT_CODE = 440;
    private static final int FIRST_PARTITION_TYPE = 450;
    private static final int PARTITION = 16;
    private static final byte GPT = (byte) 0xee;
    private static final byte ESP = (byte) 0xef;

    private static Uefi in(String directory, String suffix) {
        return new Uefi(Path.of(directory, "OVMF_CODE" + suffix), Path.of(directory, "OVMF_VARS" + suffix));
    }

    /// @throws IOException if this host has none
    public static Uefi find() throws IOException {
        for (Uefi one : KNOWN) {
            if (Files.exists(one.code) && Files.exists(one.variables) && Files.size(one.variables) == VARIABLES_BYTES) {
                return one;
            }
        }
        throw new IOException(
                "The VM requires UEFI firmware, which is not on this host; install ovmf (its 4 MB build)");
    }

    /// Whether a VM boots by UEFI. It depends on the image and not on what the guest wrote, so all nodes agree.
    public static boolean isUsed(Hardware hardware, Boot boot) throws IOException {
        if (!hardware.firmware().equals(Hardware.AUTO)) {
            return hardware.firmware().equals("uefi");
        }
        try (InputStream in = Files.newInputStream(boot.disk())) {
            return boot.kernel().isEmpty() && isUefiOnly(Arrays.copyOf(in.readNBytes(SECTOR), SECTOR));
        }
    }

    /// Whether the first sector has a GPT or an EFI system partition, and no boot code.
    private static boolean isUefiOnly(byte[] sector) {
        boolean hasEfi = false;
        for (int at = FIRST_PARTITION_TYPE; at < SECTOR; at += PARTITION) {
            hasEfi |= sector[at] == GPT || sector[at] == ESP;
        }
        return hasEfi && Arrays.equals(sector, 0, BOOT_CODE, new byte[BOOT_CODE], 0, BOOT_CODE);
    }
}
