package network.mycelium.capsules.wasm;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.wasm.rewrite.InvalidModuleException;
import network.mycelium.capsules.wasm.rewrite.ModuleRewriter;
import network.mycelium.capsules.wasm.wire.Frames;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;
import network.mycelium.node.metrics.Histogram;
import network.mycelium.node.metrics.Metrics;

/// Compiled modules on disk, named by the hashes of the module and the engine. The least recently used ones are
/// deleted first. Thread-safe.
final class ModuleCache implements AutoCloseable {
    private static final String SUFFIX = ".zip";
    private static final int MAX_COMPILERS = 2;
    private static final Duration COMPILE_TIMEOUT = Duration.ofMinutes(10);

    private final Path directory;
    private final Engine engine;
    private final Histogram compilations;
    private final Set<Path> compiling = new HashSet<>();
    private final Set<ChildProcess> compilers = ConcurrentHashMap.newKeySet();
    private volatile long maxBytes = Long.MAX_VALUE;
    private volatile boolean closed;

    record Entry(Path file, long bytes, FileTime used) {}

    ModuleCache(Path directory, Engine engine, Metrics metrics) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.engine = engine;
        AtomicFiles.clean(directory);
        compilations = metrics.histogram(
                "mycelium_wasm_compile_seconds", "Time to compile a module", 0.5, 1, 2, 5, 10, 30, 60, 300);
    }

    void setMaxBytes(long bytes) {
        maxBytes = bytes;
    }

    static byte[] read(Path file) throws IOException, ProgramException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("The module " + file + " does not exist or is not a file.");
        }
        if (Files.size(file) > ModuleRewriter.MAX_BYTES) {
            throw new ProgramException("The module exceeds 32 MiB. Strip its debug information with -Wl,-s (Clang),"
                    + " -C strip=debuginfo (Rust) or -ldflags=-s (Go), or run the program with --image.");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(ModuleRewriter.MAX_BYTES);
        }
    }

    static void check(byte[] module) throws ProgramException {
        try {
            ModuleRewriter.check(module);
        } catch (InvalidModuleException e) {
            throw new ProgramException(e.getMessage(), e);
        }
    }

    /// The compiled form of a module. Concurrent calls for one module compile it once.
    Path compiled(byte[] module) throws IOException, ProgramException, InterruptedException {
        Path file = directory.resolve(Sha256.of(module) + "-" + engine.version() + SUFFIX);
        if (touch(file)) {
            return file;
        }
        check(module);
        synchronized (this) {
            while (compiling.contains(file) || compiling.size() >= MAX_COMPILERS) {
                wait();
            }
            compiling.add(file);
        }
        try {
            if (!touch(file)) {
                compile(module, file);
                evict(file);
            }
            return file;
        } finally {
            synchronized (this) {
                compiling.remove(file);
                notifyAll();
            }
        }
    }

    private static boolean touch(Path file) throws IOException {
        try {
            Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    private void compile(byte[] module, Path file) throws IOException, ProgramException, InterruptedException {
        long start = System.nanoTime();
        long heapBytes = Math.min((256L << 20) + 400L * module.length, 4L << 30);
        ChildProcess compiler = ChildProcess.compiler(engine.classPath(), heapBytes);
        compilers.add(compiler);
        try (compiler) {
            if (closed) {
                throw new IOException("The component wasm is stopping.");
            }
            compiler.exchange(COMPILE_TIMEOUT, (in, out) -> receive(module, file, in, out));
            compilations.record(Duration.ofNanos(System.nanoTime() - start));
        } catch (TimeoutException e) {
            throw new IOException("Compiling the module took over 10 minutes. Run the program with --image.", e);
        } finally {
            compilers.remove(compiler);
        }
    }

    private static Path receive(byte[] module, Path file, DataInputStream in, DataOutputStream out)
            throws IOException, ProgramException {
        Frames.writeBytes(out, module);
        out.flush();
        if (in.readUnsignedByte() != Frames.READY) {
            throw new ProgramException(Frames.readText(in));
        }
        long size = in.readLong();
        AtomicFiles.write(file, content -> FileTransfer.copy(in, content, size));
        return file;
    }

    private void evict(Path kept) throws IOException {
        List<Entry> entries = entries();
        long total = entries.stream().mapToLong(Entry::bytes).sum();
        for (Entry entry : entries) {
            if (total > maxBytes && !entry.file().equals(kept)) {
                Files.deleteIfExists(entry.file());
                total -= entry.bytes();
            }
        }
    }

    /// The compiled modules, the least recently used first.
    List<Entry> entries() throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file :
                    files.filter(file -> file.toString().endsWith(SUFFIX)).toList()) {
                try {
                    var attributes = Files.readAttributes(file, BasicFileAttributes.class);
                    entries.add(new Entry(file, attributes.size(), attributes.lastModifiedTime()));
                } catch (NoSuchFileException _) {
                    // Another thread has evicted it.
                }
            }
        }
        entries.sort(Comparator.comparing(Entry::used));
        return entries;
    }

    @Override
    public void close() {
        closed = true;
        compilers.forEach(ChildProcess::close);
    }
}
