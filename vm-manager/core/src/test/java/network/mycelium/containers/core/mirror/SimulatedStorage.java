package network.mycelium.containers.core.mirror;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/// A disk of 32 sectors, each of which holds one number. It has a write cache, and can be full or fail.
final class SimulatedStorage implements CopyStorage {
    static final int SECTOR = Long.BYTES;
    static final int SECTORS = 32;
    static final int EXTENT = 4 * SECTOR;
    static final int BYTES = SECTORS * SECTOR;

    private final Random random;
    /// What a power cut could leave in each sector; the last one is what reads return.
    private final List<List<Long>> sectors = new ArrayList<>();
    private CopyState state = CopyState.NEW;
    private FlushHistory history = FlushHistory.unknown(0);
    private FlushHistory syncedHistory = history;

    boolean isFull;
    boolean syncFails;
    int extentsRead;
    int damagedExtent = -1;

    SimulatedStorage(Random random) {
        this.random = random;
        IntStream.range(0, SECTORS).forEach(_ -> sectors.add(new ArrayList<>(List.of(0L))));
    }

    List<Long> possible(int sector) {
        return sectors.get(sector);
    }

    long[] content() {
        return sectors.stream().mapToLong(List::getLast).toArray();
    }

    void cutPower() {
        sectors.replaceAll(all -> new ArrayList<>(List.of(all.get(random.nextInt(all.size())))));
        history = random.nextBoolean() ? history : syncedHistory;
        syncedHistory = history;
    }

    /// What a hypervisor saves of a running host.
    SimulatedStorage snapshot() {
        var copy = new SimulatedStorage(random);
        IntStream.range(0, SECTORS).forEach(i -> copy.sectors.set(i, new ArrayList<>(sectors.get(i))));
        copy.state(state, syncedHistory);
        copy.history = history;
        copy.cutPower();
        return copy;
    }

    @Override
    public int extentBytes() {
        return EXTENT;
    }

    @Override
    public long bytes() {
        return BYTES;
    }

    @Override
    public void grow(long bytes) throws IOException {
        throw new IOException("this disk has a fixed size");
    }

    @Override
    public void read(long offset, ByteBuffer into) {
        extentsRead++;
        for (int sector = (int) offset / SECTOR; into.hasRemaining(); sector++) {
            into.putLong(sectors.get(sector).getLast());
        }
    }

    @Override
    public void write(long offset, ByteBuffer from) throws IOException {
        for (int sector = (int) offset / SECTOR; from.hasRemaining(); sector++) {
            if (isFull && random.nextBoolean()) {
                throw new IOException("No space left on device");
            }
            sectors.get(sector).add(from.getLong());
        }
    }

    @Override
    public void zero(long offset, long length) throws IOException {
        write(offset, ByteBuffer.allocate((int) length));
    }

    @Override
    public long nextData(long offset) {
        return IntStream.range((int) offset / SECTOR, SECTORS)
                        .filter(sector -> sectors.get(sector).getLast() != 0)
                        .findFirst()
                        .orElse(SECTORS)
                * (long) SECTOR;
    }

    @Override
    public void sync() throws IOException {
        if (syncFails) {
            cutPower();
            throw new IOException("Input/output error");
        }
        sectors.forEach(all -> all.subList(0, all.size() - 1).clear());
        syncedHistory = history;
    }

    @Override
    public CopyState state() {
        return state;
    }

    @Override
    public FlushHistory history() {
        return history;
    }

    @Override
    public void state(CopyState next, FlushHistory nextHistory) {
        state = next;
        history = nextHistory;
        syncedHistory = nextHistory;
    }

    @Override
    public void advance(FlushHistory next) {
        history = next;
    }

    @Override
    public boolean isUsable(int extent, byte[] content) {
        return extent != damagedExtent;
    }
}
