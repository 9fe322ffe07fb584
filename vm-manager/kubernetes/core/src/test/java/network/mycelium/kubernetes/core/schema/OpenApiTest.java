package network.mycelium.kubernetes.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.wire.ProtoReader;
import org.junit.jupiter.api.Test;

class OpenApiTest {
    private static JsonObject document(String path) {
        return JsonObject.parse(
                new String(OpenApi.at(path, "application/json").orElseThrow().content(), UTF_8));
    }

    @Test
    void the_index_leads_to_every_kind_and_every_reference_resolves() {
        JsonObject index = document("/openapi/v3").child("paths");
        Set<String> kinds = new HashSet<>();
        for (String group : index.keySet()) {
            JsonObject document = document(index.text(group, "serverRelativeURL"));
            JsonObject schemas = document.child("components", "schemas");
            schemas.keySet()
                    .forEach(name -> schemas.children(name, "x-kubernetes-group-version-kind")
                            .forEach(one -> kinds.add(one.text("kind"))));
            Pattern.compile("#/components/schemas/([^\"]+)")
                    .matcher(document.toString())
                    .results()
                    .forEach(reference -> assertTrue(schemas.has(reference.group(1)), reference.group()));
        }

        assertEquals(Stream.of(Kind.values()).map(Kind::kindName).collect(Collectors.toSet()), kinds);
        assertEquals(Optional.empty(), OpenApi.at("/openapi/v3/apis/example.com/v1", ""));
    }

    @Test
    void version_2_is_json_or_protobuf() {
        assertEquals("2.0", document("/openapi/v2").text("swagger"));
        var message =
                new ProtoReader(OpenApi.at("/openapi/v2", "application/com.github.proto-openapi.spec.v2@v1.0+protobuf")
                        .orElseThrow()
                        .content());

        assertEquals(1, message.next());
        assertEquals("2.0", message.text());
    }
}
