package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateUnavailableException;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;

/// No deployment starts a second copy of a shared volume by itself.
class SharedVolumesTest {
    private static final String NAME = "shop.shared.volumes_files";

    private final Deployment web = user("web");
    private final List<Deployment> users = List.of(web, user("app"));

    private static Deployment user(String name) {
        return Document.parse("""
                {"name": "%s", "namespace": "shop", "image": "a",
                 "volumes": [{"source": "files", "target": "/files", "shared": true}]}""".formatted(name)).deployment();
    }

    /// @param owner of the data of both deployments
    /// @param holders nodes with a copy
    private static SharedVolumes onOak(String owner, String... holders) {
        var copy = new StateCopy("containers/gone", "volume", NAME, 1, 1, Instant.EPOCH, StateCopy.Use.PRIMARY);
        return new SharedVolumes(
                Fakes.of(
                        InstanceStates.class,
                        Map.of(
                                "bindings",
                                _ -> List.of(new StateBinding("key", 0, owner, List.of(), "", Start.NEW)),
                                "copies",
                                _ -> Stream.of(holders)
                                        .map(node -> new Located(node, node, false, copy, Role.CURRENT))
                                        .toList())),
                "oak");
    }

    @Test
    void it_has_one_name_for_all_deployments_of_its_namespace() {
        VolumeName name = VolumeName.parse(NAME).orElseThrow();

        assertThat(users).allMatch(user -> name.in(user).isPresent());
        assertThat(name.sharedIn()).contains("shop");
        assertThat(VolumeName.parse("web.shop_files").orElseThrow().in(web)).isEmpty();
    }

    @Test
    void a_deployment_waits_while_another_one_is_bound_to_another_node() {
        assertThatThrownBy(() -> onOak("elm").check(web, Start.NEW, users, List.of(NAME)))
                .isInstanceOf(StateUnavailableException.class)
                .hasMessageContaining("volume choose web.shop NODE");
    }

    @Test
    void only_an_operator_starts_it_empty_beside_a_copy_on_an_unreachable_node() {
        assertThatThrownBy(() -> onOak("oak", "elm").check(web, Start.NEW, users, List.of()))
                .hasMessageContaining(NAME + " is on elm");
        assertThatCode(() -> onOak("oak", "elm").check(web, Start.EMPTY, users, List.of()))
                .doesNotThrowAnyException();
        assertThatCode(() -> onOak("oak").check(web, Start.NEW, users, List.of()))
                .doesNotThrowAnyException();
    }
}
