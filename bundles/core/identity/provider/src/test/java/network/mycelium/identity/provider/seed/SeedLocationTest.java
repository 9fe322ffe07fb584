package network.mycelium.identity.provider.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import network.mycelium.identity.SeedSpores;
import network.mycelium.identity.core.seed.SeedText;
import network.mycelium.identity.provider.seed.SeedLocation.Found;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedLocationTest {
    private static final int WRITERS = 8;
    private static final int ROUNDS = 25;

    @TempDir
    Path temp;

    private final SeedServer server;

    SeedLocationTest() throws IOException {
        server = new SeedServer();
    }

    @AfterEach
    void close() {
        server.close();
    }

    private List<URI> places() {
        return List.of(SeedSpores.shared(temp.resolve("home.spore").toUri()), server.uri("/home.spore"));
    }

    @Test
    void a_text_is_written_read_and_replaced() throws Exception {
        for (URI uri : places()) {
            SeedLocation place = SeedLocation.of(uri, "");
            Found none = place.read();
            assertThat(none.text()).as("%s", uri).isEmpty();
            assertThat(place.replace(none, "first")).isTrue();
            assertThat(place.replace(none, "late")).isFalse();
            Found first = place.read();
            assertThat(first.text()).contains("first");
            place.checkExclusive(first);
            assertThat(place.replace(first, "second")).isTrue();
            assertThat(place.replace(first, "late")).isFalse();
            assertThat(place.read().text()).contains("second");
        }
    }

    @Test
    void of_all_who_found_the_same_text_one_replaces_it() throws Exception {
        for (URI uri : places()) {
            for (int round = 0; round < ROUNDS; round++) {
                Found found = SeedLocation.of(uri, "").read();
                List<Future<Boolean>> results = new ArrayList<>();
                try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
                    var start = new CountDownLatch(1);
                    for (int writer = 0; writer < WRITERS; writer++) {
                        String text = "round %d of %d".formatted(round, writer);
                        results.add(writers.submit(() -> {
                            start.await();
                            return SeedLocation.of(uri, "").replace(found, text);
                        }));
                    }
                    start.countDown();
                }
                int won = 0;
                for (Future<Boolean> result : results) {
                    won += result.get() ? 1 : 0;
                }
                assertThat(won).as("%s, round %d", uri, round).isLessThanOrEqualTo(1);
                if (won == 0) {
                    // Each saw another one's lock; whoever tries again gets it.
                    assertThat(SeedLocation.of(uri, "").replace(found, "again " + round))
                            .isTrue();
                }
            }
        }
    }

    @Test
    void a_file_decides_nothing_unless_somebody_says_that_all_nodes_share_it() throws Exception {
        URI file = temp.resolve("home.spore").toUri();
        SeedLocation own = SeedLocation.of(file, "");
        assertThat(own.replace(own.read(), "text")).isTrue();
        assertThatThrownBy(() -> own.checkExclusive(own.read()))
                .hasMessageContaining("both sides of a partition could win");
        SeedLocation shared = SeedLocation.of(SeedSpores.shared(file), "");
        shared.checkExclusive(shared.read());
        assertThat(shared.read().text()).contains("text");
    }

    @Test
    void a_folder_has_it_in_a_file_of_its_own() throws Exception {
        SeedLocation stick = SeedLocation.of(temp.toUri(), "");
        assertThat(stick.replace(stick.read(), "text")).isTrue();
        assertThat(temp.resolve("mycelium.spore")).hasContent("text");
        assertThatThrownBy(
                        () -> SeedLocation.of(temp.resolve("missing/home.spore").toUri(), "")
                                .read())
                .hasMessageContaining("check that the medium is mounted");
    }

    @Test
    void what_is_too_long_is_not_read_whole() throws Exception {
        Path file = Files.writeString(temp.resolve("long"), "x".repeat(SeedText.MAX_SIZE + 1));
        assertThatThrownBy(() -> SeedLocation.of(file.toUri(), "").read())
                .hasMessageContaining("more than 65536 bytes");
        // Without an end.
        server.answer("/endless", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(new byte[1000]);
            }
        });
        assertThatThrownBy(() -> SeedLocation.of(server.uri("/endless"), "").read())
                .hasMessageContaining("64 KiB");
    }

    @Test
    void an_answer_that_trickles_is_given_up() {
        server.answer("/slow", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write('x');
                exchange.getResponseBody().flush();
                java.util.concurrent.locks.LockSupport.parkNanos(20_000_000);
            }
        });
        assertThatThrownBy(() -> new WebSeedLocation(server.uri("/slow"), "", Duration.ofSeconds(1)).read())
                .hasMessageContaining("not complete within 1 seconds");
    }

    private void redirect(String from, String to) {
        server.answer(from, exchange -> {
            exchange.getResponseHeaders().set("Location", to);
            exchange.sendResponseHeaders(302, -1);
        });
    }

    @Test
    void redirects_are_followed_but_not_for_ever_nor_anywhere() throws Exception {
        server.put("/text", "found");
        redirect("/moved", "/text");
        redirect("/loop", "/loop");
        redirect("/file", temp.toUri().toString());
        redirect("/bad", "http://[");
        assertThat(SeedLocation.of(server.uri("/moved"), "").read().text()).contains("found");
        assertThatThrownBy(() -> SeedLocation.of(server.uri("/loop"), "").read())
                .hasMessageContaining("redirects more than 5 times");
        assertThatThrownBy(() -> SeedLocation.of(server.uri("/file"), "").read())
                .hasMessageContaining("not followed");
        assertThatThrownBy(() -> SeedLocation.of(server.uri("/bad"), "").read())
                .hasMessageContaining("an invalid address");
    }

    @Test
    void a_server_that_cannot_decide_is_found_out() throws Exception {
        server.put("/text", "found");
        SeedLocation place = SeedLocation.of(server.uri("/text"), "");
        server.ignoreConditions();
        assertThatThrownBy(() -> place.checkExclusive(place.read())).hasMessageContaining("ignores If-Match");
        assertThatThrownBy(() -> place.checkExclusive(new Found(Optional.empty(), "")))
                .hasMessageContaining("no seed spore yet");
        assertThatThrownBy(() -> place.replace(new Found(Optional.of("found"), ""), "next"))
                .hasMessageContaining("no ETag");
        assertThat(place.replace(new Found(Optional.of("found"), "W/\"1\""), "next"))
                .isFalse();
    }

    @Test
    void a_server_may_ask_who_writes() throws Exception {
        server.authorize("Bearer secret");
        Found none = SeedLocation.of(server.uri("/text"), "").read();
        assertThatThrownBy(() -> SeedLocation.of(server.uri("/text"), "").replace(none, "text"))
                .hasMessageContaining("does not let this node write");
        assertThat(SeedLocation.of(server.uri("/text"), "Bearer secret").replace(none, "text"))
                .isTrue();
    }
}
