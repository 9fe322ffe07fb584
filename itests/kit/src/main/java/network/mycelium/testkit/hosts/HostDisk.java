package network.mycelium.testkit.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.testkit.TestNetwork;
import org.awaitility.Awaitility;

/// The disk of one host: ext4 in a sparse file, which loses unsynced data at a power cut. Requires `xfs_io`.
///
/// Only the host mounts it, so it ends with the host. Outside, a link in the mount point leads to the node's home.
public final class HostDisk {
    /// Without inode tables to initialize, and with `discard`, the file stays as small as its content.
    private static final String FORMAT = """
            rm -f "$1"; truncate -s 40G "$1"
            mkfs.ext4 -q -m 0 -N 400000 -J size=64 -E lazy_itable_init=1,lazy_journal_init=1 "$1"
            """;

    private static final String SNAPSHOT = """
            trap 'fsfreeze --unfreeze "$2"' EXIT
            fsfreeze --freeze "$2"
            cp --sparse=always "$1" "$1.snapshot"
            """;

    /// The first call takes nearly all blocks without writing them. Others write meanwhile, so it may fail.
    private static final String FILL = """
            fallocate -l $(($(stat -f -c '%a * %S' "$1") - 8000000)) "$1/filler" || true
            ! cat /dev/zero >>"$1/filler"
            """;

    private final Host host;
    private final Path image;
    private final Path home;
    private final String mountPoint;

    /// @param home of the node; its parent is the mount point
    HostDisk(Host host, Path image, Path home) throws IOException {
        this.host = host;
        this.image = image;
        this.home = home;
        this.mountPoint = Files.createDirectories(home.getParent()).toString();
        script(FORMAT, image);
        mount();
    }

    /// Whether this machine has the programs for such a disk.
    public static boolean isAvailable() {
        return Files.isExecutable(Path.of("/usr/sbin/xfs_io"));
    }

    private void script(String script, Object file) throws IOException {
        host.run("sh", "-ec", script, "disk", file.toString(), mountPoint);
    }

    /// Waits until the previous mount has ended, and mounts the disk.
    void mount() throws IOException {
        awaitUnused();
        host.run("mount", "-o", "loop,discard,noinit_itable", image.toString(), mountPoint);
        host.run("mkdir", "-p", "-m", "700", home.toString());
        Files.deleteIfExists(home);
        Files.createSymbolicLink(
                home, Path.of("/proc/%d/root%s".formatted(host.namespaces().pid(), home)));
    }

    private void awaitUnused() {
        Awaitility.await("the release of " + image)
                .atMost(TestNetwork.SOON)
                .until(() ->
                        host.run("losetup", "--associated", image.toString()).isEmpty());
    }

    /// Fails all further I/O, and discards what was not synced.
    void crash() throws IOException {
        host.run("xfs_io", "-x", "-c", "shutdown", mountPoint);
    }

    /// Takes a snapshot of the running host's disk, as a hypervisor does. Writes wait meanwhile.
    public void snapshot() throws IOException {
        script(SNAPSHOT, image);
    }

    /// Returns to the [#snapshot]. The host has to be off.
    public void rollBack() throws IOException {
        exchange("mv \"$1.snapshot\" \"$1\"");
    }

    /// Puts in an empty disk. The host has to be off.
    public void replace() throws IOException {
        exchange(FORMAT);
    }

    private void exchange(String script) throws IOException {
        host.run("umount", mountPoint);
        awaitUnused();
        script(script, image);
        mount();
    }

    /// Takes all free space.
    public void fill() throws IOException {
        script(FILL, mountPoint);
    }

    /// Returns the space that [#fill] took.
    public void free() throws IOException {
        host.run("rm", "-f", mountPoint + "/filler");
    }
}
