package network.mycelium.containers.provider.command.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.ServiceClass;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.command.DeployFiles;
import network.mycelium.containers.provider.command.ManifestCommands;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What stands after `deploy` says the same as a file.
class DeploymentWordsTest {
    private static final Command DEPLOY =
            DeploymentWords.declare(Command.named("deploy", "Deploy")).runs(DeploymentWordsTest::fields);

    private static Arguments arguments(Path directory, String... words) {
        return Arguments.parse(DEPLOY, List.of(words), InputStream.nullInputStream(), directory)
                .givenIn(Map.of("LANG", "de"));
    }

    private static Map<String, Object> fields(Arguments arguments) throws IOException {
        var reader = new FileDocumentReader();
        return arguments.has("--file")
                ? new DeployFiles(arguments, DEPLOY, reader).document(reader)
                : DeploymentWords.fields(arguments);
    }

    @Test
    void a_file_is_one_object_and_may_name_its_schema(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("a.json"), "\uFEFF{\"$schema\": \"s\", \"name\": \"a\"}\r\n");
        assertThat(fields(arguments(directory, "--file", "a.json"))).isEqualTo(Map.of("name", "a"));

        Files.writeString(file, "[]");
        assertThatThrownBy(() -> fields(arguments(directory, "--file", "a.json")))
                .hasMessageContaining("a.json has no deployment");
    }

    private static Deployment deployment(String... words) throws IOException {
        return Document.of(fields(arguments(Path.of(""), words))).deployment();
    }

    @Test
    void standard_names_and_units_mean_the_same_as_the_old_ones() throws IOException {
        assertThat(deployment(
                        "--image a --cpus=2 --memory 1.5g --env A=b,c --singleton --strategy Blue-Green".split(" ")))
                .isEqualTo(deployment(
                        "--image a --processors 2 --memory 1536 --set A=b,c --once --update blue-green".split(" ")));
        assertThat(deployment("--vm", "a", "--disk", "2048M")).isEqualTo(deployment("--vm", "a", "--disk", "2"));
    }

    @Test
    void an_update_sends_no_defaults() throws IOException {
        assertThat(fields(arguments(Path.of(""), "web", "--replicas", "2")))
                .isEqualTo(Map.of("name", "web", "replicas", 2L));
    }

    @Test
    void the_defaults_in_help_are_those_of_a_new_deployment() throws IOException {
        Arguments defaults = arguments(Path.of(""));
        for (String option : List.of("--namespace", "--replicas", "--class", "--update")) {
            assertThat(deployment("--image", "a", option, defaults.text(option)))
                    .isEqualTo(deployment("--image", "a"));
        }
    }

    @Test
    void files_are_relative_to_the_caller(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("init.yaml"), "#cloud-config");
        assertThat(fields(arguments(directory, "--vm", "a", "--user-data", "init.yaml")))
                .containsEntry("machine", Map.of("userData", "#cloud-config"));
    }

    @Test
    void an_image_names_its_deployment() throws IOException {
        assertThat(deployment("--image", "registry.example:5000/team/web_shop:4")
                        .name())
                .isEqualTo("web-shop");
        assertThat(deployment("shop.test", "--image", "nginx").key()).isEqualTo("shop.test");
    }

    @Test
    void all_options_are_heeded() throws IOException {
        Deployment web = deployment(
                ("--image nginx --replicas all --port 80:8080 --port 53/udp --set A=b=c --volume data:/data --volume"
                                + " /srv:/srv --secret db --memory 64 --processors 0.5 --class client-service --labels"
                                + " zone=a --spread rack --update blue-green")
                        .split(" "));
        assertThat(web.replicas()).isEqualTo(Deployment.EVERYWHERE);
        assertThat(web.ports()).extracting(Port::target).containsExactly(8080, 53);
        assertThat(web.program().environment()).containsEntry("A", "b=c");
        assertThat(web.volumes()).extracting(Volume::kind).containsExactly(Volume.Kind.LOCAL, Volume.Kind.HOST);
        assertThat(web.secrets()).hasSize(1);
        assertThat(web.resources().processors()).isEqualTo(0.5);
        assertThat(web.serviceClass()).isEqualTo(ServiceClass.CLIENT_SERVICE);
        assertThat(web.placement().labels()).containsEntry("zone", "a");
    }

    @Test
    void what_is_missing_is_said() {
        assertThatThrownBy(() -> deployment())
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("--image nginx");
        assertThatThrownBy(() -> deployment("--image", "nginx", "--volume", "/srv"))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("expected SOURCE:TARGET");
    }

    @Test
    void a_file_says_all_by_itself(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("app.json"), "{\"name\": \"app\", \"image\": \"a\"}");
        assertThat(deployment("--file", file.toString()).name()).isEqualTo("app");
        assertThatThrownBy(() -> deployment("other", "--file", file.toString())).isInstanceOf(UsageException.class);
    }

    @Test
    void the_options_of_a_replicated_volume_are_its_fields() throws IOException {
        assertThat(deployment("--image", "a", "--volume", "d:/data:replicated,size=20G,copies=2,min-copies=2,encrypted")
                        .volumes())
                .containsExactly(new Volume(
                        Volume.Kind.REPLICATED,
                        "d",
                        "/data",
                        false,
                        true,
                        false,
                        Optional.of(new Mirroring(20, 2, 2))));
        for (String bad : List.of(
                "d:/data:replicated,size=500M", "d:/data:copies=2", "/d:/data:replicated", "d:/data:replicated,")) {
            assertThatThrownBy(() -> deployment("--image", "a", "--volume", bad))
                    .hasMessageMatching("(?s).*(Invalid option|volumes\\[0]).*");
        }
    }

    @Test
    void a_volume_is_read_only_with_ro_and_other_options_are_refused() throws IOException {
        assertThat(deployment("--image", "a", "--volume", "d:/data:ro", "--volume", "e:/more:rw")
                        .volumes())
                .containsExactly(
                        new Volume(Volume.Kind.LOCAL, "d", "/data", true, false),
                        new Volume(Volume.Kind.LOCAL, "e", "/more", false, false));
        assertThatThrownBy(() -> deployment("--image", "a", "--volume", "d:/data:z"))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("expected ro or rw");
    }

    @Test
    void the_options_of_docker_run_mean_the_same(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("a.env"), "# Comment\r\nA=\"1\" # all\r\nB=2\r\n");
        String line =
                "--image a -p 8080:80 -p 127.0.0.1:53:53/udp --port 81:82 -v d:/d:ro -e LANG -e B=3 --env-file a.env"
                        + " -m unlimited -u 7 --restart no --cap-drop chown --read-only --add-host h:::1";
        Deployment web =
                Document.of(fields(arguments(directory, line.split(" ", -1)))).deployment();

        assertThat(web.ports())
                .containsExactly(
                        new Port("", 81, 82, Port.Protocol.TCP),
                        new Port("", 80, 80, Port.Protocol.TCP, 8080, ""),
                        new Port("", 53, 53, Port.Protocol.UDP, 53, "127.0.0.1"));
        assertThat(web.program().environment()).isEqualTo(Map.of("A", "\"1\" # all", "B", "3", "LANG", "de"));
        assertThat(web.volumes().getFirst().readOnly()).isTrue();
        assertThat(web.restart()).isEqualTo(Deployment.Restart.NEVER);
        assertThat(web.security().readOnly()).isTrue();
    }

    @Test
    void the_options_of_a_job_set_its_fields() throws IOException {
        assertThat(fields(arguments(
                        Path.of(""),
                        "a --retries 2 --deadline 1h --depends-on db:healthy --depends-on b".split(" ", -1))))
                .containsEntry("job", Map.of("retries", 2, "deadlineSeconds", 3600L))
                .containsEntry("dependsOn", Map.of("db", "healthy", "b", "started"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --image a -p 80           | name one port of the host, as in 8080:80
            --image a -p 1:2:3        | expected [[ADDRESS:]HOST:]CONTAINER
            --image a -e UNSET        | UNSET is not set in your environment
            --image a -v ./src:/src   | nodes cannot mount your files
            --image a -d              | Unknown option -d
            --image a --profile dev   | requires --file
            -f a.json --replicas 3    | cannot be combined with --replicas
            -f a.json -f a.json       | Only Compose files can be merged
            -f . -e A=1               | cannot be combined with --env
            """)
    void what_would_be_misread_is_refused(String line, String message, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("a.json"), "{}");
        Files.writeString(directory.resolve("compose.yaml"), "services: {}");

        assertThatThrownBy(() -> fields(arguments(directory, line.split(" ", -1))))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | apiVersion: v1;kind: Pod
            true  | # comment;---;kind: Pod;"apiVersion": v1;---;apiVersion: v1
            true  | {"kind": "List", "apiVersion": "v1"}
            true  | {"apiVersion": "v1"};{"apiVersion": "v1"}
            true  | apiVersion: v1;kind: [unclosed
            false | {"kind": "service", "name": "site", "labels": {"apiVersion": "2"}}
            false | services:;  web:;    environment:;      apiVersion: v1
            """)
    void manifests_are_told_from_other_files(boolean expected, String lines, @TempDir Path directory)
            throws IOException {
        Files.writeString(directory.resolve("a.yaml"), "\uFEFF" + lines.replace(";", "\r\n"));
        var files = new DeployFiles(arguments(directory, "-f", "a.yaml"), DEPLOY, new FileDocumentReader());

        assertThat(files.isManifests()).isEqualTo(expected);
    }

    @Test
    void a_directory_without_a_compose_file_stands_for_its_manifests(@TempDir Path directory) throws IOException {
        var reader = new FileDocumentReader();
        Path other = Files.writeString(directory.resolve("b.yml"), "# nothing yet");
        assertThatThrownBy(() -> new DeployFiles(arguments(directory, "-f", "."), DEPLOY, reader))
                .hasMessageContaining("has no compose.yaml and no Kubernetes manifests");

        Path manifest = Files.writeString(directory.resolve("a.yaml"), "apiVersion: v1");
        Files.writeString(directory.resolve("README.md"), "apiVersion: v1");
        var files = new DeployFiles(arguments(directory, "-f", "."), DEPLOY, reader);

        assertThat(files.texts().keySet())
                .map(name -> Path.of(name).normalize())
                .containsExactly(manifest, other);
        assertThatThrownBy(() -> new ManifestCommands(Optional::empty).undeploy(arguments(directory), files))
                .hasMessageContainingAll("a.yaml", "not loaded", "`network direct kubernetes`");
        assertThatThrownBy(() -> new DeployFiles(arguments(directory, "-f", ".", "--profile", "a"), DEPLOY, reader))
                .hasMessageContaining("cannot be combined with --profile");
    }

    @Test
    void a_directory_stands_for_its_compose_file_and_the_override(@TempDir Path directory) throws IOException {
        Path main = Files.writeString(directory.resolve("docker-compose.yml"), "services: {}");
        Path override = Files.writeString(directory.resolve("docker-compose.override.yml"), "volumes: {}");
        var files = new DeployFiles(arguments(directory, "-f", "."), DEPLOY, new FileDocumentReader());

        assertThat(files.isCompose()).isTrue();
        assertThat(files.sources()).extracting(source -> source.file()).containsExactly(main, override);
    }
}
