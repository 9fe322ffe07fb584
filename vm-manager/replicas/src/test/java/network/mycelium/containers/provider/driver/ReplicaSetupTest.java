package network.mycelium.containers.provider.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.images.model.ImageConfig;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import org.junit.jupiter.api.Test;

class ReplicaSetupTest {
    private static Deployment deployment(String fields) {
        return Document.parse("{\"name\": \"web-x1\", \"image\": \"nginx\", \"address\": \"10.96.0.16\", %s}"
                        .formatted(fields))
                .deployment();
    }

    private static ContainerSpec spec(String fields, String imageUser, Map<String, String> templates) {
        Deployment deployment = deployment(fields);
        var image = new ImageConfig(
                List.of("nginx"), List.of(), Map.of(), "", imageUser, List.of(), List.of(), "", Optional.empty());
        var around = new Specs.Surroundings(
                2,
                InetAddress.getLoopbackAddress(),
                "peer",
                Path.of("/run/netns/a"),
                Map.of(),
                List.of(),
                Optional.empty(),
                Specs.projected(deployment, 2, "oak", templates));
        return Specs.of(deployment, "{}", image, List.of(Path.of("/layer")), around);
    }

    @Test
    void variables_and_arguments_refer_to_what_the_node_knows() {
        ContainerSpec spec = spec(
                """
                "setup": {"expandVariables": true, "replicaName": "web"},
                "arguments": ["--name=$(POD)", "$$(POD)", "$(date)", "$(PRICE)"]""",
                "",
                Map.of("POD", "$(MYCELIUM_REPLICA)@$(MYCELIUM_NODE_NAME)/$(MYCELIUM_ADDRESS)", "PRICE", "$$(POD) $$1"));

        assertThat(spec.command())
                .containsExactly("nginx", "--name=web-2@oak/10.96.0.18", "$(POD)", "$(date)", "$(POD) $1");
        assertThat(spec.hostname()).contains("web-2");
    }

    @Test
    void without_the_option_nothing_is_expanded() {
        ContainerSpec spec = spec("\"arguments\": [\"$(A) $$\"]", "", Map.of("A", "$$"));

        assertThat(spec.command()).containsExactly("nginx", "$(A) $$");
        assertThat(spec.environment()).containsEntry("A", "$$");
    }

    @Test
    void non_root_requires_a_numeric_user() {
        String setup = "\"setup\": {\"nonRoot\": true, \"fsGroup\": 20, \"groups\": [\"30\"]}";

        assertThat(spec(setup, "101:101", Map.of()).user()).isEqualTo("101:101+20+30");
        for (String user : List.of("", "0", "00", "root", "nginx", "0:5")) {
            assertThatThrownBy(() -> spec(setup, user, Map.of())).hasMessageContaining("must not run as root");
        }
    }

    @Test
    void only_a_deployment_with_a_setup_gets_other_containers() {
        assertThat(deployment("\"setup\": {}").container()).hasSize(15);
        assertThat(deployment("\"setup\": {\"nonRoot\": true}").container()).hasSize(2);
    }

    @Test
    void an_entry_cannot_leave_its_value() {
        for (String entry : List.of("../x", "/x", "a/../../x", "..data")) {
            assertThatThrownBy(() -> deployment("""
                    "setup": {"projections": [{"secret": "a", "target": "/a", "entry": "%s"}]}""".formatted(entry))).hasMessageStartingWith("setup.projections");
        }
    }
}
