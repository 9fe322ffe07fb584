package network.mycelium.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.CallerSlots;
import network.mycelium.node.metrics.MetricSource;
import org.junit.jupiter.api.Test;

/// All on one thread: a test overlaps two requests by sending the second from the responder of the first.
class RequestResponseTest {
    private static final PeerId ANN = PeerId.ofPublicKey(new byte[] {1});
    private static final PeerId BOB = PeerId.ofPublicKey(new byte[] {2});
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    private final RequestResponse<String, String> rpc = new RequestResponse<>("/test/1", TIMEOUT, text(8), text(16));
    private RequestServer<String, String> server;

    private static MessageCodec<String> text(int maxBytes) {
        return new MessageCodec<>(maxBytes, text -> text.getBytes(UTF_8), bytes -> {
            var text = new String(bytes, UTF_8);
            if (text.equals("?")) {
                throw new IllegalArgumentException("no text");
            }
            return text;
        });
    }

    private static byte[] frame(String text) {
        return Delimited.frame(text.getBytes(UTF_8));
    }

    private static String serve(ProtocolHandler handler, PeerId peer, byte[] input) throws IOException {
        var stream = new ScriptedStream(peer, input);
        handler.handle(stream);
        return new String(Delimited.read(new ByteArrayInputStream(stream.written.toByteArray()), 100), UTF_8);
    }

    /// The response, or the reason for a reset.
    private String send(PeerId peer, String request) {
        try {
            return serve(server, peer, frame(request));
        } catch (IOException e) {
            return "reset: " + e.getMessage();
        }
    }

    private static List<String> counts(MetricSource source, String side) {
        return source.read().stream()
                .filter(metric -> metric.name().equals("mycelium_libp2p_requests_" + side + "_total"))
                .flatMap(metric -> metric.samples().stream())
                .filter(sample -> sample.value() > 0)
                .map(sample -> sample.labels().get("protocol") + " "
                        + sample.labels().get("outcome") + " " + (long) sample.value())
                .toList();
    }

    @Test
    void a_call_frames_the_request_sets_the_timeout_and_closes_the_stream() throws IOException {
        var stream = new ScriptedStream(ANN, frame("pong"));
        assertThat(rpc.call(protocol -> stream, "ping")).isEqualTo("pong");
        assertThat(stream.written.toByteArray()).containsExactly(4, 'p', 'i', 'n', 'g');
        assertThat(stream.calls).containsExactly("timeout " + TIMEOUT, "close");
    }

    @Test
    void a_call_fails_on_a_missing_invalid_or_oversized_message() {
        assertThatIOException().isThrownBy(() -> rpc.call(protocol -> new ScriptedStream(ANN, new byte[0]), "a"));
        assertThatIOException()
                .isThrownBy(() -> rpc.call(protocol -> new ScriptedStream(ANN, frame("?")), "a"))
                .withMessage("Invalid response on /test/1: no text");
        assertThatIOException()
                .isThrownBy(() -> rpc.call(protocol -> new ScriptedStream(ANN, frame("x".repeat(17))), "a"))
                .withMessageContaining("17 bytes");
        assertThatIOException()
                .isThrownBy(() -> rpc.call(protocol -> new ScriptedStream(ANN, frame("a")), "x".repeat(9)))
                .withMessage("The request on /test/1 has 9 bytes; the limit is 8");
        assertThat(counts(rpc.server((peer, request) -> request), "sent"))
                .containsExactlyInAnyOrder("/test/1 failed 3", "/test/1 invalid 1");
    }

    @Test
    void a_server_resets_the_stream_of_an_invalid_or_oversized_message() {
        server = rpc.server((peer, request) -> request.repeat(4));
        assertThat(send(ANN, "four")).isEqualTo("four".repeat(4));
        assertThat(send(ANN, "?")).startsWith("reset: ").endsWith("no text");
        assertThat(send(ANN, "x".repeat(9))).startsWith("reset: ").contains("9 bytes");
        assertThat(send(ANN, "fives")).isEqualTo("reset: The response on /test/1 has 20 bytes; the limit is 16");
        assertThatIOException().isThrownBy(() -> serve(server, ANN, Arrays.copyOf(frame("four"), 3)));
        assertThat(counts(server, "served"))
                .containsExactlyInAnyOrder("/test/1 ok 1", "/test/1 invalid 1", "/test/1 failed 3");
    }

    @Test
    void a_server_can_respond_instead_of_resetting() {
        server = rpc.server((peer, request) -> request.repeat(4))
                .onInvalidRequest(reason -> "bad: " + reason)
                .onOversizedResponse(bytes -> "too large: " + bytes);
        assertThat(send(ANN, "?")).isEqualTo("bad: no text");
        assertThat(send(ANN, "fives")).isEqualTo("too large: 20");
    }

    @Test
    void the_stream_limit_applies_to_each_peer_and_ends_with_the_stream() {
        List<String> overlapping = new ArrayList<>();
        server = rpc.server((peer, request) -> {
                    if (request.equals("first")) {
                        overlapping.addAll(List.of(send(ANN, "second"), send(BOB, "other")));
                    }
                    return request;
                })
                .limitStreamsPerPeer(1);
        assertThat(send(ANN, "first")).isEqualTo("first");
        assertThat(overlapping)
                .containsExactly("reset: %s has too many open streams of /test/1".formatted(ANN), "other");
        assertThat(send(ANN, "?")).endsWith("no text");
        assertThat(send(ANN, "later")).isEqualTo("later");
        assertThat(counts(server, "served")).contains("/test/1 busy 1");
    }

    @Test
    void a_request_without_a_slot_gets_the_busy_response() {
        var slots = new CallerSlots(1, 1, 0);
        server = rpc.server((peer, request) -> request.equals("first") ? send(BOB, "second") : request)
                .limitRequests(peer -> slots.take(peer.toString(), false), "busy");
        assertThat(send(ANN, "first")).isEqualTo("busy");
        assertThat(slots.inUse()).isZero();
    }

    @Test
    void large_messages_share_the_buffer_budget() {
        String large = "x".repeat(40_000);
        List<String> overlapping = new ArrayList<>();
        server = new RequestResponse<>("/test/1", Duration.ZERO, text(50_000), text(16))
                .server((peer, request) -> {
                    if (peer.equals(ANN)) {
                        overlapping.addAll(List.of(send(BOB, large), send(BOB, "small"), send(BOB, "read")));
                    }
                    return request.equals("read") ? "large" : "ok";
                })
                .limitBuffers(50_000, response -> response.equals("large") ? 45_000 : 0);
        assertThat(send(ANN, large)).isEqualTo("ok");
        assertThat(overlapping)
                .containsExactly(
                        "reset: no memory is free for a message of 40000 bytes",
                        "ok",
                        "reset: no memory is free for a message of 45000 bytes");
        assertThat(send(BOB, large)).isEqualTo("ok");
    }

    @Test
    void a_protocol_without_a_request_sends_only_the_response() throws IOException {
        RequestResponse<Void, String> greeting = RequestResponse.withoutRequest("/test/1", TIMEOUT, text(16));
        assertThat(serve(greeting.server((peer, none) -> "hello"), ANN, new byte[0]))
                .isEqualTo("hello");
        var stream = new ScriptedStream(ANN, frame("hello"));
        assertThat(greeting.call(protocol -> stream, null)).isEqualTo("hello");
        assertThat(stream.written.size()).isZero();
        assertThat(stream.calls).containsExactly("timeout " + TIMEOUT, "closeWrite", "close");
    }

    private static final class ScriptedStream implements Stream {
        private final PeerId peer;
        private final ByteArrayInputStream input;
        private final ByteArrayOutputStream written = new ByteArrayOutputStream();
        private final List<String> calls = new ArrayList<>();

        ScriptedStream(PeerId peer, byte[] input) {
            this.peer = peer;
            this.input = new ByteArrayInputStream(input);
        }

        @Override
        public String protocol() {
            return "/test/1";
        }

        @Override
        public Connection connection() {
            throw new UnsupportedOperationException();
        }

        @Override
        public PeerId peer() {
            return peer;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            return input.read(buffer, offset, length);
        }

        @Override
        public void write(byte[] buffer, int offset, int length) {
            written.write(buffer, offset, length);
        }

        @Override
        public void closeWrite() {
            calls.add("closeWrite");
        }

        @Override
        public void close() {
            calls.add("close");
        }

        @Override
        public void reset() {
            calls.add("reset");
        }

        @Override
        public void timeout(Duration limit) {
            calls.add("timeout " + limit);
        }

        @Override
        public void idle(boolean now) {
            calls.add("idle " + now);
        }
    }
}
