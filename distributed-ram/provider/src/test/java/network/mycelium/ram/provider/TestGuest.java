package network.mycelium.ram.provider;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import network.mycelium.ram.Guest;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.GuestMemory;
import network.mycelium.ram.GuestOutput;

/// A process as a guest, with a disk in memory and output that is counted. Its devices tell how far it was with its
/// memory and its disk.
class TestGuest implements Guest, GuestDisk, GuestOutput {
    static final int DISK = 1 << 20;

    enum End {
        MEANT,
        CRASH
    }

    final FakeGuest process;
    final byte[] disk = new byte[DISK];
    final List<Long> released = new ArrayList<>();
    volatile boolean holds;
    /// Why it cannot be paused any more; null while it can.
    volatile End end;
    /// Hears how many rounds were complete when it sent what is heard now.
    volatile LongConsumer outside = rounds -> {};

    private volatile GuestDisk.Changes changes;
    private final Map<Long, Long> sent = new HashMap<>();
    private long marks;
    /// Guards its disk: it writes nothing while it is paused.
    private final Object running = new Object();

    private boolean isPaused;
    private long writes;

    TestGuest(FakeGuest process) {
        this.process = process;
    }

    @Override
    public String name() {
        return "guest";
    }

    @Override
    public byte[] description() {
        return Long.toString(memory().bytes()).getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public GuestMemory memory() {
        return process.memory();
    }

    @Override
    public GuestDisk disk() {
        return this;
    }

    @Override
    public GuestOutput output() {
        return this;
    }

    @Override
    public boolean hasFailed() {
        return end == End.CRASH;
    }

    @Override
    public void pause() throws IOException {
        if (end != null) {
            throw new IOException("it has ended");
        }
        synchronized (running) {
            isPaused = true;
            process.pause();
        }
    }

    @Override
    public byte[] devices() throws IOException {
        synchronized (running) {
            return ByteBuffer.allocate(300_000)
                    .putLong(process.rounds())
                    .putLong(writes)
                    .array();
        }
    }

    @Override
    public void resume() throws IOException {
        synchronized (running) {
            isPaused = false;
            running.notifyAll();
            process.resume();
        }
    }

    /// The guest writes to its disk.
    void write(int offset, byte... data) throws IOException, InterruptedException {
        synchronized (running) {
            awaitRunning();
            write(offset, ByteBuffer.wrap(data));
        }
    }

    private void awaitRunning() throws InterruptedException {
        while (isPaused) {
            running.wait();
        }
    }

    private void write(int offset, ByteBuffer data) throws IOException {
        data.duplicate().get(disk, offset, data.remaining());
        GuestDisk.Changes heard = changes;
        if (heard != null) {
            heard.written(offset, data);
        }
    }

    /// Writes the next number, each at its place: see [TestStandby#check].
    void count() throws IOException, InterruptedException {
        synchronized (running) {
            awaitRunning();
            writes++;
            write(place(writes), ByteBuffer.allocate(Long.BYTES).putLong(0, writes));
        }
    }

    static int place(long number) {
        return (int) (number * Long.BYTES % DISK);
    }

    @Override
    public long bytes() {
        return DISK;
    }

    @Override
    public List<Range> changed() {
        return List.of(new Range(0, DISK));
    }

    @Override
    public void read(long offset, ByteBuffer into) {
        into.put(disk, (int) offset, into.remaining());
    }

    @Override
    public void tell(Changes to) {
        changes = to;
    }

    @Override
    public void tellNobody() {
        changes = null;
    }

    @Override
    public void hold() {
        holds = true;
    }

    @Override
    public synchronized long mark() {
        sent.put(++marks, process.rounds());
        return marks;
    }

    @Override
    public synchronized void release(long mark) {
        released.add(mark);
        outside.accept(sent.remove(mark));
    }

    synchronized int releases() {
        return released.size();
    }

    @Override
    public void flow() {
        holds = false;
    }
}
