package network.mycelium.containers.provider.machine;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateUnavailableException;
import network.mycelium.containers.machines.disk.Disk;
import network.mycelium.containers.provider.machine.DiskOwnership.Claim;
import network.mycelium.ram.GuestDisk.Range;

/// Hosts with real disks of the VM `web`, and one binding that they all see. A guest writes each value to a block of
/// its own. A power cut gives a host another boot ID, under which its disks have only the blocks that were flushed.
final class DiskHosts {
    static final String IMAGE = "debian@sha256:1";
    static final int BLOCK = 4096;
    static final int BLOCKS = 256;

    final Path image;
    String owner = "oak";
    Start start = Start.NEW;
    List<String> standbys = List.of();
    Claim claim = new Claim("web", "web-1", IMAGE, "");

    private final Path root;

    DiskHosts(Path root) throws IOException {
        this.root = Files.createDirectories(root);
        this.image = Files.write(root.resolve("image"), new byte[BLOCK]);
    }

    void order(String order) {
        claim = new Claim("web", "web-1", claim.image(), order);
    }

    final class Host {
        final String name;
        final Path home;
        MachineDisks disks;
        DiskOwnership ownership;
        /// Null while none is attached.
        Disk open;
        StoredDisk stored;
        private int boot = 100;

        Host(String name) throws IOException {
            this.name = name;
            this.home = root.resolve(name);
            boot();
        }

        private void boot() throws IOException {
            disks = new MachineDisks(home, name, () -> {});
            disks.clean("web-1");
            ownership = new DiskOwnership(disks, states(name));
        }

        Disk attach(Path folder) throws IOException {
            return Disk.open(image, folder, (long) BLOCK * BLOCKS, "boot" + boot);
        }

        void start() throws IOException {
            start(ownership.select(claim));
        }

        void start(StoredDisk disk) throws IOException {
            open = attach(disk.folder());
            stored = ownership.start(claim, disk, open::flush);
        }

        void stop() throws IOException {
            if (open != null) {
                open.close();
                open = null;
                disks.abandon(stored);
            }
        }

        /// Nothing is closed, so nothing is flushed.
        void cutPower() throws IOException {
            open = null;
            boot++;
            boot();
        }

        void write(int block, String value) throws IOException {
            open.write((long) block * BLOCK, ByteBuffer.wrap(value.getBytes(US_ASCII)));
        }

        /// Receives a disk as a standby does, without a flush.
        void receive(Host primary) throws IOException {
            stored = ownership.beginCopy(claim, primary.stored.lineage());
            open = attach(stored.folder());
            for (Range range : primary.open.changed()) {
                ByteBuffer data = ByteBuffer.allocate((int) range.length());
                primary.open.read(range.offset(), data);
                open.write(range.offset(), data.flip());
            }
        }

        void takeOver() throws IOException {
            stored = ownership.takeOver(claim, stored, open::flush, 1);
        }

        List<String> values() throws IOException {
            return DiskHosts.values(open);
        }

        List<String> ids() throws IOException {
            return disks.all("web-1").stream().map(StoredDisk::id).toList();
        }
    }

    static List<String> values(Disk disk) throws IOException {
        List<String> values = new ArrayList<>();
        ByteBuffer block = ByteBuffer.allocate(32);
        for (int i = 0; i < BLOCKS; i++) {
            disk.read((long) i * BLOCK, block.clear());
            String value = new String(block.array(), US_ASCII).trim();
            if (!value.isEmpty()) {
                values.add(value);
            }
        }
        return values;
    }

    private InstanceStates states(String node) {
        Map<String, Action> actions = Map.of(
                "acquire", () -> owned(node),
                "commit",
                        () -> {
                            owned(node);
                            start = Start.EXISTING;
                            return null;
                        },
                "takeOver",
                        () -> {
                            owner = node;
                            standbys = List.of();
                            return null;
                        });
        return (InstanceStates) Proxy.newProxyInstance(
                InstanceStates.class.getClassLoader(),
                new Class<?>[] {InstanceStates.class},
                (proxy, method, arguments) -> actions.get(method.getName()).run());
    }

    private interface Action {
        Object run() throws IOException;
    }

    private StateBinding owned(String node) throws StateUnavailableException {
        if (!owner.equals(node)) {
            throw new StateUnavailableException("its disk is on " + owner);
        }
        return new StateBinding(claim.key(), 0, owner, standbys, "", start);
    }
}
