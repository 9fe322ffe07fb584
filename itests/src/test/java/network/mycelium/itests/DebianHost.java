package network.mycelium.itests;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.itests.CleanRoot.Result;

/// The Debian of `scripts/debian-host` in an emulator, with systemd, cgroup v2 and a security module. It reaches no
/// network. Its ports 22 and 8080 are forwarded from loopback.
final class DebianHost implements AutoCloseable {
    /// A node takes minutes to boot there.
    private static final Duration LONGEST = Duration.ofMinutes(20);

    private final Path system;
    private final Path directory;
    private final int sshPort = freePort();
    private final int webPort = freePort();
    private Process qemu;

    /// @param module `apparmor` or `selinux`
    DebianHost(Path directory, String module) throws IOException, InterruptedException {
        this.directory = directory;
        String built = CleanRoot.run(ForeignPeers.checkout().resolve("scripts/debian-host"), module)
                .ok()
                .output();
        system = Path.of(built.lines().toList().getLast());
        CleanRoot.run("qemu-img", "create", "-f", "qcow2", "-F", "qcow2", "-b", system.resolve("root.qcow2"), disk())
                .ok();
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private Path disk() {
        return directory.resolve("disk.qcow2");
    }

    /// @param parameters for the kernel
    void boot(String parameters) throws IOException {
        String machine = "qemu-system-x86_64 -accel tcg -cpu qemu64 -m 2048 -nodefaults -no-user-config -no-reboot"
                + " -display none -serial stdio -device virtio-rng-pci";
        String forwards = "hostfwd=tcp:127.0.0.1:%d-:22,hostfwd=tcp:127.0.0.1:%d-:8080".formatted(sshPort, webPort);
        Stream<String> own = Stream.of(
                "-kernel", system.resolve("kernel").toString(),
                "-initrd", system.resolve("initrd").toString(),
                "-append", "root=LABEL=root rw console=ttyS0 quiet mitigations=off " + parameters,
                "-drive", "if=virtio,cache=unsafe,file=" + disk(),
                "-nic", "user,model=virtio-net-pci,restrict=on," + forwards);
        qemu = new ProcessBuilder(
                        Stream.concat(Stream.of(machine.split(" ")), own).toList())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("console").toFile())
                .start();
        // Debian's SELinux policy fails a unit that nothing here needs.
        eventually(
                "systemctl is-system-running --wait || [ $(systemctl is-system-running) = degraded -a -e /sys/fs/selinux/enforce ]");
    }

    /// Shuts down in order, and boots again.
    void reboot(String parameters) throws IOException, InterruptedException {
        run("systemd-run --on-active=1 --timer-property=AccuracySec=1s systemctl reboot")
                .ok();
        await().atMost(LONGEST).until(() -> !qemu.isAlive());
        boot(parameters);
    }

    /// Runs a script of bash as root. It ends at the first command that fails.
    Result run(String script) throws IOException, InterruptedException {
        return ssh(Files.writeString(directory.resolve("script"), script), "cat >/run/script && bash -e /run/script");
    }

    /// The output of a script that succeeds.
    String output(String script) throws IOException, InterruptedException {
        return run(script).ok().output().strip();
    }

    /// Repeats a script that only reads until it succeeds.
    void eventually(String script) {
        await().atMost(LONGEST)
                .pollInterval(Duration.ofSeconds(5))
                .failFast("QEMU has ended", () -> !qemu.isAlive())
                .untilAsserted(() -> run(script).ok());
    }

    /// Copies a file into root's directory.
    void copy(Path file, String name) throws IOException, InterruptedException {
        ssh(file, "cat >" + name).ok();
    }

    /// Requests a path on port 8080, as another machine does.
    Result get(String path) throws IOException, InterruptedException {
        return CleanRoot.run("curl", "-fsS", "--noproxy", "*", "-m", "60", "http://127.0.0.1:" + webPort + path);
    }

    private Result ssh(Path input, String command) throws IOException, InterruptedException {
        Stream<String> options = Stream.of(
                        "BatchMode=yes",
                        "ConnectTimeout=120",
                        "LogLevel=ERROR",
                        "StrictHostKeyChecking=no",
                        "UserKnownHostsFile=/dev/null",
                        "IdentityFile=" + system.resolve("key"),
                        "Port=" + sshPort)
                .map(option -> "-o" + option);
        List<String> words = Stream.of(
                        Stream.of("sh", "-c", "exec ssh -F none \"$@\" <\"$0\"", input.toString()),
                        options,
                        Stream.of("root@127.0.0.1", command))
                .flatMap(part -> part)
                .toList();
        return CleanRoot.run(words.toArray());
    }

    @Override
    public void close() {
        if (qemu != null) {
            qemu.destroyForcibly().onExit().join();
        }
    }
}
