package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mycelium.containers.machines.disk.DiskServer;
import network.mycelium.containers.secrets.Mounts;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.containers.volumes.VolumeImage;
import network.mycelium.support.deadline.Polling;
import network.mycelium.support.deadline.ProcessTimeout;
import network.mycelium.support.deadline.ProgressDeadline;

/// A block device of this process as a mounted file system: ext4 on a loop device, on a file that
/// qemu-storage-daemon serves by FUSE from an NBD socket.
///
/// Each mount has a new socket, and its daemon ends with this process. So a file system whose device was lost once
/// fails for good, and never writes its outdated metadata to a volume that has changed since.
final class DeviceMount implements AutoCloseable {
    static final String DAEMON = "qemu-storage-daemon";
    private static final Logger LOG = System.getLogger(DeviceMount.class.getName());
    private static final Duration START = Duration.ofSeconds(30);
    private static final ProcessTimeout RESIZE = new ProcessTimeout(Duration.ofHours(6));
    private static final String SOCKET = "nbd";
    private static final String FILE = "device";
    private static final String PID = "pid";
    private static final String OUTPUT = "output";

    /// Direct I/O must stay off: it sends concurrent writes, which corrupt each other in the FUSE export of QEMU 7.2.
    /// Detaching a device that is in use frees it after its last use.
    private static final String MOUNT = """
            loop=$(losetup --find --show --direct-io=off "$1") || exit
            mount -t ext4 -o nosuid,nodev,noatime,errors=remount-ro "$loop" "$2"
            code=$?
            losetup --detach "$loop"
            exit $code""";

    /// Exit code 1 means that e2fsck has repaired something, as after a power cut.
    private static final String RESIZE_OFFLINE = "{ e2fsck -f -p \"$1\" || [ $? = 1 ]; } && resize2fs \"$1\"";

    private final Path run;
    private final Path mounted;
    private final MirroredDevice device;
    private DiskServer server;
    private Process daemon;
    private boolean isMounted;
    private volatile boolean isEnding;
    private Path data;

    private DeviceMount(Path run, Path mounted, MirroredDevice device) {
        this.run = run;
        this.mounted = mounted;
        this.device = device;
    }

    /// Why this host cannot mount replicated volumes; empty if it can.
    static Optional<String> problem() {
        boolean isInstalled = Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, DAEMON)));
        return isInstalled && Files.exists(Path.of("/dev/fuse"))
                ? Optional.empty()
                : Optional.of("replicated volumes require /dev/fuse and %s (Debian's package qemu-system-common)"
                        .formatted(DAEMON));
    }

    /// Mounts the device, and enlarges its file system if the device has grown.
    ///
    /// @param runtime has a short path, and is for the files of all mounts of this node
    /// @param image the local copy behind the device
    static DeviceMount open(Path runtime, Path mounted, MirroredDevice device, Path image, Optional<byte[]> key)
            throws IOException {
        Path run = Files.createTempDirectory(Files.createDirectories(runtime), "");
        var mount = new DeviceMount(run, mounted, device);
        boolean done = false;
        try {
            mount.start();
            mount.mount();
            // ext4 leaves a few blocks at the end unused.
            if (device.bytes() - VolumeImage.bytes(image) > 16 << 20) {
                mount.resize();
            }
            mount.data = VolumeImage.open(mounted, key);
            done = true;
            return mount;
        } finally {
            if (!done) {
                mount.close();
            }
        }
    }

    private void start() throws IOException {
        server = DiskServer.start(run.resolve(SOCKET), device);
        Path file = Files.createFile(run.resolve(FILE));
        // In a session of its own, so that Ctrl-C in the node's terminal does not end it before its container.
        // Zeros are sent to the copies as a length: PostgreSQL fills each new log file with 16 MB of them.
        daemon = spawn(new ProcessBuilder(
                        "setpriv",
                        "--pdeathsig",
                        "KILL",
                        "setsid",
                        DAEMON,
                        "--blockdev",
                        "driver=nbd,node-name=volume,discard=unmap,detect-zeroes=on,server.type=unix,server.path="
                                + run.resolve(SOCKET),
                        "--export",
                        "type=fuse,id=volume,node-name=volume,writable=on,allow-other=off,mountpoint=" + file,
                        "--pidfile",
                        run.resolve(PID).toString())
                .redirectErrorStream(true)
                .redirectOutput(run.resolve(OUTPUT).toFile()));
        // It writes that file when its export is mounted.
        ProgressDeadline.Wait settled = new Polling(Duration.ofMillis(5), Duration.ofMillis(100))
                .until(() -> Files.exists(run.resolve(PID)) || !daemon.isAlive());
        try {
            if (!new ProcessTimeout(START).await(daemon.toHandle(), settled) || !daemon.isAlive()) {
                throw new IOException("%s did not start: %s"
                        .formatted(DAEMON, Files.readString(run.resolve(OUTPUT)).strip()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while %s started".formatted(DAEMON));
        }
    }

    /// Runs a program that waits for the device's writes. A slow uplink takes minutes for a full cache.
    private void write(String... command) throws IOException {
        Tool.run(
                List.of(command),
                new byte[0],
                new ProcessTimeout(Tool.TIMEOUT, () -> device.bytesWritten() + device.flushes()));
    }

    /// The kernel kills the daemon when the thread that started it ends. A pipe or socket would not do: it stays open
    /// while any thread of this process waits for the volume, which only the daemon's end releases.
    private static Process spawn(ProcessBuilder builder) throws IOException {
        var started = new CompletableFuture<Process>();
        Thread.ofPlatform().daemon().name("volume-daemon").start(() -> {
            try {
                Process process = builder.start();
                started.complete(process);
                process.onExit().join();
            } catch (IOException | RuntimeException e) {
                started.completeExceptionally(e);
            }
        });
        try {
            return started.join();
        } catch (CompletionException e) {
            throw new IOException(
                    "%s did not start: %s".formatted(DAEMON, e.getCause().getMessage()), e);
        }
    }

    private void mount() throws IOException {
        Files.createDirectories(mounted);
        isMounted = true;
        write("sh", "-c", MOUNT, "sh", run.resolve(FILE).toString(), mounted.toString());
    }

    /// The kernel's resize is journaled, but requires CAP_SYS_RESOURCE.
    private void resize() throws IOException {
        try {
            String loop = Tool.run(List.of("findmnt", "-n", "-o", "SOURCE", "--mountpoint", mounted.toString()));
            Tool.run(List.of("resize2fs", loop), new byte[0], RESIZE);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Resizing {0} offline: {1}", mounted, e.getMessage());
            // Unlike unmounting, this also stops writes through the copies of the mount in other namespaces.
            write("mount", "-o", "remount,ro", mounted.toString());
            Mounts.unmount(mounted);
            Tool.run(List.of("sh", "-c", RESIZE_OFFLINE, "sh", run.resolve(FILE).toString()), new byte[0], RESIZE);
            mount();
        }
    }

    /// The directory that the container sees.
    Path data() {
        return data;
    }

    /// Completes if the daemon ends before [#close] ends it.
    CompletionStage<Process> ended() {
        return daemon.onExit()
                .thenCompose(ended -> isEnding ? new CompletableFuture<>() : CompletableFuture.completedFuture(ended));
    }

    /// Writes the file system's cache to the device.
    void sync() throws IOException {
        write("sync", "-f", mounted.toString());
    }

    /// Flushes and unmounts. The device must not block for ever.
    @Override
    public void close() {
        if (isMounted) {
            // The supervisors of other containers have copies of the mount, so unmounting alone would not flush.
            attempt(this::sync);
            attempt(() -> write("mount", "-o", "remount,ro", mounted.toString()));
            attempt(() -> VolumeImage.close(mounted));
            unmount(mounted);
        }
        if (daemon != null) {
            isEnding = true;
            daemon.destroyForcibly();
            daemon.onExit()
                    .completeOnTimeout(daemon, START.toSeconds(), TimeUnit.SECONDS)
                    .join();
        }
        if (server != null) {
            attempt(server::close);
        }
        attempt(() -> remove(run));
    }

    private interface Step {
        void run() throws IOException;
    }

    /// After a failure of the device most steps fail, and the others must run all the same.
    private static void attempt(Step step) {
        try {
            step.run();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "A step of unmounting a volume failed: {0}", e.getMessage());
        }
    }

    /// Also one that a killed process left, whose daemon is gone.
    static void unmount(Path point) {
        attempt(() -> Tool.run(List.of("umount", "--lazy", "--no-canonicalize", point.toString())));
    }

    private static void remove(Path run) throws IOException {
        unmount(run.resolve(FILE));
        for (String file : List.of(FILE, SOCKET, PID, OUTPUT)) {
            Files.deleteIfExists(run.resolve(file));
        }
        Files.delete(run);
    }

    /// Removes what is left of the mounts of an earlier process.
    static void clean(Path runtime) throws IOException {
        if (Files.isDirectory(runtime)) {
            try (Stream<Path> all = Files.list(runtime)) {
                all.forEach(run -> attempt(() -> remove(run)));
            }
            attempt(() -> Files.delete(runtime));
        }
    }
}
