package network.mycelium.containers.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeTest {
    @TempDir
    Path folder;

    @Test
    void a_program_runs_logs_and_ends() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            Container container = runtime.start(lab.spec("one", "echo hello $NAME; sleep 0.5; echo oops >&2; exit 3")
                    .environment(Map.of("NAME", "world"))
                    .build());
            container.await();
            assertEquals(3, container.exitCode());
            assertEquals("it exited with code 3", container.fault());
            assertEquals("hello world\noops\n", Lab.text(container));
            container.remove();
            assertEquals(List.of(), runtime.containers());
        }
    }

    @Test
    void what_cannot_run_says_why_in_one_line() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            ContainerSpec nothing = ContainerSpec.of("none", List.of(lab.layer), List.of("nothing"))
                    .build();
            String why = assertThrows(RuntimeFault.class, () -> runtime.start(nothing))
                    .getMessage();
            assertTrue(why.startsWith("none cannot be started: ") && why.contains("\"nothing\""), why);
            assertEquals(1, why.lines().count());

            ContainerSpec nobody = lab.spec("two", "id").user("nobody").build();
            why = assertThrows(RuntimeFault.class, () -> runtime.start(nobody)).getMessage();
            assertEquals("The image has no user or group \"nobody\"; use numeric IDs such as 1000:1000", why);
            assertEquals(List.of(), runtime.containers());
        }
    }

    @Test
    void a_container_has_the_host_name_that_it_is_given() throws Exception {
        var lab = new Lab(folder);
        String script = "cat /proc/sys/kernel/hostname; echo $HOSTNAME";
        try (var runtime = lab.runtime()) {
            assertEquals(
                    "web-1\nweb-1\n",
                    Lab.said(runtime, lab.spec("one", script).hostname("web-1").build()));
            assertEquals("two\ntwo\n", Lab.said(runtime, lab.spec("two", script).build()));
        }
    }

    @Test
    void another_program_runs_new_containers_and_leaves_the_others_alone() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            Container before = runtime.start(lab.spec("before", "sleep 100").build());
            runtime.use("no-runc");
            ContainerSpec after = lab.spec("after", "sleep 100").build();
            String why =
                    assertThrows(RuntimeFault.class, () -> runtime.start(after)).getMessage();
            assertTrue(why.contains("the program no-runc is not on this host"), why);
            before.signal("KILL");
            before.await();
            assertEquals(137, before.exitCode());
        }
    }

    @Test
    void two_containers_never_have_one_name() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            ContainerSpec spec = lab.spec("one", "sleep 100").build();
            runtime.start(spec);
            String why =
                    assertThrows(RuntimeFault.class, () -> runtime.start(spec)).getMessage();
            assertEquals("The container one already exists", why);
            why = assertThrows(RuntimeFault.class, lab::runtime).getMessage();
            assertTrue(why.startsWith("Cannot store containers in " + folder), why);
        }
    }

    @Test
    void nothing_is_left_but_logs() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            runtime.start(lab.spec("one", "echo here; trap 'exit 0' TERM; sleep 100 & wait")
                    .build());
            runtime.start(lab.spec("two", "sleep 100").build()).stop();
            runtime.start(lab.spec("three", "exit 0").build());
        }
        Lab.await("nothing is left of it", () -> lab.remains().isEmpty());
        assertEquals("here\n", Files.readString(folder.resolve("home/logs/one/log")));
    }

    @Test
    void a_program_is_asked_to_stop_before_it_is_killed() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            Container polite = runtime.start(
                    lab.spec("polite", "trap 'echo bye; exit 5' USR1; echo up; while :; do sleep 0.1; done")
                            .stop("SIGUSR1", Duration.ofMinutes(2))
                            .build());
            Lab.await("its trap is set", () -> Lab.text(polite).equals("up\n"));
            polite.stop();
            assertEquals("up\nbye\n", Lab.text(polite));
            assertEquals(5, polite.exitCode());

            String stubborn = "trap 'echo no' TERM; echo up; while :; do sleep 0.1; done";
            Container heedless = runtime.start(lab.spec("heedless", stubborn)
                    .stop("TERM", Duration.ofMillis(500))
                    .build());
            Lab.await("its trap is set", () -> Lab.text(heedless).equals("up\n"));
            heedless.stop();
            assertEquals(Container.State.ENDED, heedless.state());
            assertEquals(137, heedless.exitCode());

            // The kernel keeps a signal without a handler from a container's first process.
            Container deaf = runtime.start(lab.spec("deaf", "echo up; exec sleep 1000")
                    .stop("TERM", Duration.ofHours(1))
                    .build());
            // Until then the first process is runc, which handles all signals.
            Lab.await("its program runs", () -> Lab.text(deaf).equals("up\n"));
            deaf.stop();
            assertEquals(137, deaf.exitCode());
        }
    }

    @Test
    void a_program_gets_signals() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            Container container =
                    runtime.start(lab.spec("web", "trap 'echo read again' HUP; echo up; while :; do sleep 0.1; done")
                            .build());
            Lab.await("its trap is set", () -> Lab.text(container).equals("up\n"));
            container.signal("HUP");
            Lab.await("it has heard", () -> Lab.text(container).equals("up\nread again\n"));
            assertThrows(RuntimeFault.class, () -> container.signal("NONSENSE"));
        }
    }

    @Test
    void an_image_may_have_many_layers() throws Exception {
        var lab = new Lab(folder);
        var layers = new ArrayList<>(List.of(lab.layer));
        for (int i = 1; i < ContainerSpec.MOST_LAYERS; i++) {
            Path layer = Files.createDirectories(
                    folder.resolve("a-folder-with-a-long-name".repeat(4)).resolve("l" + i));
            Files.writeString(layer.resolve("top"), i + "\n");
            layers.add(layer);
        }
        try (var runtime = lab.runtime()) {
            assertEquals(
                    "127\n",
                    Lab.said(
                            runtime,
                            ContainerSpec.of("deep", layers, List.of("cat", "/top"))
                                    .build()));
        }
    }

    @Test
    void a_log_takes_so_much_and_no_more() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            Container container =
                    runtime.start(lab.spec("loud", "yes 'a line of some length' | head -c 20000000; echo; echo end")
                            .build());
            container.await();
            long size = 0;
            try (var files = Files.list(folder.resolve("home/logs/loud"))) {
                for (Path file : files.toList()) {
                    size += Files.size(file);
                }
            }
            assertTrue(size > 2 << 20 && size <= 6 << 20, size + " bytes");
            assertTrue(Lab.text(container).endsWith("\nend\n"));
        }
    }

    @Test
    void this_machine_runs_containers() throws Exception {
        var lab = new Lab(folder);
        Probe probe = Runtime.probe(folder.resolve("home"), lab.settings());
        assertEquals("", probe.reason());
        assertTrue(probe.works());
        Lab.await("nothing is left of it", () -> lab.remains().isEmpty());
    }

    @Test
    void without_runc_one_line_says_so() throws Exception {
        var lab = new Lab(folder);
        var settings = new Settings("runc-that-is-not-there", folder.resolve("run"), 1 << 20, 3, 2);
        Probe probe = Runtime.probe(folder.resolve("home"), settings);
        assertEquals("the program runc-that-is-not-there is not on this host; install runc", probe.reason());
        Lab.await("nothing is left of it", () -> lab.remains().isEmpty());
    }
}
