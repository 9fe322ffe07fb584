package network.mycelium.containers.machines.qemu.spec;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.machines.qemu.program.GuestPlatform;
import network.mycelium.containers.machines.qemu.program.Qemu;

/// QEMU's arguments. The same arguments give the same VM, so one QEMU can resume where another stopped.
public final class CommandLine {
    /// The guest's memory, as its container sees it.
    public static final Path MEMORY = Path.of("/ram/memory");

    public static final Path KERNEL = Path.of("/boot/kernel");
    public static final Path INITRAMFS = Path.of("/boot/initramfs");
    /// Loaded into QEMU, if it is there; `MYCELIUM_MEMORY` tells it the file of the memory.
    public static final Path LIBRARY = Path.of("/boot/library");

    /// So long a guest's writes wait for a node that is away; after that the guest itself waits, and loses nothing.
    private static final int RECONNECT_SECONDS = 60;

    /// Whether QEMU waits for a state depends on a file that goes when it has begun. So a program that is started again
    /// starts the machine.
    private static final String SCRIPT = """
            [ ! -e %s ] || set -- "$@" -incoming defer
            [ ! -e %s ] || export LD_PRELOAD=%2$s MYCELIUM_MEMORY=%3$s
            exec "$@"
            """.formatted(Sockets.INSIDE.waiting(), LIBRARY, MEMORY);

    private CommandLine() {}

    /// @param uefi empty for BIOS
    public static List<String> of(Qemu qemu, MachineSpec spec, Boot boot, Optional<Uefi> uefi) {
        var words = new ArrayList<>(List.of("sh", "-c", SCRIPT, "machine", qemu.program()));
        words.addAll(qemu.hardware(spec.hardware().cpuModel()));
        long memory = spec.memoryBytes() >> 20;
        words.addAll(List.of("-name", spec.name(), "-m", memory + "M", "-smp", Integer.toString(spec.processors())));
        words.addAll(List.of(
                "-object",
                "memory-backend-file,id=ram,share=on,size=" + memory + "M,mem-path=" + MEMORY,
                "-machine",
                "memory-backend=ram"));
        boolean isPc = qemu.platform() == GuestPlatform.AMD64;
        // A guest that panics ends with a failure, so it is started again if that is wanted.
        words.addAll(List.of(
                "-action",
                "panic=exit-failure",
                "-device",
                isPc ? "pvpanic" : "pvpanic-pci",
                "-device",
                "virtio-rng-pci"));
        console(words);
        disk(words);
        network(words, spec);
        spec.cloudInit().ifPresent(init -> seed(words));
        kernel(words, spec, boot);
        // Last, so that the devices above keep their PCI addresses, and the guest its interface names.
        dataDisks(words, spec.hardware().dataDisks());
        if (isPc && !spec.hardware().isLegacy()) {
            // GRUB's gfxterm requires a display. This one is in the guest's memory, so checkpoints have only its
            // changes.
            words.addAll(List.of("-device", "ramfb"));
        }
        uefi.ifPresent(firmware -> flash(words, firmware));
        return words;
    }

    private static void console(List<String> words) {
        words.addAll(List.of("-chardev", "stdio,id=console,signal=off", "-serial", "chardev:console"));
        words.addAll(List.of(
                "-chardev",
                "socket,id=monitor,server=on,wait=off,path=" + Sockets.INSIDE.monitor(),
                "-mon",
                "chardev=monitor,mode=control"));
    }

    private static void nbd(List<String> words, String node, Path socket) {
        words.add("-blockdev");
        words.add("driver=nbd,node-name=" + node + ",discard=unmap,open-timeout=5,reconnect-delay=" + RECONNECT_SECONDS
                + ",server.type=unix,server.path=" + socket);
    }

    private static void disk(List<String> words) {
        nbd(words, "disk", Sockets.INSIDE.disk());
        words.addAll(List.of("-device", "virtio-blk-pci,drive=disk,bootindex=1,rerror=stop,werror=stop"));
    }

    private static void dataDisks(List<String> words, List<String> names) {
        for (int i = 0; i < names.size(); i++) {
            nbd(words, "data" + i, Sockets.INSIDE.dataDisk(i));
            words.addAll(List.of(
                    "-device",
                    "virtio-blk-pci,drive=data%s,serial=%s,rerror=stop,werror=stop".formatted(i, names.get(i))));
        }
    }

    private static void flash(List<String> words, Uefi uefi) {
        String code = uefi.isQcow2()
                ? "driver=qcow2,node-name=code,read-only=on,file.driver=file,file.filename="
                : "driver=file,node-name=code,read-only=on,filename=";
        words.addAll(List.of("-blockdev", code + uefi.code()));
        nbd(words, "variables", Sockets.INSIDE.uefiVariables());
        words.addAll(List.of("-machine", "pflash0=code,pflash1=variables"));
    }

    private static void seed(List<String> words) {
        words.addAll(List.of(
                "-blockdev",
                "driver=raw,node-name=seed,read-only=on,file.driver=file,file.filename=" + Sockets.INSIDE.seed(),
                "-device",
                "virtio-blk-pci,drive=seed"));
    }

    private static void network(List<String> words, MachineSpec spec) {
        words.addAll(List.of(
                "-netdev",
                "stream,id=network,server=on,addr.type=unix,addr.path=" + Sockets.INSIDE.network(),
                "-device",
                // It starts from its disk, never from a network.
                "virtio-net-pci,netdev=network,romfile=,mac=" + spec.mac()));
    }

    private static void kernel(List<String> words, MachineSpec spec, Boot boot) {
        if (boot.kernel().isPresent()) {
            words.addAll(List.of("-kernel", KERNEL.toString()));
            words.addAll(List.of("-append", (boot.arguments() + " " + spec.arguments()).strip()));
            boot.initramfs().ifPresent(file -> words.addAll(List.of("-initrd", INITRAMFS.toString())));
        }
    }
}
