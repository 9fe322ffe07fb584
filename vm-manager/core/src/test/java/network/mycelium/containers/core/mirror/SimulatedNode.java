package network.mycelium.containers.core.mirror;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.simulation.Machine;

/// A node with a copy. It becomes the writer whenever it is told to, without a fencing lease, so writers overlap.
final class SimulatedNode implements VolumeWriter.Ports {
    private record Flush(long number, long position, long[] content) {}

    final String name;
    final Machine machine;
    private final SimulatedVolume volume;
    private final Map<Long, SimulatedConnection> connections = new HashMap<>();
    private final Deque<Flush> flushes = new ArrayDeque<>();
    private Optional<long[]> savedStamps = Optional.empty();
    /// Orders all writes: the version at the takeover, and a counter.
    private long position;

    private SimulatedStorage snapshot;
    private boolean wasRestored;

    SimulatedStorage storage;
    Copy copy;
    /// Null if it was not the writer since its boot.
    VolumeWriter writer;

    SimulatedNode(SimulatedVolume volume, int number) {
        this.volume = volume;
        this.name = Integer.toString(number);
        this.storage = new SimulatedStorage(volume.random);
        this.machine = new Machine(volume.simulation, number, this::boot, () -> {
            wasRestored = isRestored();
            storage.cutPower();
            writer = null;
            copy = null;
        });
    }

    private void boot() {
        try {
            copy = new Copy(storage, savedStamps, volume.random);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        savedStamps = Optional.empty();
        machine.every(Duration.ofMillis(100), () -> {
            if (writer != null) {
                writer.tick(volume.known());
                collect();
            }
        });
    }

    /// Stops in order, which saves the stamps.
    void shutDown() {
        if (machine.isUp()) {
            try {
                savedStamps = Optional.of(copy.close());
            } catch (IOException _) {
                savedStamps = Optional.empty();
            }
            machine.crash();
        }
    }

    void replaceDisk() {
        machine.crash();
        storage = new SimulatedStorage(volume.random);
        savedStamps = Optional.empty();
    }

    void snapshotDisk() {
        if (!isRestored()) {
            snapshot = storage.snapshot();
        }
    }

    void restoreDisk() {
        if (snapshot != null) {
            machine.crash();
            storage = snapshot.snapshot();
            savedStamps = Optional.empty();
            wasRestored = true;
        }
    }

    /// Whether its disk went back in time, and no writer has brought it up to date since.
    boolean isRestored() {
        return wasRestored && (copy == null || !copy.hasCaughtUp());
    }

    Survey survey() {
        Map<String, Reply.Report> reports = new HashMap<>();
        Set<String> silent = new HashSet<>();
        for (SimulatedNode node : volume.nodes) {
            if (node.machine.isUp()) {
                SimulatedStorage disk = node.storage;
                reports.put(node.name, new Reply.Report(disk.state(), disk.history(), disk.bytes(), node.isWriting()));
            } else {
                silent.add(node.name);
            }
        }
        return new Survey(volume.record, name, reports, silent);
    }

    boolean isWriting() {
        return writer != null && writer.failure().isEmpty();
    }

    void takeOver() {
        if (!machine.isUp()) {
            return;
        }
        Survey survey = survey();
        Optional<VolumeRecord> correction = survey.correction(_ -> !copy.hasCaughtUp());
        if (correction.isPresent()) {
            volume.compareAndSet(survey.record(), correction.get());
            // No copy tells a writer of this change. The end of its fencing lease stops it.
            volume.leaseEnded = volume.record.version();
            volume.nodes.stream().filter(SimulatedNode::isWriting).forEach(one -> one.writer.stop("lease ended"));
        } else if (copy.hasCaughtUp()
                || survey.awaited(volume.known().reachable()).isEmpty()) {
            takeOverBlindly();
        }
    }

    /// As when no other copy responds in time.
    void takeOverBlindly() {
        VolumeRecord read = volume.record;
        if (!read.permits(name, storage.state())) {
            return;
        }
        if (writer != null) {
            writer.stop("restarted");
            writer = null;
        }
        VolumeRecord next = read.takeOver(name, 0);
        if (volume.compareAndSet(read, next).equals(next)) {
            machine.after(volume.storeDelay(), () -> begin(next));
        }
    }

    private void begin(VolumeRecord record) {
        if (record.version() < volume.leaseEnded
                || !storage.state().admits(new Request.Open("", record.version(), name, 1, 0, null))) {
            return;
        }
        flushes.clear();
        connections.clear();
        position = record.version() << 32;
        try {
            writer = new VolumeWriter(
                    volume.options,
                    record,
                    copy,
                    volume.known(),
                    this,
                    () -> machine.nowMicros() / 1000,
                    volume.random);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @return false if the writer has failed
    boolean write(int sector, int count, boolean zeros) {
        ByteBuffer data = ByteBuffer.allocate(count * SimulatedStorage.SECTOR);
        position++;
        for (int i = 0; i < count; i++) {
            data.putLong(position);
            if (zeros) {
                volume.zeroed[sector + i] = Math.max(volume.zeroed[sector + i], position);
            }
        }
        try {
            if (zeros) {
                writer.zero((long) sector * SimulatedStorage.SECTOR, data.capacity());
            } else {
                writer.write((long) sector * SimulatedStorage.SECTOR, data.array());
            }
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    void flush() {
        VolumeWriter flushing = writer;
        try {
            // The application relies on what it has read, also if an earlier writer never flushed that.
            flushing.local().read(0, ByteBuffer.allocate(0));
            Request.Flush flush = flushing.flush();
            flushes.add(new Flush(flush.position().flush(), position, storage.content()));
            machine.after(volume.random.nextInt(3_000), () -> sync(flushing, flush));
        } catch (IOException e) {
            flushing.diskFailed(e);
        }
    }

    private void sync(VolumeWriter flushing, Request.Flush flush) {
        try {
            flushing.local().apply(flush);
            flushing.synced(flush.position().flush());
        } catch (IOException e) {
            flushing.diskFailed(e);
        }
        collect();
    }

    int waitingFlushes() {
        return flushes.size();
    }

    /// Passes acknowledged flushes to the application.
    void collect() {
        while (writer != null && !flushes.isEmpty() && flushes.peek().number <= writer.acknowledged()) {
            Flush flush = flushes.poll();
            volume.acknowledged(flush.position, flush.content);
        }
    }

    @Override
    public void send(String peer, long connection, Request request) {
        connections
                .computeIfAbsent(connection, _ -> new SimulatedConnection(volume, this, volume.node(peer), connection))
                .send(request);
    }

    @Override
    public void disconnect(long connection) {
        connections.remove(connection);
    }

    @Override
    public void commit(VolumeRecord expected, VolumeRecord next) {
        VolumeWriter proposer = writer;
        // The request arrives also if this node crashes meanwhile.
        long delay = volume.storeDelay();
        volume.pendingCommits++;
        volume.simulation.after(delay, () -> {
            volume.pendingCommits--;
            volume.compareAndSet(expected, next);
        });
        machine.after(delay + volume.storeDelay(), () -> {
            if (proposer == writer) {
                proposer.committed(volume.record);
                collect();
            }
        });
    }
}
