package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Compose projects and Docker's options on one node.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class ComposeIT {
    private static final String PROJECT = """
            name: my_app
            services:
              web_1:
                image: nginx
                environment: {API_TOKEN: "${TOKEN}"}
                volumes: ["data:/var/www/html/data"]
                x-mycelium: {update: {windowSeconds: 0}}
              writer:
                image: busybox
                command: sleep 3600
                volumes: ["data:/data"]
                depends_on: [web_1]
            volumes: {data: }
            """;

    @TempDir
    static Path temp;

    private static ContainerNetwork network;

    @BeforeAll
    static void node() throws Exception {
        network = new ContainerNetwork(temp, 1);
        network.push("nginx");
        network.push("busybox");
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static List<String> names(String column, String part, String... command) throws IOException {
        return rows(network.nodes.getFirst(), command).stream()
                .map(row -> row.getString(column))
                .filter(name -> name.contains(part))
                .toList();
    }

    private static List<String> secrets(String part) throws IOException {
        return names("name", part, "container", "secret", "list");
    }

    private static List<String> services(String part) throws IOException {
        return names("service", part, "container", "services");
    }

    private static void awaitOutput(String deployment, String script, String expected) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(network.container("exec", deployment, "--", "sh", "-c", script)
                                .out()
                                .strip())
                        .isEqualTo(expected));
    }

    @Test
    void a_project_is_checked_whole_then_deployed_updated_and_removed() throws Exception {
        Path directory = Files.createDirectory(temp.resolve("project"));
        Path file =
                Files.writeString(directory.resolve("compose.yaml"), PROJECT.replace("busybox", "127.0.0.1:1/none"));
        Path variables = Files.writeString(directory.resolve(".env"), "TOKEN=first-value");
        String[] deploy = {"deploy", "-f", directory.toString()};
        assertThat(network.container(deploy).err())
                .contains("compose.yaml line 9, services.writer.image", "Nothing was deployed");

        Files.writeString(file, PROJECT);
        assertThat(network.container("deploy", "-f", file.toString(), "--dry-run")
                        .ok()
                        .out())
                .contains("name: \"web-1\"", "nginx@sha256:")
                .doesNotContain("first-value");
        assertThat(services("my-app")).isEmpty();
        assertThat(secrets("my-app")).isEmpty();

        network.container(deploy).ok();
        awaitOutput("writer.my-app", "echo shared >/data/file; wget -qO- web_1/data/file", "shared");
        List<String> first = secrets("my-app");
        network.container(deploy).ok();
        assertThat(secrets("my-app")).hasSize(1).isEqualTo(first);

        for (String token : List.of("second", "third")) {
            Files.writeString(variables, "TOKEN=" + token);
            network.container(deploy).ok();
            awaitOutput("web-1.my-app", "echo $API_TOKEN", token);
        }
        assertThat(secrets("my-app"))
                .as("the current value and that of a rollback")
                .hasSize(2)
                .doesNotContainAnyElementsOf(first);

        Files.writeString(file, PROJECT.replaceAll("(?s)  writer:.*\\[web_1]\n", ""));
        assertThat(network.container("undeploy", "-f", file.toString()).ok().out())
                .contains("no longer have writer.my-app");
        assertThat(services("my-app")).containsExactly("writer.my-app");
        network.container("undeploy", "-f", file.toString(), "--remove-orphans").ok();
        assertThat(services("my-app")).isEmpty();
        assertThat(secrets("my-app")).isEmpty();
    }

    @Test
    void a_service_that_crashes_fails_the_command_and_one_that_finishes_does_not() throws Exception {
        Path file = temp.resolve("ending.yaml");
        String project = "{name: %s, services: {once: {image: busybox, command: '%s'}}}";
        Files.writeString(file, project.formatted("good", "true"));
        network.container("deploy", "-f", file.toString()).ok();

        Files.writeString(file, project.formatted("bad", "false"));
        assertThat(network.container("deploy", "-f", file.toString()).err()).contains("once.bad is in a crash loop");
        network.undeploy("once.bad");
    }

    @Test
    void the_options_of_docker_run_publish_a_port_and_seal_the_variables() throws Exception {
        network.deploy(
                "site", "--image", "nginx", "-p", "8081:80", "-e", "DB_PASSWORD=one", "-e", "A=1", "-e", "B=tulip");
        network.awaitAnswer(new InetSocketAddress(network.host(0).address(), 8081), "/");
        network.deploy("site", "-e", "A=2");
        awaitOutput("site", "echo $DB_PASSWORD $A $B", "one 2 tulip");
        var node = network.nodes.getFirst();
        assertThat(node.send("network", "directives", "--json").ok().out())
                .contains("nginx")
                .doesNotContain("tulip");
        assertThat(secrets("site.variables"))
                .as("the current variables and those of a rollback")
                .hasSize(2)
                .allSatisfy(secret -> assertThat(
                                network.container("secret", "remove", secret).err())
                        .contains("has variables or a file of site"));
        assertThat(secrets("DB_PASSWORD.auto"))
                .isNotEmpty()
                .allSatisfy(secret -> assertThat(
                                network.container("secret", "remove", secret).err())
                        .contains("has variables or a file of site"));

        String export = node.send("network", "export").ok().out();
        Path edited = Files.writeString(temp.resolve("export.json"), export.replace("tulip", "daisy"));
        node.send("network", "apply", edited.toString(), "--yes").ok();
        awaitOutput("site", "echo $DB_PASSWORD $A $B", "one 2 daisy");

        Path front = Files.writeString(
                temp.resolve("front.yaml"), "{kind: service, name: front, ports: [80], targets: [site]}");
        network.awaitAnswer(network.deploy("-f", front.toString()), "/");
        network.container("undeploy", "-f", front.toString()).ok();
        Path state = Files.writeString(
                temp.resolve("state.yaml"),
                "name: state\ndeployments:\n  front: {kind: service, ports: [80], targets: [site]}\n");
        node.send("network", "apply", state.toString(), "--yes").ok();
        assertThat(services("front")).containsExactly("front");

        network.undeploy("site");
        assertThat(secrets("site")).isEmpty();
    }
}
