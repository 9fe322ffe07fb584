package network.mycelium.capsules.wasm.engine;

import network.mycelium.capsules.wasm.wasi.Fuel;
import network.mycelium.capsules.wasm.wasi.Quota;
import network.mycelium.capsules.wasm.wasi.Termination;
import network.mycelium.capsules.wasm.wire.Cause;
import run.endive.runtime.ConstantEvaluators;
import run.endive.runtime.Instance;
import run.endive.runtime.Memory;
import run.endive.wasm.types.ActiveDataSegment;
import run.endive.wasm.types.DataSegment;
import run.endive.wasm.types.MemoryLimits;
import run.endive.wasm.types.PassiveDataSegment;

/// The linear memory of one run. It reserves addresses for its whole limit outside the heap, so growth copies nothing,
/// and the operating system backs only the pages in use.
final class LinearMemory implements Memory, AutoCloseable {
    private static final RawMemory RAW = RawMemory.INSTANCE;
    private static final long BYTES = RAW.arrayBaseOffset(byte[].class);
    /// A memory up to this size stays for the next run, which then has no page faults.
    private static final long KEPT_BYTES = 16 << 20;

    private static long reserved;

    private final Quota quota;
    private final Fuel fuel;
    private MemoryLimits limits = new MemoryLimits(0, 0);
    private DataSegment[] segments;

    LinearMemory(Quota quota, Fuel fuel) {
        this.quota = quota;
        this.fuel = fuel;
    }

    /// Gives the memory its initial size.
    LinearMemory open(MemoryLimits declared) {
        limits = declared;
        long wanted = Math.min(quota.left(), (long) Math.min(maximumPages(), RUNTIME_MAX_PAGES) * PAGE_SIZE);
        if (reserved < wanted) {
            free();
            Intrinsics.memoryStart = RAW.allocateMemory(wanted);
            reserved = wanted;
        }
        extend(declared.initialPages());
        return this;
    }

    @Override
    public int grow(int more) {
        int before = pages();
        if (before + Integer.toUnsignedLong(more) > maximumPages()) {
            return -1;
        }
        extend(more);
        fuel.chargeBytes((long) more * PAGE_SIZE);
        return before;
    }

    private void extend(int pages) {
        long bytes = (long) pages * PAGE_SIZE;
        quota.use(bytes);
        if (Intrinsics.memorySize + bytes > reserved) {
            throw new Termination(Cause.ADDRESS_SPACE);
        }
        RAW.setMemory(Intrinsics.memoryStart + Intrinsics.memorySize, bytes, (byte) 0);
        Intrinsics.memorySize += bytes;
    }

    @Override
    public void close() {
        if (Intrinsics.memorySize > KEPT_BYTES) {
            free();
        }
        Intrinsics.memorySize = 0;
    }

    private static void free() {
        RAW.freeMemory(Intrinsics.memoryStart);
        Intrinsics.memoryStart = 0;
        reserved = 0;
    }

    @Override
    public int pages() {
        return (int) (Intrinsics.memorySize / PAGE_SIZE);
    }

    @Override
    public int initialPages() {
        return limits.initialPages();
    }

    @Override
    public int maximumPages() {
        return limits.maximumPages();
    }

    /// Endive calls this only on a new memory, whose pages [#extend] has cleared.
    @Override
    public void zero() {}

    @Override
    public void initialize(Instance instance, DataSegment[] dataSegments) {
        segments = dataSegments;
        for (int i = 0; i < segments.length; i++) {
            if (segments[i] instanceof ActiveDataSegment active) {
                long address = ConstantEvaluators.computeConstantValue(instance, active.offsetInstructions())[0];
                write((int) address, active.data());
                drop(i);
            }
        }
    }

    @Override
    public void initPassiveSegment(int segment, int address, int offset, int length) {
        write(address, segments[segment].data(), offset, length);
        fuel.chargeBytes(length);
    }

    @Override
    public void drop(int segment) {
        segments[segment] = PassiveDataSegment.EMPTY;
    }

    private static long range(int address, int length) {
        return Intrinsics.address(address, 0, Integer.toUnsignedLong(length));
    }

    @Override
    public void write(int address, byte[] data, int offset, int length) {
        if (offset < 0 || length < 0 || length > data.length - offset) {
            throw Intrinsics.outOfBounds();
        }
        RAW.copyMemory(data, BYTES + offset, null, range(address, length), length);
    }

    @Override
    public byte[] readBytes(int address, int length) {
        long from = range(address, length);
        byte[] data = new byte[length];
        RAW.copyMemory(null, from, data, BYTES, length);
        return data;
    }

    @Override
    public void copy(int to, int from, int length) {
        RAW.copyMemory(null, range(from, length), null, range(to, length), length);
        fuel.chargeBytes(length);
    }

    @Override
    public void fill(byte value, int from, int to) {
        RAW.setMemory(range(from, to - from), to - from, value);
        fuel.chargeBytes(to - from);
    }

    @Override
    public byte read(int address) {
        return Intrinsics.memoryReadByte(address, 0);
    }

    @Override
    public void writeByte(int address, byte value) {
        Intrinsics.memoryWriteByte(address, value, 0);
    }

    @Override
    public short readShort(int address) {
        return Intrinsics.memoryReadShort(address, 0);
    }

    @Override
    public void writeShort(int address, short value) {
        Intrinsics.memoryWriteShort(address, value, 0);
    }

    @Override
    public int readInt(int address) {
        return Intrinsics.memoryReadInt(address, 0);
    }

    @Override
    public void writeI32(int address, int value) {
        Intrinsics.memoryWriteInt(address, value, 0);
    }

    @Override
    public long readLong(int address) {
        return Intrinsics.memoryReadLong(address, 0);
    }

    @Override
    public void writeLong(int address, long value) {
        Intrinsics.memoryWriteLong(address, value, 0);
    }

    @Override
    public float readFloat(int address) {
        return Intrinsics.memoryReadFloat(address, 0);
    }

    @Override
    public void writeF32(int address, float value) {
        Intrinsics.memoryWriteFloat(address, value, 0);
    }

    @Override
    public double readDouble(int address) {
        return Intrinsics.memoryReadDouble(address, 0);
    }

    @Override
    public void writeF64(int address, double value) {
        Intrinsics.memoryWriteDouble(address, value, 0);
    }

    @Override
    public long readU16(int address) {
        return Short.toUnsignedLong(readShort(address));
    }

    @Override
    public long readF32(int address) {
        return readInt(address);
    }

    @Override
    public long readF64(int address) {
        return readLong(address);
    }

    @Override
    public boolean shared() {
        return false;
    }

    @Override
    @SuppressWarnings("removal")
    public Object lock(int address) {
        throw new UnsupportedOperationException("The memory is not shared.");
    }

    @Override
    @SuppressWarnings("removal")
    public int waitOn(int address, int expected, long timeout) {
        throw new UnsupportedOperationException("The memory is not shared.");
    }

    @Override
    @SuppressWarnings("removal")
    public int waitOn(int address, long expected, long timeout) {
        throw new UnsupportedOperationException("The memory is not shared.");
    }

    @Override
    @SuppressWarnings("removal")
    public int notify(int address, int threads) {
        throw new UnsupportedOperationException("The memory is not shared.");
    }
}
