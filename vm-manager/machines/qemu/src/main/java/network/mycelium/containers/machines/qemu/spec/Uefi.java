package network.mycelium.containers.machines.qemu.spec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import network.mycelium.containers.machines.qemu.program.GuestPlatform;
import network.mycelium.support.deadline.ProcessTimeout;

/// The UEFI firmware of this host: the 4 MB build of OVMF, or AAVMF on arm64, without Secure Boot. Other builds have
/// another flash layout, so a VM could not move between them. The files are raw, or qcow2 as on Fedora.
///
/// @param code is below `/usr`, which QEMU's container sees
/// @param variables the template of a VM's variable store
public record Uefi(Path code, Path variables) {
    /// The size of a variable store on this host.
    public static final long VARIABLES_BYTES = variablesBytes(GuestPlatform.HERE);

    /// The rest of a larger template is padding.
    private static final int USED_BYTES = 1 << 20;

    private static final List<Uefi> KNOWN = List.of(
            in("/usr/share/OVMF", "_4M.fd"),
            in("/usr/share/edk2/x64", ".4m.fd"),
            in("/usr/share/edk2/ovmf", ".fd"),
            in("/usr/share/edk2/ovmf", "_4M.qcow2"));
    private static final Duration CONVERSION = Duration.ofMinutes(1);
    /// Where the header of a qcow2 file has the size of its content.
    private static final int QCOW2_SIZE = 24;
    private static final Uefi AAVMF =
            new Uefi(Path.of("/usr/share/AAVMF/AAVMF_CODE.fd"), Path.of("/usr/share/AAVMF/AAVMF_VARS.fd"));
    private static final int SECTOR = 512;
    private static final int BOOT_CODE = 440;
    private static final int FIRST_PARTITION_TYPE = 450;
    private static final int PARTITION = 16;
    private static final byte GPT = (byte) 0xee;
    private static final byte ESP = (byte) 0xef;

    private static Uefi in(String directory, String suffix) {
        return new Uefi(Path.of(directory, "OVMF_CODE" + suffix), Path.of(directory, "OVMF_VARS" + suffix));
    }

    private static long variablesBytes(GuestPlatform platform) {
        return platform == GuestPlatform.ARM64 ? 64 << 20 : 540_672;
    }

    /// @throws IOException if this host has none
    public static Uefi find() throws IOException {
        return find(GuestPlatform.HERE);
    }

    /// @throws IOException if this host has none for the platform
    public static Uefi find(GuestPlatform platform) throws IOException {
        if (platform == GuestPlatform.RISCV64) {
            throw new IOException("UEFI is not supported on riscv64; the VM's image requires a kernel in /disk");
        }
        return find(platform, platform == GuestPlatform.ARM64 ? List.of(AAVMF) : KNOWN);
    }

    static Uefi find(GuestPlatform platform, List<Uefi> candidates) throws IOException {
        String other = "";
        for (Uefi one : candidates) {
            if (Files.exists(one.code) && Files.exists(one.variables)) {
                long bytes = one.storeBytes();
                if (bytes == variablesBytes(platform)) {
                    return one;
                }
                other = " (%s has %d bytes, not %d)".formatted(one.variables, bytes, variablesBytes(platform));
            }
        }
        throw new IOException("The VM requires UEFI firmware, which is not on this host%s; install %s"
                .formatted(other, platform == GuestPlatform.ARM64 ? "qemu-efi-aarch64" : "ovmf (its 4 MB build)"));
    }

    /// Whether both files are qcow2.
    public boolean isQcow2() {
        return code.toString().endsWith(".qcow2");
    }

    private long storeBytes() throws IOException {
        if (!isQcow2()) {
            return Files.size(variables);
        }
        try (InputStream in = Files.newInputStream(variables)) {
            int header = QCOW2_SIZE + Long.BYTES;
            return ByteBuffer.wrap(Arrays.copyOf(in.readNBytes(header), header)).getLong(QCOW2_SIZE);
        }
    }

    /// The start of a new variable store, whose rest is zeros.
    public byte[] firstVariables() throws IOException {
        if (!isQcow2()) {
            return start(variables);
        }
        Path raw = Files.createTempFile("uefi-variables", ".raw");
        try {
            convert(raw);
            return start(raw);
        } finally {
            Files.delete(raw);
        }
    }

    private static byte[] start(Path raw) throws IOException {
        try (InputStream in = Files.newInputStream(raw)) {
            return in.readNBytes(USED_BYTES);
        }
    }

    /// The template is the host's own file, so this needs no sandbox.
    private void convert(Path raw) throws IOException {
        Process process = new ProcessBuilder(
                        "qemu-img", "convert", "-f", "qcow2", "-O", "raw", variables.toString(), raw.toString())
                .redirectErrorStream(true)
                .start();
        BooleanSupplier isLate = new ProcessTimeout(CONVERSION).enforce(process);
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("qemu-img cannot convert %s: %s"
                    .formatted(variables, isLate.getAsBoolean() ? "it made no progress" : said));
        }
    }

    /// Whether a VM boots by UEFI. It depends on the image and not on what the guest wrote, so all nodes agree.
    public static boolean isUsed(Hardware hardware, Boot boot) throws IOException {
        return isUsed(GuestPlatform.HERE, hardware, boot);
    }

    /// As [#isUsed(Hardware, Boot)]. Only a PC has a BIOS.
    public static boolean isUsed(GuestPlatform platform, Hardware hardware, Boot boot) throws IOException {
        if (!hardware.firmware().equals(Hardware.AUTO)) {
            return hardware.firmware().equals("uefi");
        }
        if (platform != GuestPlatform.AMD64) {
            return boot.kernel().isEmpty();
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
