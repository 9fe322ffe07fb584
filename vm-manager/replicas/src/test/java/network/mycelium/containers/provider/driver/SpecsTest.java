package network.mycelium.containers.provider.driver;

import static org.assertj.core.api.Assertions.assertThat;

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

class SpecsTest {
    private static Deployment deployment(String name, String more) {
        return Document.parse("{\"name\": \"%s\", \"image\": \"nginx\", \"revision\": 3%s}".formatted(name, more))
                .deployment();
    }

    private static ContainerSpec spec(Deployment deployment, int number) {
        var image = new ImageConfig(
                List.of("run"), List.of(), Map.of(), "", "", List.of(), List.of(), "", Optional.empty());
        var around = new Specs.Surroundings(
                number,
                InetAddress.ofLiteral("10.97.0.2"),
                "node",
                Path.of("/run/netns/x"),
                Map.of(),
                List.of(),
                Optional.empty(),
                Map.of());
        return Specs.of(deployment, "{}", image, List.of(Path.of("/layer")), around);
    }

    @Test
    void each_replica_has_its_own_name_as_host_name() {
        Deployment web = deployment("web", "");
        assertThat(spec(web, 1).hostname()).contains("web-1");
        assertThat(spec(web, 2).hostname()).contains("web-2");
        Deployment green = deployment("web", ", \"update\": {\"strategy\": \"blue-green\"}");
        assertThat(spec(green, 2).hostname()).contains("web-2-r3");
    }

    @Test
    void the_defaults_are_those_of_docker_and_each_has_an_option() {
        ContainerSpec usual = spec(deployment("web", ""), 1);
        assertThat(usual.options().newPrivileges()).isTrue();
        assertThat(usual.security().appArmor()).isTrue();
        assertThat(spec(deployment("web", ", \"security\": {\"appArmor\": false}"), 1)
                        .security()
                        .appArmor())
                .isFalse();
        assertThat(usual.options().sysctls()).containsEntry("net.ipv4.ip_unprivileged_port_start", "0");

        ContainerSpec strict = spec(deployment("web", """
                , "hostname": "www.example.org", "sysctls": {"net.ipv4.ip_unprivileged_port_start": "1024"},
                "security": {"dropCapabilities": ["ALL"], "capabilities": ["CAP_KILL"], "noNewPrivileges": true}
                """), 1);
        assertThat(strict.hostname()).contains("www.example.org");
        assertThat(strict.options().newPrivileges()).isFalse();
        assertThat(strict.options().sysctls()).containsEntry("net.ipv4.ip_unprivileged_port_start", "1024");
        assertThat(strict.security().capabilities()).containsExactly("CAP_KILL");
    }

    @Test
    void a_long_name_leaves_room_for_the_number() {
        assertThat(spec(deployment("a".repeat(55), ""), 1_234_567_890).hostname())
                .contains("a".repeat(52) + "-1234567890");
    }

    /// After an upgrade a node finds its containers by this ID, and would restart them all if it changed.
    @Test
    void the_id_of_a_container_is_that_of_earlier_releases() {
        assertThat(Specs.id(deployment("web", ""), 1)).isEqualTo("web-c96f86f0");
        assertThat(Specs.id(deployment("web", ", \"job\": {}"), 1)).isEqualTo("web-a904bea9");
        assertThat(Specs.id(deployment("web", ", \"machine\": {\"diskGiB\": 1}"), 1))
                .isEqualTo("web-e7086f5c");
        Deployment pod = deployment("web", """
                , "resources": {"memoryMiB": 64, "processors": 0.5}, "placement": {"grant": "r-1"},
                "health": {"port": 80}, "setup": {"nonRoot": true}, "secrets": ["token"],
                "volumes": [{"source": "data", "target": "/data"}], "sidecars": [{"name": "log", "image": "busybox"}]
                """);
        assertThat(Specs.id(pod, 1)).isEqualTo("web-85457ce6");
    }
}
