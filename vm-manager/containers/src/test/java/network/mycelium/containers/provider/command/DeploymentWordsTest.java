package network.mycelium.containers.provider.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.ServiceClass;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.document.Document;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What stands after `deploy` says the same as a file.
class DeploymentWordsTest {
    private static Deployment deployment(String... words) throws IOException {
        Arguments arguments = Arguments.parse(
                words,
                0,
                1,
                Set.copyOf(DeploymentWords.FLAGS),
                Set.copyOf(DeploymentWords.VALUED),
                InputStream.nullInputStream());
        return Document.of(DeploymentWords.fields(arguments)).deployment();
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
                .hasMessageContaining("with : between");
    }

    @Test
    void a_file_says_all_by_itself(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("app.json"), "{\"name\": \"app\", \"image\": \"a\"}");
        assertThat(deployment("--file", file.toString()).name()).isEqualTo("app");
        assertThatThrownBy(() -> deployment("other", "--file", file.toString())).isInstanceOf(UsageException.class);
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
}
