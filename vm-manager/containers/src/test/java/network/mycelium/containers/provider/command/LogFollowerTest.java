package network.mycelium.containers.provider.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.containers.provider.deploy.ReplicaLocator.Place;
import network.mycelium.containers.provider.remote.ContainerRequest;
import network.mycelium.containers.provider.remote.Reach;
import network.mycelium.containers.provider.ssh.LocalContainers;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.log.Logs;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Who follows a deployment misses no container of it.
@Timeout(300)
class LogFollowerTest {
    private static final PeerId NODE = PeerId.ofPublicKey(new byte[36]);
    private static final Place HERE = new Place("web-1", NODE.toString(), "web");

    @TempDir
    Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    /// The container that runs now, by the folder of its log; null for none.
    private volatile String runs;

    private final AtomicInteger started = new AtomicInteger();

    private volatile boolean expected = true;
    private volatile Optional<List<Place>> places = Optional.of(List.of());

    @BeforeEach
    void follow() {
        var containers = new LocalContainers() {
            @Override
            public Optional<Container> find(String name) {
                return Optional.ofNullable(runs).map(LogFollowerTest.this::container);
            }

            @Override
            public boolean expects(String deployment) {
                return expected;
            }
        };
        var reach = new Reach(Fakes.of(Host.class, Map.of("id", given -> NODE)), containers, (machine, order) -> "");
        var follower = new LogFollower(reach, new PrintStream(out, true, StandardCharsets.UTF_8));
        Thread.ofVirtual().start(() -> {
            try {
                follower.follow(
                        () -> places, place -> ContainerRequest.logs(place.container(), -1, Optional.empty(), true));
                end.complete(null);
            } catch (Exception e) {
                end.completeExceptionally(e);
            }
        });
    }

    private Container container(String id) {
        int run = started.get();
        Path log = folder.resolve(id);
        return Fakes.of(
                Container.class,
                Map.of(
                        "id",
                        given -> id,
                        "logs",
                        given -> new Logs(
                                log,
                                log.resolve("times"),
                                (LogQuery) given.getFirst(),
                                () -> runs != null && run == started.get())));
    }

    private void writes(String id, String text) throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve(id)).resolve("log"),
                text + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        started.incrementAndGet();
        runs = id;
    }

    private void awaitLines(String... lines) {
        await().untilAsserted(() ->
                assertThat(out.toString(StandardCharsets.UTF_8).lines()).containsExactly(lines));
    }

    @Test
    void containers_that_begin_later_and_those_after_them_are_followed() throws Exception {
        places = Optional.of(List.of(HERE));
        writes("web-a", "first");
        awaitLines("first");
        runs = null;
        writes("web-a", "began anew");
        awaitLines("first", "began anew");
        writes("web-b", "another one");
        awaitLines("first", "began anew", "another one");
        places = Optional.empty();
        expected = false;
        runs = null;
        end.join();
    }

    @Test
    void one_that_comes_back_to_its_node_is_followed_again() throws Exception {
        places = Optional.of(List.of(HERE));
        writes("web-a", "first");
        awaitLines("first");
        places = Optional.of(List.of());
        expected = false;
        runs = null;
        await().during(Duration.ofMillis(600)).until(() -> !end.isDone());
        expected = true;
        writes("web-b", "back");
        places = Optional.of(List.of(HERE));
        awaitLines("first", "back");
        expected = false;
        runs = null;
        places = Optional.empty();
        end.join();
    }

    @Test
    void it_is_over_when_the_work_is_done() throws Exception {
        writes("job-a", "done");
        expected = false;
        places = Optional.of(List.of(HERE));
        awaitLines("done");
        // It has ended, and is still there.
        started.incrementAndGet();
        end.join();
    }
}
