package network.mycelium.containers.provider.machine;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.containers.machines.disk.Disk;
import network.mycelium.containers.machines.disk.DiskServer;
import network.mycelium.containers.machines.disk.DiskSet;
import network.mycelium.containers.machines.qemu.Devices;
import network.mycelium.containers.machines.qemu.spec.Boot;
import network.mycelium.containers.machines.qemu.spec.Hardware;
import network.mycelium.containers.machines.qemu.spec.Sockets;
import network.mycelium.containers.machines.qemu.spec.Uefi;
import network.mycelium.containers.provider.machine.DiskOwnership.Claim;
import network.mycelium.containers.provider.machine.MachineNetwork.Plug;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.GuestOutput;

/// The disks and the network link of one VM.
final class NodeDevices implements Devices {
    /// The field of [#origin] with the disk's size.
    static final String BYTES = "bytes";

    private static final String FURTHER = "further";
    /// The disk with the UEFI variables. No data disk can have this name.
    private static final String UEFI = "_uefi";

    private static final long SECTOR = 4096;

    /// Connects the VM to its network.
    interface Cable {
        Plug connect(long token) throws IOException;
    }

    /// How a VM uses a disk.
    ///
    /// @param bytes its size at least
    /// @param further the least sizes of its further disks, by name
    /// @param isStandby whether it receives the disk from another node
    record Attachment(WantedVm vm, StoredDisk disk, long bytes, Map<String, Long> further, boolean isStandby) {
        Claim claim() {
            return vm.claim();
        }
    }

    private final DiskOwnership ownership;
    private final Attachment attachment;
    private final DiskSet disk;
    private final List<Closeable> servers = new ArrayList<>();
    private final Cable cable;
    private final Closeable released;
    private volatile StoredDisk stored;
    /// Guarded by this; null until the machine runs here, for until then its address may be elsewhere.
    private Plug plug;

    /// @param released is closed after these
    NodeDevices(
            Sockets sockets,
            Hardware hardware,
            Boot boot,
            DiskOwnership ownership,
            Attachment attachment,
            Cable cable,
            Closeable released)
            throws IOException {
        this.ownership = ownership;
        this.attachment = attachment;
        this.cable = cable;
        this.released = released;
        this.stored = attachment.disk();
        long least = Math.max(attachment.bytes(), Disk.size(stored.folder()).capacity());
        long image = (Files.size(boot.disk()) + SECTOR - 1) / SECTOR * SECTOR;
        boolean isUefi = Uefi.isUsed(hardware, boot);
        Map<String, Long> further = new HashMap<>(attachment.further());
        if (isUefi) {
            further.put(UEFI, Uefi.VARIABLES_BYTES);
        }
        this.disk = DiskSet.open(boot.disk(), stored.folder(), Math.max(least, image), further);
        try {
            serve(sockets.disk(), "");
            for (int i = 0; i < hardware.dataDisks().size(); i++) {
                serve(sockets.dataDisk(i), hardware.dataDisks().get(i));
            }
            if (isUefi) {
                initialize(disk.disk(UEFI));
                serve(sockets.uefiVariables(), UEFI);
            }
        } catch (IOException | RuntimeException e) {
            try (disk) {
                DiskSet.closeAll(servers);
            }
            throw e;
        }
    }

    private void serve(Path socket, String name) throws IOException {
        DiskServer server = DiskServer.start(socket, disk.disk(name));
        servers.add(server::close);
    }

    /// A standby receives the variables of its VM instead.
    private void initialize(Disk variables) throws IOException {
        if (!attachment.isStandby() && variables.changed().isEmpty()) {
            variables.write(0, ByteBuffer.wrap(Uefi.find().firstVariables()));
            variables.flush();
        }
    }

    @Override
    public DiskSet disk() {
        return disk;
    }

    /// How long the guest may take to shut down.
    Duration stopTimeout() {
        return Duration.ofSeconds(attachment.vm().deployment().program().stopSeconds());
    }

    StoredDisk stored() {
        return stored;
    }

    @Override
    public Map<String, Object> origin() {
        Map<String, Object> origin = stored.lineage().fields();
        Map<String, Long> further = disk.further();
        origin.put(
                BYTES,
                disk.bytes()
                        - further.values().stream().mapToLong(Long::longValue).sum());
        origin.put(FURTHER, new TreeMap<>(further));
        return origin;
    }

    /// The sizes of the further disks in an [#origin].
    static Map<String, Long> further(Map<?, ?> origin) {
        Map<String, Long> sizes = new HashMap<>();
        if (origin.get(FURTHER) instanceof Map<?, ?> further) {
            further.forEach((name, size) -> sizes.put(String.valueOf(name), size instanceof Long bytes ? bytes : 0L));
        }
        return sizes;
    }

    @Override
    public synchronized boolean isGuestUp() {
        return plug != null && plug.link().isGuestUp();
    }

    @Override
    public synchronized GuestOutput output() {
        if (plug == null) {
            throw new IllegalStateException("The VM is not running yet");
        }
        return plug.link();
    }

    @Override
    public void write(long offset, ByteBuffer data) throws IOException {
        disk.write(offset, data);
    }

    @Override
    public void zero(GuestDisk.Range range) throws IOException {
        disk.zero(range);
    }

    @Override
    public void flush() throws IOException {
        disk.flush();
    }

    /// Flushes what a standby has received, so that a failover has little left to flush.
    ///
    /// @param isComplete whether it had the whole disk before this call
    void flushCopy(boolean isComplete) throws IOException {
        if (isComplete) {
            ownership.completeCopy(attachment.disk(), disk::flush);
        } else {
            disk.flush();
        }
    }

    @Override
    public Kept keep(Path to) throws IOException {
        DiskSet.Copy copy = disk.keep(to);
        return new Kept() {
            @Override
            public long finish() throws IOException {
                return copy.finish();
            }

            @Override
            public void close() throws IOException {
                copy.close();
            }
        };
    }

    @Override
    public synchronized void paused(boolean isPaused) {
        if (plug != null) {
            plug.link().record(isPaused);
        }
    }

    /// The VM continues on another node.
    synchronized void movedTo(String node) {
        if (plug != null) {
            plug.forward(node);
        }
    }

    @Override
    public void settle() {
        // The link takes what waits in the socket when a part of it ends.
    }

    @Override
    public synchronized void runs() throws IOException {
        if (plug == null) {
            long token = attachment.vm().token().getAsLong();
            stored = attachment.isStandby()
                    ? ownership.takeOver(attachment.claim(), stored, disk::flush, token)
                    : ownership.start(attachment.claim(), stored, disk::flush);
            plug = cable.connect(token);
        }
        plug.tell();
    }

    @Override
    public synchronized void close() throws IOException {
        try (released;
                disk;
                Closeable _ = () -> DiskSet.closeAll(servers)) {
            if (plug != null) {
                plug.close();
            }
        }
    }

    @Override
    public void remove() throws IOException {
        ownership.disks().abandon(stored);
    }
}
