package network.mycelium.telemetry.provider.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.node.command.TerminalText;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamMessage;
import network.mycelium.telemetry.stream.Streams;

/// How commands and HTTP write offsets, messages and gaps.
final class StreamEvents {
    private StreamEvents() {}

    static long offset(String text) {
        if (text.matches("[1-9][0-9]{0,17}")) {
            return Long.parseLong(text);
        }
        return switch (text) {
            case "first" -> Streams.FIRST;
            case "end" -> Streams.END;
            default ->
                throw new StreamException(
                        StreamException.Kind.INVALID,
                        "Invalid offset \"%.40s\": expected first, end or a number from 1.".formatted(text));
        };
    }

    static Map<String, Object> published(String name, long offset, long count) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("stream", name);
        data.put("offset", offset);
        data.put("count", count);
        return data;
    }

    static Map<String, Object> data(StreamMessage message) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("offset", message.offset());
        data.put("time", Instant.ofEpochMilli(message.time()));
        text(message).ifPresentOrElse(text -> data.put("text", text), () -> data.put("base64", base64(message)));
        return data;
    }

    static String line(StreamMessage message) {
        return message.offset() + "  "
                + text(message).map(TerminalText::line).orElseGet(() -> "base64:" + base64(message));
    }

    /// Empty unless the payload is valid UTF-8.
    private static Optional<String> text(StreamMessage message) {
        return Optional.of(new String(message.payload(), UTF_8))
                .filter(text -> Arrays.equals(text.getBytes(UTF_8), message.payload()));
    }

    private static String base64(StreamMessage message) {
        return Base64.getEncoder().encodeToString(message.payload());
    }

    static Map<String, Object> gap(StreamBatch batch) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("missed", batch.missed());
        data.put("from", batch.from());
        data.put("to", batch.from() + batch.missed() - 1);
        return data;
    }
}
