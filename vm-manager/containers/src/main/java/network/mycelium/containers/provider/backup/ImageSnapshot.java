package network.mycelium.containers.provider.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.RandomAccessFile;
import java.lang.ProcessBuilder.Redirect;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.machines.disk.Extents;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.containers.volumes.VolumeStore;

/// Copies the image of a local volume as it is at one moment, while its container runs.
///
/// The first pass copies everything. Then writes pause while a second pass compares what may have changed since: all
/// but the large files whose change time is older than the first pass.
final class ImageSnapshot {
    private static final Logger LOG = System.getLogger(ImageSnapshot.class.getName());
    private static final int BLOCK = 1 << 18;
    private static final int SECTOR = 4096;
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    /// A write takes its time stamp before it reaches the disk.
    private static final Duration WRITE_MARGIN = Duration.ofSeconds(20);

    /// The shell thaws the file system when its input ends, also if this process is killed.
    private static final String FREEZE = """
            trap : HUP INT TERM
            fsfreeze --freeze "$1" || exit
            echo frozen
            timeout "$2" cat >/dev/null
            code=$?
            fsfreeze --unfreeze "$1"
            exit $code""";

    /// A line of `filefrag -e` with the physical range of an extent that has no unusual flag.
    private static final Pattern EXTENT = Pattern.compile(
            " *\\d+: *\\d+\\.\\. *\\d+: *(\\d+)\\.\\. *(\\d+): *\\d+:[ \\d:]*(?:last|eof|encrypted|,)*");

    private final VolumeStore store;
    private final String name;
    private final Path image;
    private final Path target;

    private ImageSnapshot(VolumeStore store, String name, Path target) {
        this.store = store;
        this.name = name;
        this.image = store.image(name);
        this.target = target;
    }

    /// @param target a new file
    static void take(VolumeStore store, String name, Path target) throws IOException {
        take(store, name, target, WRITE_MARGIN);
    }

    static void take(VolumeStore store, String name, Path target, Duration margin) throws IOException {
        new ImageSnapshot(store, name, Files.createFile(target)).take(margin);
    }

    private void take(Duration margin) throws IOException {
        Instant began = Instant.now();
        long beganNanos = System.nanoTime();
        Object file = Files.getAttribute(image, "fileKey");
        Object modified = Files.getLastModifiedTime(image);
        boolean wasUsed = whileMounted(data -> Tool.run(List.of("sync", "-f", data.toString())));
        copy(image, target, new BitSet());
        Mounted catchUp = data -> {
            // If the clock was set, or the volume replaced, change times say nothing.
            boolean isComparable = file.equals(Files.getAttribute(image, "fileKey"))
                    && Duration.between(began, Instant.now())
                                    .minusNanos(System.nanoTime() - beganNanos)
                                    .abs()
                                    .toSeconds()
                            < 2;
            whileFrozen(data, isComparable ? began.minus(margin) : Instant.EPOCH);
        };
        while (!whileMounted(catchUp)) {
            // The store's lock keeps it unmounted.
            synchronized (store) {
                if (!store.isUsed(name)) {
                    if (wasUsed || !modified.equals(Files.getLastModifiedTime(image))) {
                        copy(image, target, new BitSet());
                    }
                    return;
                }
            }
        }
    }

    private interface Mounted {
        void use(Path data) throws IOException;
    }

    /// @return false if the volume is not mounted
    private boolean whileMounted(Mounted work) throws IOException {
        Path data;
        synchronized (store) {
            if (!store.isUsed(name)) {
                return false;
            }
            data = store.open(name, Optional.empty());
        }
        try {
            work.use(data);
            return true;
        } finally {
            store.close(name);
        }
    }

    private void whileFrozen(Path data, Instant copiedSince) throws IOException {
        // So that the search during the pause reads no directory from the disk.
        unchanged(data, copiedSince);
        Process freeze = new ProcessBuilder("sh", "-c", FREEZE, "sh", data.toString(), "" + LONGEST_PAUSE.toSeconds())
                .redirectErrorStream(true)
                .start();
        try (var _ = freeze.getOutputStream()) {
            String answer = freeze.inputReader(UTF_8).readLine();
            if (!"frozen".equals(answer)) {
                throw new IOException("its writes cannot be paused: " + answer);
            }
            copy(image, target, unchanged(data, copiedSince));
        } finally {
            freeze.onExit().join();
        }
        if (freeze.exitValue() != 0) {
            throw new IOException("its writes would pause for more than %d minutes; a replicated volume needs no pause"
                    .formatted(LONGEST_PAUSE.toMinutes()));
        }
    }

    /// The blocks of the image that belong wholly to files which have not changed since then.
    static BitSet unchanged(Path data, Instant since) throws IOException {
        var builder = new ProcessBuilder(
                "find",
                data.toString(),
                "-xdev",
                "-type",
                "f",
                "-size",
                "+1M",
                "!",
                "-newerct",
                "@" + since.getEpochSecond(),
                "-exec",
                "filefrag",
                "-e",
                "-b" + SECTOR,
                "{}",
                "+");
        builder.environment().put("LC_ALL", "C");
        Process find = builder.redirectError(Redirect.DISCARD).start();
        var blocks = new BitSet();
        try (var lines = find.inputReader(StandardCharsets.ISO_8859_1)) {
            for (String line; (line = lines.readLine()) != null; ) {
                Matcher extent = EXTENT.matcher(line);
                if (extent.matches()) {
                    int first = (int) Math.ceilDiv(Long.parseLong(extent.group(1)) * SECTOR, BLOCK);
                    int end = (int) ((Long.parseLong(extent.group(2)) + 1) * SECTOR / BLOCK);
                    blocks.set(first, Math.max(first, end));
                }
            }
        }
        if (find.onExit().join().exitValue() != 0) {
            LOG.log(Level.DEBUG, "Not all files of {0} were examined, so more of it is compared", data);
        }
        return blocks;
    }

    /// Makes a file equal to another, except in the skipped blocks. It reads no holes, and writes only what differs.
    static void copy(Path from, Path to, BitSet skipped) throws IOException {
        try (var in = new RandomAccessFile(from.toFile(), "r");
                var out = new RandomAccessFile(to.toFile(), "rw");
                var source = new Extents(from);
                var copy = new Extents(to)) {
            long size = in.length();
            out.setLength(size);
            byte[] wanted = new byte[BLOCK];
            byte[] there = new byte[BLOCK];
            for (int block = skipped.nextClearBit(0); (long) block * BLOCK < size; ) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("the backup was interrupted");
                }
                long at = (long) block * BLOCK;
                long data = Math.min(
                        source.nextData(at).orElse(size), copy.nextData(at).orElse(size));
                int length = (int) Math.min(BLOCK, size - at);
                if (data < at + length) {
                    in.seek(at);
                    in.readFully(wanted, 0, length);
                    out.seek(at);
                    out.readFully(there, 0, length);
                    if (!Arrays.equals(wanted, 0, length, there, 0, length)) {
                        out.seek(at);
                        out.write(wanted, 0, length);
                    }
                }
                block = skipped.nextClearBit(Math.max(block + 1, (int) (data / BLOCK)));
            }
        }
    }
}
