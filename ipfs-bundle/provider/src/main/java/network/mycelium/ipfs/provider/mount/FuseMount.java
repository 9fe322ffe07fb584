package network.mycelium.ipfs.provider.mount;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import network.mycelium.ipfs.provider.mount.IpfsFileSystem.Links;
import org.cryptomator.jfuse.api.Fuse;
import org.cryptomator.jfuse.api.FuseBuilder;
import org.cryptomator.jfuse.api.FuseMountFailedException;

/// One mounted file system, and the calls to libfuse and the mount tools. Linux only.
final class FuseMount {
    private static final Logger LOG = System.getLogger(FuseMount.class.getName());

    private static final String TYPE = "fuse.mycelium";
    /// Entries never change, so the kernel may cache them for long. A missing one may appear at any time.
    private static final String OPTIONS = "ro,nosuid,nodev,fsname=ipfs,subtype=mycelium,kernel_cache,"
            + "entry_timeout=3600,attr_timeout=3600,negative_timeout=0";

    private static final List<String> LIBRARY_DIRECTORIES = List.of(
            "/usr/lib/x86_64-linux-gnu", "/usr/lib/aarch64-linux-gnu", "/usr/lib64", "/usr/lib", "/usr/local/lib");

    /// Where this class loader has loaded libfuse from.
    private static String loaded;

    private final Path directory;
    private final IpfsFileSystem files;
    private final Fuse fuse;

    private FuseMount(Path directory, IpfsFileSystem files, Fuse fuse) {
        this.directory = directory;
        this.files = files;
        this.fuse = fuse;
    }

    /// @param directory absolute, without symlinks, and empty
    /// @param scratch a private directory on a file system that allows execution
    static FuseMount mount(Path directory, boolean allowOther, MountedContent content, Links links, Path scratch)
            throws IOException {
        FuseBuilder builder = builder();
        requireDevice(Path.of("/dev/fuse"));
        Path library = library(LIBRARY_DIRECTORIES);
        Path self = Path.of("/proc/self");
        var files =
                new IpfsFileSystem(content, links, builder.errno(), (int) Files.getAttribute(self, "unix:uid"), (int)
                        Files.getAttribute(self, "unix:gid"));
        Fuse fuse = build(builder, files, library, scratch);
        RawNames.install(fuse);
        try {
            fuse.mount("mycelium", directory, "-o", OPTIONS + (allowOther ? ",allow_other" : ""));
            return new FuseMount(directory, files, fuse);
        } catch (FuseMountFailedException e) {
            try {
                fuse.close();
            } catch (TimeoutException stuck) {
                e.addSuppressed(stuck);
            }
            throw new IOException(
                    ("Cannot mount on %s (%s). The node needs root, or fusermount3 and write access to the directory."
                                    + " Under systemd, fusermount3 needs NoNewPrivileges=no."
                                    + " Without root, --allow-other needs user_allow_other in /etc/fuse.conf.")
                            .formatted(directory, e.getMessage()),
                    e);
        }
    }

    private static FuseBuilder builder() throws IOException {
        String platform = System.getProperty("os.name") + " " + System.getProperty("os.arch");
        return switch (platform) {
            case "Linux amd64" -> new org.cryptomator.jfuse.linux.amd64.LinuxFuseBuilder();
            case "Linux aarch64" -> new org.cryptomator.jfuse.linux.aarch64.LinuxFuseBuilder();
            default ->
                throw new IOException("Mounting requires Linux on amd64 or aarch64, not %s.".formatted(platform));
        };
    }

    static void requireDevice(Path device) throws IOException {
        if (!Files.isReadable(device) || !Files.isWritable(device)) {
            throw new IOException(("Mounting requires %s, which is missing or closed to the node's user."
                            + " Run `modprobe fuse`; in a container, pass the device in.")
                    .formatted(device));
        }
    }

    static Path library(List<String> directories) throws IOException {
        return directories.stream()
                .flatMap(directory ->
                        Stream.of(Path.of(directory, "libfuse3.so.4"), Path.of(directory, "libfuse3.so.3")))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> new IOException(
                        "Mounting requires libfuse 3, which is not installed. Install the package fuse3."));
    }

    /// The JVM binds a library file to one class loader, so a reloaded component loads a copy.
    private static synchronized Fuse build(FuseBuilder builder, IpfsFileSystem files, Path library, Path scratch)
            throws IOException {
        try {
            return load(builder, files, loaded == null ? library.toString() : loaded);
        } catch (UnsatisfiedLinkError taken) {
            try (Stream<Path> old = Files.list(Files.createDirectories(scratch))) {
                for (Path file : old.toList()) {
                    Files.delete(file);
                }
            }
            Path copy = Files.copy(library, scratch.resolve("libfuse3-" + UUID.randomUUID() + ".so"));
            try {
                return load(builder, files, copy.toString());
            } catch (UnsatisfiedLinkError e) {
                e.addSuppressed(taken);
                throw new IOException("Cannot load %s: %s".formatted(library, e.getMessage()), e);
            }
        }
    }

    private static Fuse load(FuseBuilder builder, IpfsFileSystem files, String library) {
        builder.setLibraryPath(library);
        Fuse fuse = builder.build(files);
        loaded = library;
        return fuse;
    }

    Path directory() {
        return directory;
    }

    long bytesRead() {
        return files.bytesRead();
    }

    long errors() {
        return files.errors();
    }

    /// Whether the kernel has a mount of this kind on a directory, whether or not a process serves it.
    static boolean isMounted(Path directory) throws IOException {
        Path table = Path.of("/proc/self/mounts");
        if (!Files.exists(table)) {
            return false;
        }
        String escaped = directory
                .toString()
                .replace("\\", "\\134")
                .replace(" ", "\\040")
                .replace("\t", "\\011")
                .replace("\n", "\\012");
        return new String(Files.readAllBytes(table), UTF_8).contains(" " + escaped + " " + TYPE + " ");
    }

    /// Removes a mount from a directory, even if it is in use or its process has died.
    ///
    /// @return whether the kernel has also ended the connection, so that no request can follow
    static boolean detach(Path directory) throws IOException {
        String path = directory.toString();
        List<String> failures = new ArrayList<>();
        if (run(failures, "umount", "--force", "--lazy", "--no-canonicalize", path)
                || run(failures, "fusermount3", "-u", path)) {
            return true;
        }
        if (!run(failures, "fusermount3", "-u", "-z", path)) {
            throw new IOException("Cannot unmount %s: %s".formatted(directory, String.join("; ", failures)));
        }
        return false;
    }

    private static boolean run(List<String> failures, String... command) throws InterruptedIOException {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                failures.add(command[0] + " timed out");
                return false;
            }
            try (InputStream output = process.getInputStream()) {
                failures.add(new String(output.readAllBytes(), UTF_8).strip());
            }
            return process.exitValue() == 0;
        } catch (IOException e) {
            failures.add(e.getMessage());
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while unmounting");
        }
    }

    /// Unmounts. Programs with open files get errors from then on.
    void unmount() throws IOException {
        boolean isDisconnected = isMounted(directory) && detach(directory);
        files.close();
        // Closing frees the native callbacks. A request that arrived or ran later would crash the process.
        if (isDisconnected && !files.isBusy()) {
            try {
                fuse.close();
            } catch (TimeoutException e) {
                throw new IOException("libfuse did not stop after unmounting " + directory, e);
            }
        } else {
            LOG.log(Level.INFO, "{0} may still be in use, so its memory is freed when the node stops", directory);
        }
    }
}
