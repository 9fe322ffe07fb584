package network.mycelium.kubernetes.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.schema.Samples.BODIES;
import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.yaml;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.Test;

class BodyReaderTest {
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";

    private final List<String> warnings = new ArrayList<>();

    private JsonObject json(String text, FieldValidation validation) {
        return BODIES.read("application/json", text.getBytes(UTF_8), validation, warnings::add);
    }

    private JsonObject read(String mediaType, byte[] body) {
        return BODIES.read(mediaType, body, FieldValidation.STRICT, warnings::add);
    }

    static byte[] envelope(String apiVersion, String kind, ProtoWriter object) {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(new byte[] {'k', '8', 's', 0});
        bytes.writeBytes(new ProtoWriter()
                .message(1, new ProtoWriter().text(1, apiVersion).text(2, kind))
                .message(2, object)
                .toBytes());
        return bytes.toByteArray();
    }

    private static byte[] service() {
        var port = new ProtoWriter()
                .text(1, "")
                .varint(3, 80)
                .message(4, new ProtoWriter().varint(1, 1).varint(2, 0).text(3, "http"));
        var metadata = new ProtoWriter()
                .text(1, "web")
                .message(8, new ProtoWriter())
                .message(11, new ProtoWriter().text(1, "app").text(2, ""));
        return envelope(
                "v1",
                "Service",
                new ProtoWriter()
                        .message(1, metadata)
                        .message(2, new ProtoWriter().message(1, port).varint(999, 1)));
    }

    @Test
    void protobuf_loses_its_zero_values_and_unknown_fields() {
        assertEquals(yaml("""
                        {apiVersion: v1, kind: Service, metadata: {name: web, labels: {app: ""}},
                         spec: {ports: [{port: 80, targetPort: http}]}, status: {loadBalancer: {}}}"""), read(PROTOBUF, service()));
    }

    @Test
    void damaged_protobuf_is_decoded_or_refused_as_a_bad_request() {
        Seeds.each(1000, seed -> {
            var random = new Random(seed);
            byte[] body = service();
            body[random.nextInt(body.length)] = (byte) random.nextInt();
            try {
                assertTrue(read(PROTOBUF, Arrays.copyOf(body, body.length - random.nextInt(2)))
                        .has("kind"));
            } catch (StatusException e) {
                assertEquals(400, e.code());
            }
        });
        assertRefused(
                400, "no kind \"Container\"", () -> read(PROTOBUF, envelope("v1", "Container", new ProtoWriter())));
    }

    @Test
    void a_duplicate_field_is_refused_reported_or_ignored_and_the_last_one_counts() {
        String text = "{\"a\":[1,{\"b\":{\"x\":\",\"},\"c\":2,\"b\":3}],\"d\":1,\"\\u0064\":2}";

        assertRefused(
                400, "strict decoding error: duplicate field \"a[1].b\"", () -> json(text, FieldValidation.STRICT));
        assertEquals(yaml("{a: [1, {b: 3, c: 2}], d: 2}"), json(text, FieldValidation.IGNORE));
        assertEquals(List.of(), warnings);
        json(text, FieldValidation.WARN);
        assertEquals(List.of("duplicate field \"a[1].b\"", "duplicate field \"d\""), warnings);
    }

    @Test
    void a_yaml_body_may_be_utf_16() {
        assertEquals(yaml("a: é"), read("application/yaml", "a: é\r\n".getBytes(StandardCharsets.UTF_16)));
    }

    @Test
    void bodies_past_the_limits_are_refused() {
        var containers = new ProtoWriter();
        IntStream.range(0, 300_000).forEach(_ -> containers.bytes(2, new byte[0]));

        assertRefused(
                400,
                "more than 200000 values",
                () -> read(PROTOBUF, envelope("v1", "Pod", new ProtoWriter().message(2, containers))));
        assertRefused(
                400,
                "more than 200000 values",
                () -> json("{\"a\":[" + "{},".repeat(900_000) + "{}]}", FieldValidation.WARN));
        assertRefused(400, "nested deeper", () -> json("[".repeat(100_000), FieldValidation.WARN));
        assertRefused(400, "not an object", () -> json("[]", FieldValidation.WARN));
        assertRefused(400, "second document at line 3", () -> yaml("a: 1\n---\nb: 2"));
        assertRefused(415, "unknown format", () -> read("text/plain", new byte[0]));
    }
}
