package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.document.Document;
import org.junit.jupiter.api.Test;

class ImageFieldsTest {
    private final Map<String, Object> fields = new HashMap<>(Map.of("name", "web", "image", "web"));

    private List<Integer> portsAfter(List<String> exposed) {
        ExposedPorts.apply(fields, exposed);
        Document document = Document.of(fields);
        fields.putAll(document.fields());
        return document.deployment().ports().stream().map(Port::port).toList();
    }

    @Test
    void ports_follow_the_image_until_the_document_names_others() {
        assertThat(portsAfter(List.of("443/tcp", "80/tcp", "80"))).containsExactly(80, 443);
        assertThat(portsAfter(List.of("8080/TCP"))).containsExactly(8080);
        fields.put("ports", List.of(81));
        assertThat(portsAfter(List.of("9090/tcp"))).containsExactly(81);
    }

    @Test
    void no_exposed_port_refuses_an_image() {
        assertThat(portsAfter(List.of("9/sctp", "0/tcp", "70000/tcp", "x", "53/udp")))
                .containsExactly(53);
        assertThat(portsAfter(IntStream.rangeClosed(1, 101)
                        .mapToObj(port -> port + "/tcp")
                        .toList()))
                .hasSize(64);
    }

    @Test
    void a_sidecar_keeps_its_digest_while_its_image_has_the_same_name() {
        String pinned = "proxy:1@sha256:" + "a".repeat(64);
        fields.put("sidecars", List.of(Map.of("image", "proxy:1"), Map.of("image", "proxy:2")));
        CompanionImages.keep(fields, Map.of("sidecars", List.of(Map.of("image", pinned))));
        assertThat(fields).containsEntry("sidecars", List.of(Map.of("image", pinned), Map.of("image", "proxy:2")));
    }
}
