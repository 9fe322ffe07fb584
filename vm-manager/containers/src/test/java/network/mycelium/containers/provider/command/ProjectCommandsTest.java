package network.mycelium.containers.provider.command;

import static network.mycelium.identity.SealedStatements.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.containers.DeploymentChange;
import network.mycelium.containers.DeploymentRequest;
import network.mycelium.containers.Deployments;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.SigningNode;
import network.mycelium.containers.provider.command.options.DeploymentWords;
import network.mycelium.containers.provider.compose.InlineValues;
import network.mycelium.containers.provider.compose.translate.VolumeNames;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.namespace.Quota;
import network.mycelium.containers.provider.namespace.Quota.Resource;
import network.mycelium.identity.Statement;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.Shown;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `deploy -f` and `undeploy -f` for the Compose project `shop`, judged by what is signed. Its image is imported.
class ProjectCommandsTest {
    private static final Command DEPLOY = DeploymentWords.declare(Command.named("deploy", "Deploy"))
            .option("--dry-run", "Change nothing")
            .option("--force", "Replace other deployments")
            .runs(DeploymentWords::fields);

    private final FileDocumentReader reader = new FileDocumentReader();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);

    @TempDir
    Path project;

    private SigningNode node;
    private ProjectCommands commands;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        node = new SigningNode(home);
        node.store("app:1", "layer", true);
        Files.writeString(project.resolve("token.txt"), "tulip");
        Deployments deployments = Fakes.of(
                Deployments.class,
                Map.of(
                        "apply", given -> apply((DeploymentRequest) given.getFirst()),
                        "delete", given -> delete((String) given.getFirst())));
        commands = new ProjectCommands(
                new ProjectCheck(node.engine, node.director, node.directing, node.admission),
                node.directing,
                reader,
                () -> new InlineValues(node.sealed, node.director, deployments),
                () -> new VolumeNames(Set.of(), List.of(), _ -> false),
                (deployment, _) -> new Shown(deployment.instance(), Map.of()));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private DeploymentChange apply(DeploymentRequest request) {
        Document document =
                node.directing.changed(node.admission.withDefaults(Document.fieldsOf(request.document())), true);
        node.deploy(document);
        return Fakes.of(
                DeploymentChange.class,
                Map.of("pending", _ -> Optional.empty(), "notes", _ -> List.of(), "document", _ -> document.text()));
    }

    private Optional<String> delete(String instance) {
        node.directives.remove(node.directing.named(instance));
        return Optional.empty();
    }

    private Arguments arguments(String services, String options) throws IOException {
        Files.writeString(
                project.resolve("compose.yaml"),
                "name: shop\nsecrets: {token: {file: token.txt}}\nservices: {%s}".formatted(services));
        List<String> words = List.of(("-f compose.yaml " + options).strip().split(" ", -1));
        return Arguments.parse(DEPLOY, words, InputStream.nullInputStream(), project);
    }

    private void deploy(String services, String options) throws Exception {
        Arguments a = arguments(services, options);
        commands.deploy(a, new DeployFiles(a, DEPLOY, reader), 0, out);
    }

    private void undeploy(String services, String options) throws Exception {
        Arguments a = arguments(services, options);
        commands.undeploy(a, new DeployFiles(a, DEPLOY, reader), out);
    }

    private Set<String> deployed() {
        return node.directing.all().keySet();
    }

    private Deployment deployment(String instance) {
        return DeploymentDirectives.document(node.directing.named(instance)).deployment();
    }

    private void limitReplicas(long replicas) {
        node.publish("shop", new Quota(Map.of(Resource.REPLICAS, replicas), 1L << 30, List.of()).toBytes());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ports: ['8080:81'] | 8080
            scale: 2           | permits 1 of 2
            cap_add: [NET_RAW] | cannot add capabilities
            """)
    void a_fault_of_the_last_service_signs_nothing(String keys, String reason) {
        limitReplicas(2);
        String services = "a: {image: 'app:1', ports: ['8080:80'], secrets: [token]}, b: {image: 'app:1', %s}";

        assertThatThrownBy(() -> deploy(services.formatted(keys), "")).hasMessageContainingAll("compose.yaml", reason);

        assertThat(deployed()).isEmpty();
        assertThat(node.sealed.of(SECRET)).isEmpty();
    }

    @Test
    void a_dry_run_stores_and_removes_nothing() throws Exception {
        deploy("old: {image: 'app:1'}", "");

        deploy("web: {image: 'app:1', secrets: [token]}", "--dry-run --remove-orphans");

        assertThat(deployed()).containsExactly("old.shop");
        assertThat(node.sealed.of(SECRET)).isEmpty();
    }

    @Test
    void a_changed_secret_restarts_only_the_service_that_uses_it() throws Exception {
        String services = "web: {image: 'app:1', secrets: [token]}, db: {image: 'app:1'}";
        deploy(services, "");
        Files.writeString(project.resolve("token.txt"), "daisy");

        deploy(services, "");

        assertThat(deployment("web.shop").revision()).isEqualTo(2);
        assertThat(deployment("db.shop").revision()).isEqualTo(1);
    }

    @Test
    void only_force_replaces_a_deployment_of_the_same_name() throws Exception {
        node.deploy(node.wanted(""));

        assertThatThrownBy(() -> deploy("web: {image: 'app:1'}", "")).hasMessageContaining("is not of this project");
        deploy("web: {image: 'app:1'}", "--force");

        assertThat(deployment("web.shop").image()).startsWith("app:1@sha256:");
    }

    @Test
    void an_orphan_stays_with_a_warning() throws Exception {
        deploy("old: {image: 'app:1'}", "");

        deploy("web: {image: 'app:1'}", "");

        assertThat(deployed()).containsExactly("old.shop", "web.shop");
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("old.shop", "--remove-orphans");
    }

    @Test
    void a_service_of_an_inactive_profile_is_no_orphan() throws Exception {
        String services = "web: {image: 'app:1'}, my_tool: {image: 'app:1', profiles: [dev]}";
        deploy(services, "--profile dev");

        deploy(services, "--remove-orphans");

        assertThat(deployed()).containsExactly("my-tool.shop", "web.shop");
    }

    @Test
    void a_renamed_service_takes_over_the_port_of_its_orphan() throws Exception {
        deploy("old: {image: 'app:1', ports: ['8080:80']}", "");

        deploy("web: {image: 'app:1', ports: ['8080:80']}", "--remove-orphans");

        assertThat(deployed()).containsExactly("web.shop");
    }

    @Test
    void undeploy_removes_the_services_with_their_values_and_spares_the_rest_of_the_namespace() throws Exception {
        deploy("db: {image: 'app:1', secrets: [token]}", "");
        node.deploy(node.wanted(""));

        undeploy("db: {image: 'app:1'}, web: {image: 'app:1'}", "--remove-orphans");

        assertThat(deployed()).containsExactly("web.shop");
        assertThat(node.sealed.of(SECRET)).isEmpty();
    }

    @Test
    void a_renamed_service_keeps_the_secret_of_its_orphan() throws Exception {
        deploy("old: {image: 'app:1', secrets: [token]}", "");

        deploy("web: {image: 'app:1', secrets: [token]}", "--remove-orphans");

        assertThat(node.sealed.of(SECRET))
                .map(Statement::key)
                .containsExactly(deployment("web.shop").secrets().getFirst().name());
    }

    @Test
    void a_renamed_service_takes_over_the_quota_of_its_orphan() throws Exception {
        limitReplicas(1);
        deploy("old: {image: 'app:1'}", "");

        deploy("web: {image: 'app:1'}", "--remove-orphans");

        assertThat(deployed()).containsExactly("web.shop");
    }
}
