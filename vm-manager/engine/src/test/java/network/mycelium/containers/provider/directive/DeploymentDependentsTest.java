package network.mycelium.containers.provider.directive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import org.junit.jupiter.api.Test;

class DeploymentDependentsTest {
    private static String volume(String kind) {
        return "\"volumes\": [{\"kind\": \"%s\", \"source\": \"data\", \"target\": \"/d\"}]".formatted(kind);
    }

    @Test
    void each_kind_of_deployment_depends_on_the_components_that_store_its_state() {
        Map<String, List<String>> needs = Map.of(
                volume("local"),
                List.of(),
                volume("replicated"),
                List.of("spores"),
                volume("network"),
                List.of("ipfs", "spores"),
                "\"job\": {}",
                List.of("spores"));
        needs.forEach((fields, expected) -> {
            Deployment deployment = Document.parse("{\"name\": \"db\", \"image\": \"a\", %s}".formatted(fields))
                    .deployment();
            assertThat(Stream.of("http", "ipfs", "spores")
                            .filter(one -> DeploymentDependents.consequence(deployment, one)
                                    .isPresent()))
                    .as(fields)
                    .containsExactlyElementsOf(expected);
        });
    }
}
