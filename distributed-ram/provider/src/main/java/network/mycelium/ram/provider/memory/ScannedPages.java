package network.mycelium.ram.provider.memory;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.ram.GuestMemory;
import network.mycelium.ram.core.message.Content.Run;

/// Asks the kernel (PAGEMAP_SCAN, Linux 6.7). The guest's program was started with the library `watch-pages`.
final class ScannedPages implements DirtyPages {
    private static final long SCAN = 0xC0606610L;
    private static final int ARGUMENT = 96;
    /// PM_SCAN_WP_MATCHING and PM_SCAN_CHECK_WPASYNC.
    private static final long TELL_ONCE = 3;

    private static final long WRITTEN = 2;
    private static final int REGIONS = 4096;
    private static final int REGION = 24;

    /// Where the program has a part of the memory.
    private record Mapping(long start, long end, long offset) {}

    private final List<Mapping> mappings;
    private final Arena arena = Arena.ofShared();
    private final MemorySegment argument = arena.allocate(ARGUMENT, 8);
    private final MemorySegment regions = arena.allocate((long) REGIONS * REGION, 8);
    private final int file;
    private final HotPages hot;

    ScannedPages(GuestMemory memory) throws IOException {
        this.mappings = mappings(memory);
        this.hot = new HotPages(memory.bytes(), this::dirty);
        this.file = Linux.open("/proc/%d/pagemap".formatted(memory.process()));
        try {
            take();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private static List<Mapping> mappings(GuestMemory memory) throws IOException {
        String inode = Files.getAttribute(memory.file(), "unix:ino").toString();
        List<Mapping> found = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("/proc/%d/maps".formatted(memory.process())))) {
            String[] words = line.split("\\s+");
            if (words[4].equals(inode) && words[1].startsWith("rw") && words[1].endsWith("s")) {
                String[] range = words[0].split("-");
                found.add(new Mapping(
                        Long.parseUnsignedLong(range[0], 16),
                        Long.parseUnsignedLong(range[1], 16),
                        Long.parseUnsignedLong(words[2], 16)));
            }
        }
        if (found.isEmpty()) {
            throw new IOException("process %d has not mapped %s".formatted(memory.process(), memory.file()));
        }
        return found;
    }

    @Override
    public List<Run> take() throws IOException {
        return hot.takeExactly();
    }

    @Override
    public List<Run> takeForCheckpoint() throws IOException {
        return hot.take();
    }

    private List<Run> dirty(long from, long to) throws IOException {
        List<Run> runs = new ArrayList<>();
        for (Mapping mapping : mappings) {
            long base = mapping.start() - mapping.offset();
            long limit = Math.min(mapping.end(), base + to);
            for (long at = Math.max(mapping.start(), base + from); at < limit; at = argument.get(JAVA_LONG, 32)) {
                int count = scan(at, limit);
                for (int i = 0; i < count; i++) {
                    long start = regions.get(JAVA_LONG, (long) i * REGION);
                    long end = regions.get(JAVA_LONG, (long) i * REGION + 8);
                    runs.add(new Run(start - base, end - start));
                }
            }
        }
        return runs;
    }

    /// The struct pm_scan_arg of linux/fs.h.
    private int scan(long start, long end) throws IOException {
        long[] fields = {ARGUMENT, TELL_ONCE, start, end, 0, regions.address(), REGIONS, 0, 0, WRITTEN, 0, WRITTEN};
        MemorySegment.copy(fields, 0, argument, JAVA_LONG, 0, fields.length);
        return Linux.ioctl(file, SCAN, argument);
    }

    @Override
    public String how() {
        return "scan";
    }

    @Override
    public void close() {
        Linux.close(file);
        arena.close();
    }
}
