package network.mycelium.telemetry.models.runner;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import network.mycelium.files.BackupMarks;
import network.mycelium.files.FileTrees;
import network.mycelium.support.sandbox.Sandbox;

/// The classes and native libraries that workers load. They are unpacked from the verified jar when the first worker
/// starts, and deleted with the component. Thread-safe.
public final class WorkerFiles implements AutoCloseable {
    private static final String NATIVE = "ai/onnxruntime/native/";
    /// A sandboxed worker can load classes only from a jar that it has open.
    private static final String CLASSES = "classes.jar";

    private final Path root;
    private final RuntimeStore store;
    private final Collection<String> ownClasses;
    private final String platform;
    private final ReentrantLock unpacking = new ReentrantLock();
    private volatile Optional<Path> unpacked = Optional.empty();

    /// @param root a directory of its own, which it empties
    /// @param ownClasses the resources of this bundle that a worker loads
    /// @param platform see [#platform]
    public WorkerFiles(Path root, RuntimeStore store, Collection<String> ownClasses, String platform)
            throws IOException {
        this.root = root;
        this.store = store;
        this.ownClasses = ownClasses;
        this.platform = platform;
        FileTrees.delete(root);
    }

    /// The runtime's name for a system, such as `linux-x64`.
    public static String platform(String osName, String architecture) {
        String os = osName.toLowerCase(Locale.ROOT);
        return (os.startsWith("mac") ? "osx" : os.startsWith("windows") ? "win" : os)
                + "-"
                + (List.of("amd64", "x86_64").contains(architecture) ? "x64" : architecture);
    }

    /// Creates an empty file, which the caller deletes.
    public Path temporaryFile() throws IOException {
        return Files.createTempFile(createRoot(), "file", "");
    }

    private Path createRoot() throws IOException {
        BackupMarks.never(Files.createDirectories(root));
        return root;
    }

    /// Unpacks the files if necessary, and returns the JVM options that make a worker use them.
    List<String> options(RuntimeStore.Search search) throws IOException, InterruptedException {
        unpacking.lockInterruptibly();
        try {
            if (unpacked.isEmpty()) {
                unpacked = Optional.of(unpack(search));
            }
            Path directory = unpacked.orElseThrow();
            return List.of(
                    "-Donnxruntime.native.path=" + directory.resolve(NATIVE + platform),
                    // The runtime creates a temporary directory, which a killed worker leaves behind.
                    "-Djava.io.tmpdir=" + directory.resolve("tmp"),
                    "-cp",
                    directory.resolve(CLASSES).toString());
        } finally {
            unpacking.unlock();
        }
    }

    /// Has the next worker start from new files.
    void invalidate() {
        unpacked = Optional.empty();
    }

    private Path unpack(RuntimeStore.Search search) throws IOException {
        Path directory = root.resolve("runtime");
        Path jar = temporaryFile();
        try {
            store.copyTo(jar, search);
            FileTrees.delete(directory);
            Files.createDirectories(directory.resolve("tmp"));
            try (var classes =
                    new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(directory.resolve(CLASSES))))) {
                classes.setLevel(Deflater.NO_COMPRESSION);
                unpackRuntime(jar, directory, classes);
                addOwnClasses(classes);
            }
        } finally {
            Files.deleteIfExists(jar);
        }
        return directory;
    }

    private void addOwnClasses(ZipOutputStream classes) throws IOException {
        for (String name : Stream.concat(ownClasses.stream(), Sandbox.childClasses().stream())
                .toList()) {
            try (InputStream in = WorkerFiles.class.getResourceAsStream("/" + name)) {
                add(in, name, classes);
            }
        }
    }

    private void unpackRuntime(Path jar, Path directory, ZipOutputStream classes) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            if (zip.getEntry(NATIVE + platform + "/") == null) {
                throw new IOException(
                        "ONNX Runtime has no library for %s. Run models on a member with Linux on x64 or ARM64."
                                .formatted(platform));
            }
            for (ZipEntry entry : Collections.list(zip.entries())) {
                String name = entry.getName();
                boolean isLibrary = name.startsWith(NATIVE + platform + "/") && !name.contains(".dSYM");
                if (!entry.isDirectory() && (isLibrary || name.endsWith(".class"))) {
                    try (InputStream in = zip.getInputStream(entry)) {
                        if (isLibrary) {
                            write(in, directory.resolve(name));
                        } else {
                            add(in, name, classes);
                        }
                    }
                }
            }
        }
    }

    private static void add(InputStream in, String name, ZipOutputStream classes) throws IOException {
        classes.putNextEntry(new ZipEntry(name));
        in.transferTo(classes);
    }

    private static void write(InputStream in, Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.copy(in, file);
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(root);
    }
}
