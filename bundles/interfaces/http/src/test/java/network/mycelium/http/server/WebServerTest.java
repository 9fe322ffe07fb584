package network.mycelium.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import network.mycelium.http.TestRunner;
import network.mycelium.http.TestWeb;
import network.mycelium.http.command.ApiServlet;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients who mean harm, or none: each is cut off alone, and others are served meanwhile.

class WebServerTest {
    private static final int CONNECTIONS = 24;

    @TempDir
    Path home;

    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private TestWeb web;
    private String token;
    private String head;

    @BeforeEach
    void serve() throws Exception {
        web = new TestWeb(home, Clock.systemUTC(), CONNECTIONS);
        web.serve("/api/v1/*", new ApiServlet(new TestRunner(words -> {
            if (words.contains("wait")) {
                begun.countDown();
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                    interrupted.countDown();
                    Thread.currentThread().interrupt();
                }
            }
            return TestRunner.answer(0, "{\"words\":%d}".formatted(words.size()));
        })));
        token = web.token("operator", Access.FULL);
        head = " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token + "\r\n";
    }

    @AfterEach
    void end() throws Exception {
        web.close();
    }

    private void assertServed() throws Exception {
        assertThat(web.get("/api/v1/test/look", token).statusCode()).isEqualTo(200);
    }

    private static String status(String answer) {
        return answer.lines().findFirst().orElse("nothing");
    }

    @Test
    @Tag("slow")
    void a_body_that_does_not_come_is_not_waited_for() throws Exception {
        try (Socket slow = web.connect("POST /api/v1/test/change" + head
                + "Content-Type: application/json\r\nContent-Length: 20\r\n\r\n{\"words")) {
            assertServed();
            // Longer than the test waits for a byte it takes in no case.
            String answer = new String(slow.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            assertThat(status(answer)).contains("408");
        }
    }

    @Test
    void a_command_ends_when_its_client_goes() throws Exception {
        try (Socket gone = web.connect("GET /api/v1/test/look?word=wait" + head + "\r\n")) {
            begun.await();
            assertThat(gone.isConnected()).isTrue();
        }
        assertThat(interrupted.await(90, TimeUnit.SECONDS)).isTrue();
        assertServed();
    }

    @Test
    void what_two_readers_would_read_in_two_ways_is_refused() throws Exception {
        String post = "POST /api/v1/test/change" + head + "Content-Type: application/json\r\n";
        String next = "GET /api/v1/test/look" + head + "\r\n";
        for (String lengths : List.of(
                "Content-Length: 2\r\nContent-Length: 5\r\n",
                "Content-Length: 2\r\nTransfer-Encoding: chunked\r\n",
                "Transfer-Encoding: chunked\r\nContent-Length: 2\r\n",
                "Transfer-Encoding: chunked, identity\r\n",
                "Transfer-Encoding: xchunked\r\n",
                "Content-Length: +2\r\n",
                "Content-Length: 2,5\r\n",
                "Content-Length : 2\r\n")) {
            String answer = web.raw(post + lengths + "\r\n{}" + next);
            assertThat(status(answer)).as(lengths).containsAnyOf("400", "501");
            assertThat(answer.split("HTTP/1.1 ", -1)).as(lengths).hasSize(2);
        }
    }

    @Test
    void a_flood_of_connections_is_bounded_and_others_get_through() throws Exception {
        List<Socket> flood = new ArrayList<>();
        try {
            for (int i = 0; i < 2 * CONNECTIONS; i++) {
                flood.add(web.connect("GET /"));
            }
            assertThat(web.connections()).isLessThanOrEqualTo(CONNECTIONS + 1);
            assertServed();
        } finally {
            for (Socket socket : flood) {
                socket.close();
            }
        }
        await().until(() -> web.connections() <= 1);
    }

    @Test
    void headers_and_bodies_are_bounded() throws Exception {
        assertThat(status(web.raw("GET /" + "a".repeat(9 << 10) + head + "\r\n")))
                .containsAnyOf("414", "431");
        assertThat(status(web.raw("GET /" + head + "X: " + "a".repeat(9 << 10) + "\r\n\r\n")))
                .contains("431");
        assertThat(status(web.raw("GET /" + head + "X: a\r\n".repeat(2000) + "\r\n")))
                .contains("431");
        String chunked = "POST /api/v1/test/change" + head
                + "Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n";
        String chunk = "4000\r\n" + " ".repeat(0x4000) + "\r\n";
        assertThat(status(answerTo(chunked + chunk.repeat(5)))).contains("413");
        assertServed();
    }

    /// To a request whose end never comes.
    private String answerTo(String sent) throws IOException {
        try (Socket socket = web.connect(sent)) {
            return new String(socket.getInputStream().readNBytes(200), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void an_answer_that_nobody_takes_ends_its_connection_alone() throws Exception {
        try (Socket deaf = web.connect(("GET /api/v1/test/look" + head + "\r\n").repeat(200))) {
            assertServed();
            assertThat(deaf.isConnected()).isTrue();
        }
        await().until(() -> web.connections() <= 1);
    }
}
