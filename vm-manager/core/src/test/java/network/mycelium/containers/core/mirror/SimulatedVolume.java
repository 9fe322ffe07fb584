package network.mycelium.containers.core.mirror;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.simulation.Faults;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Machine;
import network.mycelium.simulation.Simulation;

/// A volume on simulated nodes, with the primary spore as a register. It checks after each acknowledgement and each
/// change of the record that a power cut could take no acknowledged write from any in-sync copy.
final class SimulatedVolume {
    private record Acknowledgement(long position, long[] content) {}

    final Simulation simulation;
    final Random random;
    final Links links;
    final VolumeWriter.Options options;
    final List<SimulatedNode> nodes = new ArrayList<>();
    final Faults faults;
    /// The position of the last write of zeros to each sector.
    final long[] zeroed = new long[SimulatedStorage.SECTORS];
    final Set<String> maintained = new HashSet<>();
    /// The last one of each writer.
    private final Map<Long, Acknowledgement> promises = new HashMap<>();

    VolumeRecord record;
    /// Whether the store and the disks stall now and then.
    boolean isFaulty;
    int acknowledgements;
    int extentsSent;
    int pendingCommits;
    /// Nodes that took over before this version have lost their fencing lease.
    long leaseEnded;

    /// Node 1 creates the volume, and becomes its writer.
    SimulatedVolume(long seed, int size, int copies, int minCopies) {
        simulation = new Simulation(seed);
        random = simulation.random();
        links = new Links(simulation, Links.Conditions.LOCAL);
        options = new VolumeWriter.Options("db_data", copies, minCopies, 2 * SimulatedStorage.EXTENT, 60_000, false);
        IntStream.rangeClosed(1, size).forEach(number -> nodes.add(new SimulatedNode(this, number)));
        List<Machine> machines = nodes.stream().map(node -> node.machine).toList();
        faults = new Faults(simulation, links, machines, Integer::valueOf)
                .action("takeover", words -> node(words.getFirst()).takeOver())
                .action("shutdown", words -> node(words.getFirst()).shutDown())
                .action("wipe", words -> wipe(node(words.getFirst())))
                .action("snapshot", words -> node(words.getFirst()).snapshotDisk())
                .action("restore", words -> restore(node(words.getFirst())))
                .action("disk", words -> disk(node(words.getFirst()), words.get(1)));
        machines.forEach(Machine::start);
        node(1).storage.state(new CopyState(0, "", 0, true), FlushHistory.unknown(0));
        record = VolumeRecord.NONE.create("1", SimulatedStorage.BYTES);
        node(1).takeOver();
        run(2);
    }

    SimulatedNode node(Object name) {
        return nodes.get(Integer.parseInt(name.toString()) - 1);
    }

    void run(double seconds) {
        simulation.run(Duration.ofMillis((long) (seconds * 1000)));
    }

    static void disk(SimulatedNode node, String state) {
        node.storage.isFull = state.equals("full");
        node.storage.syncFails = state.equals("sync-fails");
    }

    /// The guarantee ends with the last in-sync copy, so one that is sure to stay must remain.
    private boolean isIntact(SimulatedNode node) {
        return record.permits(node.name, node.storage.state())
                && !node.isRestored()
                && nodes.stream().noneMatch(one -> one.writer != null && one.writer.isCommitting())
                && pendingCommits == 0;
    }

    private void wipe(SimulatedNode node) {
        if (!node.name.equals(record.writer())
                && isIntact(node(record.writer()))
                && nodes.stream().noneMatch(SimulatedNode::isRestored)) {
            node.replaceDisk();
        }
    }

    /// One disk at a time, and also the writer's.
    private void restore(SimulatedNode node) {
        if (nodes.stream().noneMatch(one -> one.isRestored() && record.inSync().contains(one.name))
                && record.inSync().size() > 1
                && record.inSync().stream().map(this::node).allMatch(this::isIntact)) {
            node.restoreDisk();
        }
    }

    CopyNodes known() {
        List<String> up = nodes.stream()
                .filter(node -> node.copy != null)
                .map(node -> node.name)
                .toList();
        return new CopyNodes(
                up.stream().filter(name -> !maintained.contains(name)).toList(),
                nodes.stream().map(node -> node.name).collect(Collectors.toSet()),
                Set.copyOf(up));
    }

    long storeDelay() {
        return random.nextInt(isFaulty && random.nextInt(5) == 0 ? 4_000_000 : 5_000);
    }

    VolumeRecord compareAndSet(VolumeRecord expected, VolumeRecord next) {
        if (record.equals(expected)) {
            record = next;
            check();
        }
        return record;
    }

    void acknowledged(long position, long[] content) {
        acknowledgements++;
        promises.put(position >> 32, new Acknowledgement(position, content));
        check();
    }

    /// An operator has accepted a loss.
    void forgetPromises() {
        promises.clear();
    }

    void check() {
        for (String name : record.inSync()) {
            SimulatedStorage storage = node(name).storage;
            if (storage.state().complete()
                    && (!node(name).isRestored() || node(name).isWriting())) {
                promises.values().forEach(promise -> check(name, storage, promise));
            }
        }
    }

    /// A sector has what the flush saw, or something that was written later.
    private void check(String name, SimulatedStorage storage, Acknowledgement promise) {
        for (int sector = 0; sector < SimulatedStorage.SECTORS; sector++) {
            for (long value : storage.possible(sector)) {
                if (value != promise.content[sector] && (value == 0 ? zeroed[sector] : value) <= promise.position) {
                    throw new AssertionError("node %s may have %x in sector %d, but the flush at %x saw %x; %s"
                            .formatted(name, value, sector, promise.position, promise.content[sector], record));
                }
            }
        }
    }

    /// Has every writer write and flush from now on.
    void load() {
        simulation.every(
                Duration.ofMillis(40),
                () -> nodes.forEach(node -> {
                    if (node.machine.isUp() && node.isWriting()) {
                        int sector = random.nextInt(SimulatedStorage.SECTORS);
                        int count = 1 + random.nextInt(Math.min(6, SimulatedStorage.SECTORS - sector));
                        if (node.write(sector, count, random.nextInt(8) == 0)
                                && node.waitingFlushes() < 2
                                && random.nextInt(3) == 0) {
                            node.flush();
                        }
                    }
                }));
    }
}
