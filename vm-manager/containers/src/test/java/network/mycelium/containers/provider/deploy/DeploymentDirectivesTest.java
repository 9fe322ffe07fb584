package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.component.Director.Running;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.identity.IdentityException;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;

/// What an operator deploys becomes a directive; what is deployed again keeps its place.
class DeploymentDirectivesTest {
    private final List<Directive> directives = new ArrayList<>();
    private String course = "";
    private List<String> near = List.of();
    private List<NodeReport> nodes = List.of();
    private final DeploymentDirectives directing = new DeploymentDirectives(
            ServiceAddresses.of("10.96.0.0/16"),
            (Director) Proxy.newProxyInstance(
                    Director.class.getClassLoader(),
                    new Class<?>[] {Director.class},
                    (self, method, given) -> switch (method.getName()) {
                        case "directives" -> directives;
                        case "course" -> course;
                        case "nodes" -> nodes;
                        default -> List.of();
                    }),
            deployment -> near);

    @Test
    void members_that_have_its_data_are_preferred_less_than_those_that_people_name() {
        near = List.of("oak");
        Map<String, Object> fields = Map.of(
                "name", "job", "image", "a", "placement", Map.of("prefer", List.of(Map.of("members", "zone=a"))));
        assertThat(directing.directive(directing.changed(fields, true)).prefer())
                .containsExactly(new Directive.Preference("zone=a", 50), new Directive.Preference("oak", 30));
    }

    private Document deploy(Map<String, Object> fields) {
        Document document = directing.changed(fields, false);
        Directive directive = directing.directive(document);
        directives.removeIf(each -> each.key().equals(directive.key()));
        directives.add(directive);
        return document;
    }

    @Test
    void a_service_keeps_its_address_whatever_changes() {
        Document first = deploy(Map.of("name", "web", "image", "a", "replicas", 3));
        Document next = deploy(Map.of("name", "web", "image", "b"));
        assertThat(next.deployment().address())
                .isNotEmpty()
                .isEqualTo(first.deployment().address());
        assertThat(next.deployment().replicas()).isEqualTo(3);
        assertThat(next.deployment().revision()).isEqualTo(first.deployment().revision() + 1);
        assertThat(deploy(Map.of("name", "other", "image", "a")).deployment().address())
                .isNotEqualTo(first.deployment().address());
    }

    @Test
    void a_deployment_is_told_from_one_that_had_its_name_before() {
        Deployment first = deploy(Map.of("name", "web", "image", "a")).deployment();
        assertThat(deploy(Map.of("name", "web", "replicas", 2)).deployment().uid())
                .isNotEmpty()
                .isEqualTo(first.uid());
        directives.clear();
        Deployment next = deploy(Map.of("name", "web", "image", "a")).deployment();
        assertThat(next.uid()).isNotEqualTo(first.uid());
        assertThat(next.container()).as("its containers are new ones").isNotEqualTo(first.container());
    }

    @Test
    void containers_change_in_waves_and_only_if_they_must() {
        deploy(Map.of("name", "web", "image", "a", "resources", Map.of("memoryMiB", 64, "processors", 1)));
        assertThat(directives.getFirst().rollout()).isEmpty();
        Document scaled = deploy(Map.of("name", "web", "replicas", 5));
        assertThat(directives.getFirst().rollout()).isEmpty();
        assertThat(scaled.deployment().revision()).isEqualTo(1);
        Document grown = deploy(Map.of("name", "web", "resources", Map.of("memoryMiB", 128)));
        assertThat(grown.deployment().resources().processors()).isEqualTo(1);
        assertThat(directives.getFirst().rollout())
                .hasValueSatisfying(rollout -> assertThat(rollout.before()).containsValue(scaled.text()));
    }

    @Test
    void nothing_is_scaled_while_its_containers_change() {
        deploy(Map.of("name", "web", "image", "a"));
        deploy(Map.of("name", "web", "image", "b"));
        course = "waits for oak";
        assertThatThrownBy(() -> directing.scaled("web", 5L))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("waits for oak")
                .hasMessageContaining("cancel it with `network rollback containers/web`");
        course = "";
        Directive scaled = directing.scaled("web", 5L);
        assertThat(scaled.count()).isEqualTo(5);
        assertThat(DeploymentDirectives.document(scaled).deployment().image()).isEqualTo("b");
        assertThat(scaled.rollout()).isEmpty();
    }

    @Test
    void after_a_change_that_failed_what_ran_before_it_goes_on() {
        Document first = deploy(Map.of("name", "web", "image", "a"));
        deploy(Map.of("name", "web", "image", "b"));
        course = "oak went back";
        nodes = List.of(new NodeReport(
                "A",
                "oak",
                true,
                Optional.empty(),
                Set.of(),
                Map.of(),
                List.of(new Running(
                        "containers/web",
                        Long.toString(directives.getFirst().sequence()),
                        "HALTED",
                        "no such program")),
                0));
        Document scaled = DeploymentDirectives.document(directing.scaled("web", 2L));
        assertThat(scaled.deployment().image()).isEqualTo("a");
        assertThat(scaled.deployment().container()).isEqualTo(first.deployment().container());
        assertThat(directing
                        .changed(Map.of("name", "web", "image", "c"), false)
                        .deployment()
                        .revision())
                .as("a number that nobody had")
                .isEqualTo(3);
    }

    @Test
    void what_runs_once_asks_for_a_fence() {
        deploy(Map.of("name", "db", "image", "a", "singleton", true, "class", "critical-infrastructure"));
        assertThat(directives.getFirst().once()).isEqualTo(Once.FENCED);
        assertThat(directives.getFirst().priority()).isEqualTo(1000);
        assertThat(directives.getFirst().needs().memoryMiB()).isPositive();
    }

    @Test
    void a_machine_with_a_copy_has_two_places_and_takes_its_fence_itself() {
        deploy(Map.of("name", "shop", "image", "a", "machine", Map.of("ramBackup", true)));
        assertThat(directives.getFirst().once()).isEqualTo(Once.NO);
        assertThat(directives.getFirst().count()).isEqualTo(2);
        assertThat(directing.scaled("shop", 0L).count()).isZero();
    }

    /// The old one would wait for the new one to serve, and that one for the old one's volume.
    @Test
    void what_writes_to_a_volume_of_the_network_ends_on_one_node_before_it_begins_on_another() {
        Map<String, Object> volume = Map.of("kind", "network", "source", "data", "target", "/data");
        deploy(Map.of("name", "db", "image", "a", "volumes", List.of(volume)));
        assertThat(directives.getFirst().once()).isEqualTo(Once.FENCED);
    }

    @Test
    void what_is_not_deployed_is_named_with_what_is() {
        assertThatThrownBy(() -> directing.named("web")).hasMessageContaining("Nothing is deployed yet");
        deploy(Map.of("name", "db", "image", "a"));
        assertThatThrownBy(() -> directing.named("web")).hasMessageContaining("there are: db");
    }

    /// Both read what is deployed; the second one signs first.
    @Test
    void scaling_beside_an_update_undoes_neither() throws Exception {
        deploy(Map.of("name", "web", "image", "a"));
        Director director = Fakes.of(
                Director.class, Map.of("directives", given -> List.copyOf(directives), "replace", this::replace));
        List<Integer> numbers = new ArrayList<>();
        director.change(
                "containers/web",
                now -> {
                    Directive scaled = directing.scaled("web", 5L);
                    if (numbers.isEmpty()) {
                        deploy(Map.of("name", "web", "image", "b"));
                    }
                    numbers.add(scaled.count());
                    return scaled;
                },
                false);
        assertThat(numbers).hasSize(2);
        Deployment last = DeploymentDirectives.document(directives.getFirst()).deployment();
        assertThat(last.image()).isEqualTo("b");
        assertThat(last.replicas()).isEqualTo(5);
    }

    /// As a director does, by which directive it is that holds.
    private Object replace(List<Object> given) throws RefusedException {
        if (!Optional.of(directives.getFirst()).equals(given.get(0))) {
            throw new RefusedException("changed", new IdentityException(IdentityException.Kind.CHANGED, "changed"));
        }
        directives.set(0, (Directive) given.get(1));
        return given.get(1);
    }
}
