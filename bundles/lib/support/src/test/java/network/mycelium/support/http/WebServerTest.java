package network.mycelium.support.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WebServerTest {
    private static final HttpLimits LIMITS = new HttpLimits(4, Duration.ofSeconds(1), Duration.ofSeconds(1), 500);

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<AutoCloseable> open = new ArrayList<>();
    private WebServer server;

    private void start(WebServer.Handler handler) throws IOException {
        server = WebServer.start("test", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), LIMITS, handler);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
        server.close();
        client.close();
    }

    private HttpResponse<String> get(String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:%d%s".formatted(server.address().getPort(), path));
        return client.send(java.net.http.HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }

    private Socket connect(String text) throws IOException {
        var socket =
                new Socket(InetAddress.getLoopbackAddress(), server.address().getPort());
        open.add(socket);
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        return socket;
    }

    @Test
    void whoever_comes_when_all_places_are_taken_is_told_to_come_again() throws Exception {
        var arrived = new CountDownLatch(LIMITS.requests());
        var goOn = new CountDownLatch(1);
        start(request -> {
            if (request.path().equals("/slow")) {
                arrived.countDown();
                try {
                    goOn.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
            request.answer(200, "text/plain", "fine".getBytes(US_ASCII));
        });
        for (int i = 0; i < LIMITS.requests(); i++) {
            connect("GET /slow HTTP/1.1\r\nHost: x\r\n\r\n");
        }
        arrived.await();
        HttpResponse<String> refused = get("/");
        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.headers().firstValue("Retry-After")).contains("1");
        goOn.countDown();
        await().untilAsserted(() -> assertThat(get("/").body()).isEqualTo("fine"));
    }

    @Test
    void a_client_that_does_not_say_what_it_wants_is_cut_off() throws Exception {
        start(request -> request.answer(200, "text/plain", new byte[0]));
        Socket slow = connect("GET / HT");
        for (int i = 0; i < 3 * LIMITS.requests(); i++) {
            connect("GET / HTTP/1.1\r\nHost: ");
        }
        assertThat(slow.getInputStream().read()).isNegative();
        await().untilAsserted(() -> assertThat(get("/").statusCode()).isEqualTo(200));
    }

    @Test
    void a_client_that_does_not_read_is_cut_off_and_others_do_not_notice() throws Exception {
        var ended = new AtomicInteger();
        start(request -> {
            if (request.path().equals("/endless")) {
                try {
                    OutputStream out = request.answer(200, Long.MAX_VALUE);
                    while (true) {
                        out.write(new byte[1 << 20]);
                    }
                } finally {
                    ended.incrementAndGet();
                }
            }
            request.answer(200, "text/plain", "fine".getBytes(US_ASCII));
        });
        for (int i = 0; i < LIMITS.requests() - 1; i++) {
            connect("GET /endless HTTP/1.1\r\nHost: x\r\n\r\n");
        }
        assertThat(get("/").body()).isEqualTo("fine");
        await().untilAsserted(() -> assertThat(ended).hasValue(LIMITS.requests() - 1));
    }

    @Test
    void urls_and_heads_have_an_end() throws Exception {
        start(request -> request.answer(200, "text/plain", new byte[0]));
        assertThat(get("/" + "x".repeat(500)).statusCode()).isEqualTo(414);
        assertThat(get("/?" + "a&".repeat(200)).statusCode()).isEqualTo(200);
        Socket endless = connect("GET / HTTP/1.1\r\n");
        assertThatThrownBy(() -> {
                    byte[] header = ("X-Long: " + "y".repeat(8_000) + "\r\n").getBytes(US_ASCII);
                    for (int i = 0; i < 100_000; i++) {
                        endless.getOutputStream().write(header);
                    }
                })
                .isInstanceOf(IOException.class);
        assertThat(get("/%zz".replace("%zz", "%25")).statusCode()).isEqualTo(200);
    }

    @Test
    void an_answer_that_fails_midway_does_not_look_complete() throws Exception {
        start(request -> {
            OutputStream out = request.answer(200, -1);
            out.write(new byte[100_000]);
            throw new HttpException(404, "a block is missing");
        });
        assertThatThrownBy(() -> get("/")).isInstanceOf(IOException.class);
    }

    @Test
    void a_fault_of_this_node_is_told_without_its_insides() throws Exception {
        start(request -> {
            throw new IllegalStateException("secret");
        });
        HttpResponse<String> answer = get("/");
        assertThat(answer.statusCode()).isEqualTo(500);
        assertThat(answer.body()).doesNotContain("secret");
    }

    @Test
    void closing_ends_all_threads_also_of_requests_that_wait() throws Exception {
        var arrived = new CountDownLatch(1);
        var ended = new CountDownLatch(1);
        start(request -> {
            arrived.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                ended.countDown();
                throw new IOException(e);
            }
        });
        connect("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\n");
        arrived.await();
        server.close();
        assertThat(ended.getCount()).isZero();
        await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().matches("HTTP-Dispatcher|idle-timeout-task")));
        assertThatThrownBy(() -> get("/")).isInstanceOf(IOException.class);
        var again = client.sendAsync(
                java.net.http.HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/"
                                .formatted(server.address().getPort())))
                        .POST(BodyPublishers.noBody())
                        .build(),
                BodyHandlers.discarding());
        assertThatThrownBy(again::join).hasRootCauseInstanceOf(IOException.class);
    }
}
