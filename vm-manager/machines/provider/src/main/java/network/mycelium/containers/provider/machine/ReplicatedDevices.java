package network.mycelium.containers.provider.machine;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.machines.disk.BlockDevice;
import network.mycelium.containers.machines.disk.DiskServer;
import network.mycelium.containers.machines.disk.DiskSet;
import network.mycelium.containers.machines.qemu.Devices;
import network.mycelium.containers.machines.qemu.spec.Boot;
import network.mycelium.containers.machines.qemu.spec.Hardware;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.machines.qemu.spec.Sockets;
import network.mycelium.containers.machines.qemu.spec.Uefi;
import network.mycelium.containers.provider.machine.MachineNetwork.Plug;
import network.mycelium.containers.provider.replicated.FirstContent;
import network.mycelium.files.SparseFiles;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.GuestDisk.Range;
import network.mycelium.ram.GuestOutput;

/// The network link of a VM, and its disks, which are replicated volumes. It has no snapshots and no standby.
public final class ReplicatedDevices implements Devices {
    private final WantedVm how;
    private final NodeDevices.Cable cable;
    private final Closeable released;
    private final List<Closeable> servers = new ArrayList<>();
    /// Guarded by this; null until the VM runs.
    private Plug plug;

    /// @param released is called when these are closed
    ReplicatedDevices(
            Sockets sockets, Hardware hardware, Boot boot, WantedVm how, NodeDevices.Cable cable, Runnable released)
            throws IOException {
        this.how = how;
        this.cable = cable;
        this.released = released::run;
        Map<String, BlockDevice> disks = how.replicated();
        try {
            serve(sockets.disk(), disks.get(Volume.VM_DISK));
            for (int i = 0; i < hardware.dataDisks().size(); i++) {
                serve(
                        sockets.dataDisk(i),
                        disks.get(Volume.vmDataDisk(hardware.dataDisks().get(i))));
            }
            if (Uefi.isUsed(hardware, boot)) {
                if (!disks.containsKey(Volume.VM_UEFI)) {
                    throw new IOException(
                            "Its image requires UEFI. With replicated disks, deploy it with --firmware uefi");
                }
                serve(sockets.uefiVariables(), new Prefix(disks.get(Volume.VM_UEFI), Uefi.VARIABLES_BYTES));
            }
        } catch (IOException | RuntimeException e) {
            DiskSet.closeAll(servers);
            throw e;
        }
    }

    /// What the new disks of a VM start with: its image, the firmware's variables, or zeros.
    public static FirstContent content(MachineEngine engine, MachineSpec spec, String deployment) {
        return (volume, image) -> {
            Files.deleteIfExists(image);
            if (volume.source().equals(Volume.VM_DISK)) {
                try (Unpacked unpacked = engine.disks().unpack(deployment, spec.image())) {
                    SparseFiles.copy(engine.disks().boot(unpacked).disk(), image);
                }
            } else if (volume.source().equals(Volume.VM_UEFI)) {
                Files.write(image, Uefi.find().firstVariables());
            }
            try (var file = new RandomAccessFile(image.toFile(), "rw")) {
                if (file.length() > volume.mirroring().orElseThrow().bytes()) {
                    throw new IOException("its image requires --disk " + Math.ceilDiv(file.length(), 1L << 30));
                }
                file.setLength(volume.mirroring().orElseThrow().bytes());
            }
        };
    }

    private void serve(Path socket, BlockDevice disk) throws IOException {
        DiskServer server = DiskServer.start(socket, disk);
        servers.add(server::close);
    }

    /// The firmware's flash memory must have its exact size.
    private record Prefix(BlockDevice whole, long bytes) implements BlockDevice {
        @Override
        public void read(long offset, ByteBuffer into) throws IOException {
            whole.read(offset, into);
        }

        @Override
        public void write(long offset, ByteBuffer from) throws IOException {
            whole.write(offset, from);
        }

        @Override
        public void zero(Range range) throws IOException {
            whole.zero(range);
        }

        @Override
        public void discard(Range range) throws IOException {
            whole.discard(range);
        }

        @Override
        public void flush() throws IOException {
            whole.flush();
        }

        @Override
        public boolean full() throws IOException {
            return whole.full();
        }
    }

    private static IllegalStateException unsupported() {
        return new IllegalStateException("A VM with replicated disks has no snapshots, and no standby");
    }

    @Override
    public GuestDisk disk() {
        throw unsupported();
    }

    @Override
    public GuestOutput output() {
        throw unsupported();
    }

    @Override
    public void write(long offset, ByteBuffer data) {
        throw unsupported();
    }

    @Override
    public void zero(Range range) {
        throw unsupported();
    }

    @Override
    public Kept keep(Path directory) {
        throw unsupported();
    }

    @Override
    public void flush() throws IOException {
        for (BlockDevice disk : how.replicated().values()) {
            disk.flush();
        }
    }

    @Override
    public synchronized boolean isGuestUp() {
        return plug != null && plug.link().isGuestUp();
    }

    @Override
    public void settle() {
        // Only a snapshot or a standby needs that.
    }

    @Override
    public synchronized void runs() throws IOException {
        if (plug == null) {
            plug = cable.connect(how.token().getAsLong());
        }
        plug.tell();
    }

    @Override
    public synchronized void close() throws IOException {
        try (released;
                Closeable _ = () -> DiskSet.closeAll(servers)) {
            if (plug != null) {
                plug.close();
            }
        }
    }

    @Override
    public void remove() {
        // Only `volume remove` deletes its disks.
    }
}
