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
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.SharedCapacity;
import network.mycelium.capsules.wasm.rewrite.InvalidModuleException;
import network.mycelium.capsules.wasm.rewrite.ModuleRewriter;
import network.mycelium.capsules.wasm.wire.Frames;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;
import network.mycelium.node.metrics.Histogram;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.resources.Resources;
import network.mycelium.support.sandbox.Sandbox;

/// Compiled modules on disk, named by the hashes of the module and the engine. The least recently used ones are
/// deleted first. Thread-safe.
final class ModuleCache implements AutoCloseable {
    private static final String SUFFIX = ".zip";
    private static final int MAX_COMPILERS = 2;
    private static final Duration COMPILE_TIMEOUT = Duration.ofMinutes(25);

    private final Path directory;
    private final Engine engine;
    private final Sandbox sandbox;
    private final Resources resources;
    private final Disk disk;
    private final Histogram compilations;
    private final Set<Path> compiling = new HashSet<>();
    private final Set<ChildProcess> compilers = ConcurrentHashMap.newKeySet();
    private volatile long maxBytes = Long.MAX_VALUE;
    private volatile boolean closed;

    record Entry(Path file, long bytes, FileTime used) {}

    /// Writes a file whole or not at all.
    interface Disk {
        void write(Path file, AtomicFiles.Content content) throws IOException;
    }

    ModuleCache(Path directory, Engine engine, Sandbox sandbox, Resources resources, Disk disk, Metrics metrics)
            throws IOException {
        this.sandbox = sandbox;
        this.resources = resources;
        this.disk = disk;
        this.directory = Files.createDirectories(directory);
        this.engine = engine;
        AtomicFiles.clean(directory);
        compilations = metrics.histogram(
                "mycelium_wasm_compile_seconds", "Time to compile a module", 0.5, 1, 2, 5, 10, 30, 60, 300);
    }

    void setMaxBytes(long bytes) {
        maxBytes = bytes;
    }

    /// The bytes of a module, if it is a file within the limit.
    static long size(Path module) throws IOException, ProgramException {
        if (!Files.isRegularFile(module)) {
            throw new IOException("The module " + module + " does not exist or is not a file.");
        }
        long size = Files.size(module);
        if (size > ModuleRewriter.MAX_BYTES) {
            throw new ProgramException("The module exceeds 32 MiB. Strip its debug information with -Wl,-s (Clang),"
                    + " -C strip=debuginfo (Rust) or -ldflags=-s (Go), or run the program with --image.");
        }
        return size;
    }

    /// Checks a module. Only this method loads one into the node's heap, and it loads one at a time.
    static synchronized void check(Path module) throws IOException, ProgramException {
        byte[] bytes = new byte[(int) size(module)];
        try (var in = new DataInputStream(Files.newInputStream(module))) {
            in.readFully(bytes);
            ModuleRewriter.check(bytes);
        } catch (InvalidModuleException e) {
            throw new ProgramException(e.getMessage(), e);
        }
    }

    /// The compiled form of a module. Concurrent calls for one module compile it once.
    ///
    /// @param jobBytes the memory limit of the job that waits for it
    /// @param shared the most that the compiler gets, for another member's job
    Path compiled(Path module, long jobBytes, Optional<SharedCapacity> shared)
            throws IOException, ProgramException, InterruptedException {
        String hash = Sha256.of(module);
        Path file = directory.resolve(hash + "-" + engine.version() + SUFFIX);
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
                try (var memory = new CompilerMemory(resources, size(module), jobBytes, shared)) {
                    compile(module, hash, file, memory);
                }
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

    private void compile(Path module, String hash, Path file, CompilerMemory memory)
            throws IOException, ProgramException, InterruptedException {
        long start = System.nanoTime();
        ChildProcess compiler = ChildProcess.compiler(sandbox, engine.classPath(), memory.limits());
        compilers.add(compiler);
        try (compiler) {
            if (closed) {
                throw new IOException("The component wasm is stopping.");
            }
            boolean fitted = compiler.exchange(COMPILE_TIMEOUT, (in, out) -> {
                compiler.awaitConfinement(in);
                send(module, hash, out);
                return receive(file, in, memory.limits().heapBytes());
            });
            if (!fitted && memory.isFull()) {
                throw new ProgramException(Frames.TOO_COMPLEX);
            } else if (!fitted) {
                throw memory.shortage();
            }
            compilations.record(Duration.ofNanos(System.nanoTime() - start));
        } catch (IOException e) {
            throw compiler.exceededMemory() || compiler.exceededSharedMemory() ? memory.shortage() : e;
        } catch (TimeoutException e) {
            throw new IOException("Compiling the module took over 25 minutes. Run the program with --image.", e);
        } finally {
            compilers.remove(compiler);
        }
    }

    private static void send(Path module, String hash, DataOutputStream out) throws IOException, ProgramException {
        MessageDigest digest = Sha256.start();
        try (InputStream in = new DigestInputStream(Files.newInputStream(module), digest)) {
            long size = size(module);
            out.writeInt((int) size);
            FileTransfer.copy(in, out, size);
            out.flush();
        }
        // The result would be stored under the name of another module.
        if (!Sha256.finish(digest).equals(hash)) {
            throw new IOException("The module " + module + " changed while it was read.");
        }
    }

    /// @return false if the compiler's heap was too small
    private boolean receive(Path file, DataInputStream in, long heapBytes) throws IOException, ProgramException {
        int frame = in.readUnsignedByte();
        if (frame == Frames.OUT_OF_MEMORY) {
            return false;
        } else if (frame != Frames.READY) {
            throw new ProgramException(Frames.readText(in));
        }
        long size = in.readLong();
        if (size < 0 || size > heapBytes) {
            throw new IOException("The compiler announced " + size + " bytes, which its heap cannot hold.");
        }
        // An operator may have deleted the cache to free the disk.
        Files.createDirectories(directory);
        disk.write(file, content -> FileTransfer.copy(in, content, size));
        return true;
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
        if (!Files.isDirectory(directory)) {
            return entries;
        }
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
