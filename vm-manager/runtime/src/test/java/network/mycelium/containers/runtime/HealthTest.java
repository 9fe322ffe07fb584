package network.mycelium.containers.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.containers.runtime.health.HealthProbe;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.spec.Health;
import network.mycelium.containers.runtime.spec.Restart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which programs count as healthy, and what becomes of those that are not, or end.
class HealthTest {
    private static final Duration LIMIT = Duration.ofSeconds(1);
    /// For those who shall answer, on a busy machine.
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private static Health each(Health.Check check, Duration start) {
        return new Health(check, start, Duration.ofMillis(50), Duration.ofSeconds(20), 2, 1);
    }

    @Test
    void who_fails_a_command_too_often_is_restarted() throws Exception {
        var lab = new Lab(folder);
        var events = new CopyOnWriteArrayList<Event.Kind>();
        var check = new Health.Command(List.of("sh", "-c", "[ -e /tmp/well ]"));
        try (var runtime = lab.runtime()) {
            runtime.listen(event -> events.add(event.kind()));
            Container container = runtime.start(lab.spec("ill", "sleep 100")
                    .health(each(check, Duration.ofSeconds(30)))
                    .restart(Restart.ON_FAILURE)
                    .stop("KILL", Duration.ofSeconds(5))
                    .build());
            assertEquals(Container.Condition.STARTING, container.condition());
            container.exec(ExecSpec.of("touch", "/tmp/well")).waitFor();
            Lab.await("it is healthy", () -> events.contains(Event.Kind.HEALTHY));
            assertEquals(Container.Condition.HEALTHY, container.condition());
            container.exec(ExecSpec.of("rm", "/tmp/well")).waitFor();
            Lab.await("it is restarted", () -> events.contains(Event.Kind.RESTARTED));
            assertEquals(1, container.restarts());
            assertEquals("the health check failed: `sh -c [ -e /tmp/well ]` exited with code 1", container.fault());
            assertEquals(
                    List.of(Event.Kind.HEALTHY, Event.Kind.UNHEALTHY, Event.Kind.ENDED, Event.Kind.RESTARTED),
                    events.subList(0, 4));
        }
    }

    @Test
    void a_slow_start_that_is_spared_is_unhealthy_but_only_a_later_failure_restarts() throws Exception {
        var lab = new Lab(folder);
        var events = new CopyOnWriteArrayList<Event.Kind>();
        var check = new Health.Command(List.of("sh", "-c", "[ -e /tmp/well ]"));
        try (var runtime = lab.runtime()) {
            runtime.listen(event -> events.add(event.kind()));
            Container container = runtime.start(lab.spec("slow", "sleep 100")
                    .health(new Health(check, Duration.ZERO, Duration.ofMillis(50), Duration.ofSeconds(20), 2, 1, true))
                    .restart(Restart.ON_FAILURE)
                    .stop("KILL", Duration.ofSeconds(5))
                    .build());
            Lab.await("it is unhealthy", () -> events.contains(Event.Kind.UNHEALTHY));
            container.exec(ExecSpec.of("touch", "/tmp/well")).waitFor();
            Lab.await("it is healthy", () -> events.contains(Event.Kind.HEALTHY));
            container.exec(ExecSpec.of("rm", "/tmp/well")).waitFor();
            Lab.await("it is restarted", () -> events.contains(Event.Kind.RESTARTED));
            assertEquals(
                    List.of(Event.Kind.UNHEALTHY, Event.Kind.HEALTHY, Event.Kind.UNHEALTHY, Event.Kind.ENDED),
                    events.subList(0, 4));
        }
    }

    @Test
    void a_removal_waits_for_the_thread_that_checks_the_container() throws Exception {
        var lab = new Lab(folder);
        var started = new CompletableFuture<Container>();
        var checking = new CompletableFuture<Thread>();
        try (var runtime = lab.runtime()) {
            // The listener holds that thread until the removal has begun.
            runtime.listen(event -> {
                if (event.kind() == Event.Kind.HEALTHY && checking.complete(Thread.currentThread())) {
                    while (started.join().state() != Container.State.REMOVED) {
                        Thread.yield();
                    }
                }
            });
            started.complete(runtime.start(lab.spec("checked", "sleep 100")
                    .health(each(new Health.Command(List.of("echo")), PATIENCE))
                    .stop("KILL", Duration.ofSeconds(5))
                    .build()));
            Lab.await("it is healthy", checking::isDone);

            started.join().remove();

            assertEquals(Thread.State.TERMINATED, checking.join().getState());
        }
    }

    @Test
    void ports_and_pages_are_asked_within_a_limit_of_time() throws Exception {
        var status = new AtomicInteger(200);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/up", exchange -> {
            exchange.sendResponseHeaders(status.get(), -1);
            exchange.close();
        });
        server.start();
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = server.getAddress().getPort();
            assertTrue(succeeds(new Health.Tcp("127.0.0.1", port)));
            assertTrue(succeeds(new Health.AnyTcp("127.0.0.1", List.of(0, port))));
            assertTrue(succeeds(new Health.Http("127.0.0.1", port, "/up")));
            assertTrue(!succeeds(new Health.Http("127.0.0.1", port, "/missing")));
            status.set(503);
            assertTrue(!succeeds(new Health.Http("127.0.0.1", port, "/up")));
            status.set(302);
            assertTrue(succeeds(new Health.Http("127.0.0.1", port, "/up")));
            long began = System.nanoTime();
            assertTrue(!succeeds(new Health.Http("127.0.0.1", silent.getLocalPort(), "/"), LIMIT), "it never answers");
            assertTrue(System.nanoTime() - began >= LIMIT.toNanos());
        } finally {
            server.stop(0);
        }
        assertTrue(!succeeds(new Health.Tcp("127.0.0.1", server.getAddress().getPort())));
    }

    private static boolean succeeds(Health.Check check) throws InterruptedException {
        return succeeds(check, PATIENCE);
    }

    private static boolean succeeds(Health.Check check, Duration limit) throws InterruptedException {
        var health = new Health(check, Duration.ZERO, Duration.ofSeconds(1), limit, 1, 1);
        return new HealthProbe(health, (_, _) -> OptionalInt.of(1)).failure().isEmpty();
    }

    @Test
    void restarts_come_later_each_time_and_only_where_they_are_wanted() throws Exception {
        assertEquals(Duration.ofMillis(200), Restart.ALWAYS.delay(0));
        assertEquals(Duration.ofMillis(1600), Restart.ALWAYS.delay(3));
        assertEquals(Duration.ofMinutes(1), Restart.ALWAYS.delay(500));

        var lab = new Lab(folder);
        var quick = new Restart(
                Restart.When.ON_FAILURE, Duration.ofMillis(10), Duration.ofMillis(100), Duration.ofSeconds(9));
        try (var runtime = lab.runtime()) {
            Container failing = runtime.start(lab.spec("failing", "echo x >>/tmp/n; [ $(wc -l </tmp/n) -ge 4 ]")
                    .restart(quick)
                    .build());
            failing.await();
            assertEquals(3, failing.restarts(), "until it ended well");
            assertEquals(0, failing.exitCode());

            Container waiting = runtime.start(lab.spec("waiting", "exit 1")
                    .restart(new Restart(
                            Restart.When.ALWAYS, Duration.ofHours(1), Duration.ofHours(1), Duration.ofHours(1)))
                    .build());
            Lab.await("it waits", () -> waiting.state() == Container.State.WAITING);
            waiting.stop();
            assertEquals(Container.State.ENDED, waiting.state());
        }
    }
}
