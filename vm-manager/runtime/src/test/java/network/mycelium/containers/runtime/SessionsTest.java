package network.mycelium.containers.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.session.LoopbackDialer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What people do in a running container.
class SessionsTest {
    @TempDir
    Path folder;

    @Test
    void a_further_program_runs_in_a_container() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            Container container = runtime.start(
                    lab.spec("web", "sleep 100").environment(Map.of("A", "1")).build());
            var what = new ExecSpec(
                    List.of("sh", "-c", "cat; echo $A$B; pwd; id -u; echo bad >&2; exit 7"),
                    Map.of("B", "2"),
                    "/tmp",
                    "web",
                    Optional.empty());
            try (Exec exec = container.exec(what)) {
                exec.in().write("typed\n".getBytes(StandardCharsets.UTF_8));
                exec.in().close();
                assertEquals("typed\n12\n/tmp\n33\n", new String(exec.out().readAllBytes(), StandardCharsets.UTF_8));
                assertEquals("bad\n", new String(exec.err().readAllBytes(), StandardCharsets.UTF_8));
                assertEquals(7, exec.waitFor());
            }

            Exec endless = container.exec(ExecSpec.of("sleep", "1000"));
            Lab.await("it runs", () -> container.usage().processes() == 2);
            endless.close();
            Lab.await("it was killed with its session", () -> container.usage().processes() == 1);
            container.stop();
            assertThrows(RuntimeFault.class, () -> container.exec(ExecSpec.of("id")));
        }
    }

    @Test
    void a_port_on_the_loopback_of_a_container_is_reached_and_never_that_of_the_host() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime();
                var ofHost = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Container container = runtime.start(lab.spec("web", "httpd -p 127.0.0.1:80 -h /etc; echo up; sleep 100")
                    .build());
            try (InputStream log = container.logs(LogQuery.ALL.following())) {
                assertEquals("up", line(log));
            }
            Path namespace = Path.of("/proc", Long.toString(container.pid()), "ns/net");

            try (Socket socket = LoopbackDialer.connect(namespace, 80).socket()) {
                socket.getOutputStream().write("GET /group HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                assertEquals("HTTP/1.1 200 OK", line(socket.getInputStream()));
            }
            int port = ofHost.getLocalPort();
            assertThrows(ConnectException.class, () -> LoopbackDialer.connect(namespace, port));
            assertThrows(IOException.class, () -> LoopbackDialer.connect(folder.resolve("gone"), port));
            assertThrows(IOException.class, () -> LoopbackDialer.connect(lab.layer.resolve("etc/group"), port));
        }
    }

    @Test
    void a_terminal_has_a_size_that_changes() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            Container container = runtime.start(lab.spec("web", "sleep 100").build());
            var shell = ExecSpec.of("sh", "-c", "trap 'stty size' WINCH; stty size; tty; while :; do sleep 0.1; done");
            try (Exec exec = container.exec(shell.onTerminal(100, 30))) {
                assertEquals("30 100", line(exec.out()));
                assertEquals("/dev/pts/0", line(exec.out()));
                exec.resize(new ExecSpec.Size(90, 20));
                String size = line(exec.out());
                // Columns and rows may change one after the other.
                assertEquals("20 90", size.equals("30 90") ? line(exec.out()) : size);
                exec.in().write(3);
                exec.in().flush();
                assertEquals(130, exec.waitFor(), "ended by control and C");
            }
        }
    }

    @Test
    void who_is_attached_sees_the_program_and_writes_to_it() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            Container container = runtime.start(lab.spec("talk", "echo early; while read x; do echo got $x; done")
                    .input()
                    .build());
            Lab.await("it has begun", () -> Lab.text(container).equals("early\n"));
            try (var attached = container.attach()) {
                attached.in().write("this\n".getBytes(StandardCharsets.UTF_8));
                assertEquals("got this", line(attached.out()));
            }
            try (var attached = container.attach()) {
                attached.in().write("that\n".getBytes(StandardCharsets.UTF_8));
                assertEquals("got that", line(attached.out()), "it goes on when somebody leaves");
            }
            Container mute =
                    runtime.start(lab.spec("mute", "cat; echo end; sleep 100").build());
            Lab.await("its input ended at once", () -> Lab.text(mute).equals("end\n"));
            assertThrows(IOException.class, () -> mute.attach().in().write(1));
        }
    }

    @Test
    void files_are_copied_in_and_out() throws Exception {
        var lab = new Lab(folder);
        Path tree = Files.createDirectories(folder.resolve("tree/deep"));
        Files.writeString(tree.resolve("file"), "content");
        Files.setPosixFilePermissions(tree.resolve("file"), PosixFilePermissions.fromString("rwxr-x---"));
        Files.createSymbolicLink(tree.resolve("link"), Path.of("/etc/passwd"));
        try (var runtime = lab.runtime()) {
            Container container = runtime.start(lab.spec("web", "sleep 100").build());
            container.copyIn(folder.resolve("tree"), "/tmp");
            container.copyIn(tree.resolve("file"), "/etc/new");
            container.copyIn(tree.resolve("file"), "/etc/new");
            container.copyOut("/tmp/tree", folder.resolve("back"));
            Path back = folder.resolve("back/deep");
            assertEquals("content", Files.readString(back.resolve("file")));
            assertEquals(
                    "rwxr-x---", PosixFilePermissions.toString(Files.getPosixFilePermissions(back.resolve("file"))));
            assertEquals(Path.of("/etc/passwd"), Files.readSymbolicLink(back.resolve("link")));
            try (Exec exec = container.exec(ExecSpec.of("cat", "/etc/new"))) {
                assertEquals("content", new String(exec.out().readAllBytes(), StandardCharsets.UTF_8));
            }
            assertThrows(RuntimeFault.class, () -> container.copyOut("/nowhere", folder.resolve("none")));
            assertThrows(RuntimeFault.class, () -> container.copyOut("/dev/null", folder.resolve("none")));
            assertFalse(Files.exists(folder.resolve("none")));
        }
    }

    @Test
    void no_link_in_a_container_leads_a_copy_out_of_it() throws Exception {
        var lab = new Lab(folder);
        Path outside = Files.createDirectory(folder.resolve("outside"));
        Path secret = Files.writeString(outside.resolve("secret"), "of the machine");
        Path mine = Files.writeString(folder.resolve("mine"), "mine");
        String links =
                "ln -s %s /up; ln -s ../../../../../..%s /dots; ln -s %s /file; ln -s /proc/1/root /magic; echo up"
                        .formatted(outside, outside, secret);
        try (var runtime = lab.runtime()) {
            Container container =
                    runtime.start(lab.spec("evil", links + "; sleep 100").build());
            Lab.await("its links are there", () -> Lab.text(container).equals("up\n"));
            for (String way : List.of("/up/secret", "/dots/secret", "/file", "/../../.." + secret)) {
                assertThrows(RuntimeFault.class, () -> container.copyOut(way, folder.resolve("stolen")), way);
            }
            for (String way : List.of("/up/new", "/dots/new", "/../../.." + outside + "/new", "/magic/new")) {
                assertThrows(RuntimeFault.class, () -> container.copyIn(mine, way), way);
            }
            container.copyIn(mine, "/file");
            assertEquals("of the machine", Files.readString(secret), "the link itself was replaced");
            try (var files = Files.list(outside)) {
                assertEquals(List.of(secret), files.toList());
            }
            assertTrue(Files.notExists(folder.resolve("stolen")));
        }
    }

    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
