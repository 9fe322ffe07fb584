package network.mycelium.containers.machines.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.zip.CRC32C;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.SteadyFile;
import network.mycelium.ram.GuestDisk.Range;

/// Which blocks of a disk are no longer the image's. Thread-safe.
///
/// The file has the map twice, a bit a block. The first is changed with each new block, before the guest hears that it
/// was written: it is right as long as the machine runs, whatever becomes of this process. After a power cut nobody
/// knows which parts of it, and of the blocks, had reached the disk. Then the second holds, which takes a block only
/// once that is on the disk. A bit is never cleared, so it does not matter which of them a power cut kept.
final class BlockMap implements AutoCloseable {
    static final int BLOCK = 4096;
    /// More than that are joined, with what is between them.
    private static final int MOST_RANGES = 1 << 16;

    /// How many blocks one block of the file tells of.
    private static final int PAGE = BLOCK * Byte.SIZE;

    private static final long MAGIC = 0x4d79_6365_4469_736bL;
    private static final int HEADER = 512;
    private static final int START = 4096;

    private final SteadyFile file;
    private final int blocks;
    private final BitSet written;
    /// Those that the second map lacks.
    private BitSet fresh;

    private BlockMap(SteadyFile file, int blocks, BitSet written, BitSet fresh) {
        this.file = file;
        this.blocks = blocks;
        this.written = written;
        this.fresh = fresh;
    }

    static int blocks(long bytes) {
        return Math.toIntExact((bytes + BLOCK - 1) / BLOCK);
    }

    /// Where the second map begins; each takes whole blocks, so that none shares one with the other.
    private static long second(int blocks) {
        return START + (blocks / 8 / BLOCK + 1L) * BLOCK;
    }

    /// Makes the file, whole or not at all, in all its length: so it never lacks space later.
    ///
    /// @param written blocks that are on the disk
    static void create(Path path, long bytes, long image, BitSet written) throws IOException {
        int blocks = blocks(bytes);
        AtomicFiles.write(path, out -> {
            byte[] header = new byte[HEADER];
            header(bytes, image).get(header);
            out.write(header);
            out.write(new byte[START - HEADER]);
            // No machine has this boot yet: the second map holds.
            out.write(new byte[Math.toIntExact(second(blocks) - START)]);
            byte[] map = written.toByteArray();
            out.write(map);
            out.write(new byte[Math.toIntExact(second(blocks) - START) - map.length]);
        });
    }

    private static ByteBuffer header(long bytes, long image) {
        ByteBuffer header = ByteBuffer.allocate(HEADER);
        header.putLong(MAGIC).putLong(bytes).putLong(image);
        var sum = new CRC32C();
        sum.update(header.duplicate().flip());
        return header.putInt((int) sum.getValue()).rewind();
    }

    /// @param boot of this machine, which differs after each power cut
    /// @throws IOException if the disk is another one
    static BlockMap open(Path path, long bytes, long image, String boot) throws IOException {
        int blocks = blocks(bytes);
        SteadyFile file = SteadyFile.open(path);
        try {
            check(path, file, bytes, image);
            ByteBuffer own = StandardCharsets.US_ASCII.encode(boot);
            ByteBuffer last = ByteBuffer.allocate(own.remaining());
            file.read(last, HEADER);
            BitSet kept = read(file, second(blocks), blocks);
            if (last.flip().equals(own)) {
                BitSet written = read(file, START, blocks);
                BitSet fresh = (BitSet) written.clone();
                fresh.andNot(kept);
                return new BlockMap(file, blocks, written, fresh);
            }
            var map = new BlockMap(file, blocks, kept, new BitSet());
            map.write(START, 0, blocks, new BitSet());
            file.write(own, HEADER);
            return map;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /// The disk's size in bytes, as the header of its map has it.
    private static long bytes(Path path, SteadyFile file) throws IOException {
        return readHeader(path, file).getLong(8);
    }

    private static ByteBuffer readHeader(Path path, SteadyFile file) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER);
        file.read(header, 0);
        header.flip();
        if (header.remaining() < HEADER
                || header.getLong() != MAGIC
                || !header(header.getLong(), header.getLong()).equals(header.rewind())) {
            throw new IOException("%s is corrupt: the disk cannot be read without it".formatted(path));
        }
        return header;
    }

    private static void check(Path path, SteadyFile file, long bytes, long image) throws IOException {
        ByteBuffer header = readHeader(path, file);
        if (!header.equals(header(bytes, image))) {
            throw new IOException("%s describes a disk of %d bytes on an image of %d; expected %d on %d"
                    .formatted(path, header.getLong(8), header.getLong(16), bytes, image));
        }
    }

    /// Reads the size without opening the disk. Blocks that were not flushed yet are not counted.
    static Disk.Size size(Path path) throws IOException {
        try (SteadyFile file = SteadyFile.read(path)) {
            long bytes = bytes(path, file);
            long flushed = read(file, second(blocks(bytes)), blocks(bytes)).cardinality();
            return new Disk.Size(bytes, Math.min(bytes, flushed * BLOCK));
        }
    }

    private static BitSet read(SteadyFile file, long at, int blocks) throws IOException {
        ByteBuffer map = ByteBuffer.allocate(blocks / 8 + 1);
        file.read(map, at);
        return BitSet.valueOf(map.flip());
    }

    /// Writes the part of a map that has these blocks.
    ///
    /// @param at where the map begins
    /// @param without blocks that are not in it yet
    private void write(long at, int from, int to, BitSet without) throws IOException {
        int first = from & -Byte.SIZE;
        int end = (to + Byte.SIZE - 1) & -Byte.SIZE;
        BitSet some = written.get(first, end);
        some.andNot(without.get(first, end));
        byte[] bytes = Arrays.copyOf(some.toByteArray(), (end - first) / Byte.SIZE);
        file.write(ByteBuffer.wrap(bytes), at + first / Byte.SIZE);
    }

    /// How far the disk is alike from there on, one way or the other.
    ///
    /// @return the end if it was written; if it is the image's, the end with its sign changed
    synchronized long alike(long offset, long limit) {
        int block = (int) (offset / BLOCK);
        boolean own = written.get(block);
        int end = own ? written.nextClearBit(block) : written.nextSetBit(block);
        long until = end < 0 ? limit : Math.min(limit, (long) end * BLOCK);
        return own ? until : -until;
    }

    synchronized boolean contains(long offset) {
        return written.get((int) (offset / BLOCK));
    }

    /// Takes blocks whose content has been written.
    synchronized void add(int from, int to) throws IOException {
        int first = written.nextClearBit(from);
        if (first < to) {
            for (int clear = first; clear < to; ) {
                int set = written.nextSetBit(clear);
                int end = set < 0 ? to : Math.min(set, to);
                fresh.set(clear, end);
                clear = written.nextClearBit(end);
            }
            written.set(first, to);
            write(START, first, to, new BitSet());
        }
    }

    /// Blocks that were written since the last call, or came with a process that was killed.
    synchronized BitSet fresh() {
        BitSet taken = fresh;
        fresh = new BitSet();
        return taken;
    }

    /// Has the map survive a power cut.
    ///
    /// @param taken from [#fresh], and on the disk meanwhile
    void keep(BitSet taken) throws IOException {
        if (taken.isEmpty()) {
            return;
        }
        synchronized (this) {
            for (int from = taken.nextSetBit(0); from >= 0; from = taken.nextSetBit(from)) {
                int first = from - from % PAGE;
                from = Math.min(blocks, first + PAGE);
                write(second(blocks), first, from, fresh);
            }
        }
        file.sync();
    }

    synchronized BitSet written() {
        return (BitSet) written.clone();
    }

    /// In order.
    synchronized List<Range> ranges(long bytes) {
        for (int gap = 0; ; gap = gap * 2 + 1) {
            List<Range> ranges = ranges(bytes, gap);
            if (ranges.size() <= MOST_RANGES) {
                return ranges;
            }
        }
    }

    /// @param gap how many blocks may lie between two that are joined
    private List<Range> ranges(long bytes, int gap) {
        List<Range> ranges = new ArrayList<>();
        for (int from = written.nextSetBit(0); from >= 0 && ranges.size() <= MOST_RANGES; ) {
            int to = written.nextClearBit(from);
            int next = written.nextSetBit(to);
            while (next >= 0 && next - to <= gap) {
                to = written.nextClearBit(next);
                next = written.nextSetBit(to);
            }
            long offset = (long) from * BLOCK;
            ranges.add(new Range(offset, Math.min(bytes, (long) to * BLOCK) - offset));
            from = next;
        }
        return ranges;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
