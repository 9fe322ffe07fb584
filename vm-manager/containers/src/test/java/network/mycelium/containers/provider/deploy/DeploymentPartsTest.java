package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.DesiredKind.Change;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;

/// A file says of deployments what `container deploy --file` takes, and changes what is different.
class DeploymentPartsTest {
    private static final String DIGEST = "@sha256:" + "1".repeat(64);

    private final List<Directive> directives = new ArrayList<>();
    private final Director director = Fakes.of(
            Director.class,
            Map.of(
                    "directives",
                    given -> List.copyOf(directives),
                    "nodes",
                    given -> List.of(),
                    "replace",
                    this::replace,
                    "withdraw",
                    Fakes.doing(given -> directives.remove(given.getFirst()))));
    private final DeploymentParts parts = new DeploymentParts(
            new MachineChanges(
                    director,
                    new DeploymentDirectives(ServiceAddresses.of("10.96.0.0/16"), director),
                    Fakes.of(
                            InstanceStates.class, Map.of("copies", given -> List.of(), "bindings", given -> List.of())),
                    new Sealed()),
            DeploymentPartsTest::pinned);

    /// What the image says: its digest, and a port.
    private static Document pinned(Document document, DeploymentDirectives directing) {
        String image = document.deployment().image();
        return image.contains("@")
                ? document
                : document.with("image", image + DIGEST).with("ports", List.of(80));
    }

    private Object replace(List<Object> given) {
        Directive next = (Directive) given.get(1);
        directives.removeIf(one -> one.key().equals(next.key()));
        directives.add(next);
        return next;
    }

    private Deployment deployed() {
        return DeploymentDirectives.document(directives.getFirst()).deployment();
    }

    @Test
    void the_same_user_data_changes_nothing_though_it_is_sealed() throws Exception {
        Map<String, Object> fields = Map.of("image", "debian", "machine", Map.of("userData", "password: tulip"));
        parts.change("web", fields).deed().run(false);
        assertThat(directives.getFirst().settings().toString()).doesNotContain("tulip");

        for (Map<String, Object> file : List.of(fields, parts.present().get("web"))) {
            Change again = parts.change("web", file);
            assertThat(again.after()).isEqualTo(again.before());
        }
    }

    @Test
    void the_same_file_changes_nothing_though_the_network_chose_address_digest_and_ports() throws Exception {
        Map<String, Object> fields = Map.of("image", "nginx", "replicas", 2L);
        Change first = parts.change("web", fields);
        assertThat(first.before()).isEmpty();
        assertThat(directives).as("nothing is done before it is asked for").isEmpty();
        first.deed().run(false);
        assertThat(deployed().image()).isEqualTo("nginx" + DIGEST);

        Change again = parts.change("web", fields);
        assertThat(again.after()).isEqualTo(again.before());
        assertThat(parts.present())
                .isEqualTo(Map.of("web", Map.of("image", "nginx" + DIGEST, "replicas", 2L, "ports", List.of(80L))));
        Change exported = parts.change("web", parts.present().get("web"));
        assertThat(exported.after()).isEqualTo(exported.before());

        Change changed = parts.change("web", Map.of("image", "nginx:2", "replicas", 2L));
        assertThat(changed.after()).isNotEqualTo(changed.before());
        changed.deed().run(false);
        assertThat(deployed().image()).isEqualTo("nginx:2" + DIGEST);
        assertThat(deployed().revision()).isEqualTo(2);
    }

    @Test
    void what_makes_no_sense_is_told_by_its_field() {
        assertThatThrownBy(() -> parts.change("web", Map.of("image", "nginx", "replicsa", 2L)))
                .hasMessage("replicsa: a deployment has no such field (replicas is known)");
        assertThatThrownBy(() -> parts.change("web", Map.of("image", "nginx", "ports", List.of(0L))))
                .hasMessageStartingWith("ports[0]");
        assertThatThrownBy(() -> parts.change("web", Map.of("image", "nginx", "name", "shop")))
                .hasMessage("name: leave this out; the deployment is called web, and the network chooses the rest");
        assertThatThrownBy(() -> parts.change("web", Map.of("replicas", 2L))).hasMessageStartingWith("image: ");
    }

    @Test
    void one_that_goes_is_taken_back() throws Exception {
        parts.change("web.shops", Map.of("image", "nginx")).deed().run(false);
        assertThat(parts.key("web.shops")).isEqualTo("containers/web.shops");
        assertThat(deployed().namespace()).isEqualTo("shops");
        Change removal = parts.removal("web.shops");
        assertThat(removal.after()).isEqualTo(Optional.empty());
        removal.deed().run(false);
        assertThat(directives).isEmpty();
    }
}
