package network.mycelium.containers.provider.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.identity.SealedStatements.CONFIG;
import static network.mycelium.identity.SealedStatements.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.ContainerSecrets.Kind;
import network.mycelium.containers.DeploymentChange;
import network.mycelium.containers.DeploymentRequest;
import network.mycelium.containers.Deployments;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Statement;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A stored value lives exactly as long as a deployment or its rollback requires it.
class InlineValuesTest {
    private final List<Directive> directives = new ArrayList<>();
    private final Sealed store = new Sealed();
    private final Director director =
            Fakes.of(Director.class, Map.of("directives", _ -> directives, "nodes", _ -> List.of()));
    private final Deployments deployments = Fakes.of(
            Deployments.class,
            Map.of(
                    "apply", given -> sign((DeploymentRequest) given.getFirst()),
                    "delete", given -> withdraw((String) given.getFirst())));

    private boolean refuses;
    private Optional<String> pending = Optional.empty();

    private DeploymentChange sign(DeploymentRequest request) {
        if (refuses) {
            throw new IllegalStateException("No node can run it.");
        }
        var directing = new DeploymentDirectives(ServiceAddresses.of("10.96.0.0/16"), director);
        Directive next = directing.directive(directing.changed(Document.fieldsOf(request.document()), true));
        if (withdraw(next.instance()).isEmpty()) {
            directives.add(next);
        }
        return Fakes.of(DeploymentChange.class, Map.of());
    }

    private Optional<String> withdraw(String instance) {
        directives.removeIf(each -> pending.isEmpty() && each.instance().equals(instance));
        return pending;
    }

    private InlineValues command() {
        return new InlineValues(store, director, deployments);
    }

    private static String password(InlineValues values, String content) {
        return values.name(Kind.SECRET, "default.password", content.getBytes(UTF_8));
    }

    private static void apply(InlineValues values, String service, String secret) throws Exception {
        values.apply(DeploymentRequest.of(
                "{\"name\": \"%s\", \"image\": \"a\", \"secrets\": [\"%s\"]}".formatted(service, secret)));
    }

    private String deploy(String service, String content) throws Exception {
        InlineValues values = command();
        String name = password(values, content);
        apply(values, service, name);
        return name;
    }

    private List<String> stored() throws IdentityException {
        List<String> contents = new ArrayList<>();
        for (Statement each : store.of(SECRET)) {
            contents.add(new String(store.read(SECRET, each.key()), UTF_8));
        }
        return contents;
    }

    @Test
    void a_value_is_stored_only_with_the_deployment_that_uses_it() throws Exception {
        InlineValues values = command();
        String used = password(values, "used");
        password(values, "of a later service");
        assertThat(stored()).isEmpty();

        apply(values, "web", used);

        assertThat(stored()).containsExactly("used");
    }

    @Test
    void the_same_value_again_restarts_nothing() throws Exception {
        assertThat(deploy("web", "one")).isEqualTo(deploy("web", "one"));

        assertThat(DeploymentDirectives.document(directives.getFirst())
                        .deployment()
                        .revision())
                .isEqualTo(1);
    }

    @Test
    void a_name_cannot_be_computed_from_a_guess_of_the_value() {
        assertThat(password(command(), "one")).isNotEqualTo(password(command(), "one"));
    }

    @Test
    void only_the_present_value_and_that_of_the_rollback_stay() throws Exception {
        for (String content : List.of("one", "two", "three")) {
            deploy("web", content);
        }

        assertThat(stored()).containsExactlyInAnyOrder("two", "three");
    }

    @Test
    void undeploy_removes_a_value_with_its_last_user() throws Exception {
        deploy("web", "shared");
        deploy("web", "own");
        deploy("db", "shared");

        command().delete("web");
        assertThat(stored()).containsExactly("shared");
        command().delete("db");
        assertThat(stored()).isEmpty();
    }

    @Test
    void a_value_that_moves_to_a_later_service_of_the_same_command_stays() throws Exception {
        deploy("web", "moved");
        deploy("web", "two");
        InlineValues values = command();
        String moved = password(values, "moved");

        apply(values, "web", password(values, "three"));
        apply(values, "db", moved);

        assertThat(stored()).contains("moved");
    }

    @Test
    void a_refused_update_leaves_the_values_as_they_were() throws Exception {
        deploy("web", "one");
        refuses = true;

        assertThatThrownBy(() -> deploy("web", "two")).hasMessage("No node can run it.");

        assertThat(stored()).containsExactly("one");
    }

    @Test
    void a_change_that_awaits_other_operators_takes_no_value_from_what_runs() throws Exception {
        deploy("web", "one");
        pending = Optional.of("Proposed");

        deploy("web", "two");
        assertThat(command().delete("web")).isEqualTo(pending);

        assertThat(stored()).containsExactlyInAnyOrder("one", "two");
    }

    @Test
    void undeploy_keeps_a_secret_that_an_operator_set() throws Exception {
        store.publish(SECRET, "db.auto-start", "mine".getBytes(UTF_8), null);
        apply(command(), "web", "db.auto-start");

        command().delete("web");

        assertThat(stored()).containsExactly("mine");
    }

    @Test
    void a_secret_does_not_stand_in_for_configuration_of_the_same_content() throws Exception {
        String secret = deploy("web", "one");
        InlineValues values = command();
        String config = values.name(Kind.CONFIG, "default.password", "one".getBytes(UTF_8));

        values.apply(
                DeploymentRequest.of("{\"name\": \"db\", \"image\": \"a\", \"config\": [\"%s\"]}".formatted(config)));

        assertThat(store.of(CONFIG)).map(Statement::key).containsExactly(config);
        assertThat(values.exists(Kind.CONFIG, secret)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop.web./etc/nginx/conf.d/my site.conf",
                "shop.größe-🍄",
                "shop.%s$1",
                "shop.a-service-with-a-long-name.AND_A_VARIABLE_WITH_A_LONGER_NAME_STILL"
            })
    void any_purpose_gives_a_name_in_its_namespace_that_undeploy_removes(String purpose) throws Exception {
        InlineValues values = command();
        String name = values.name(Kind.SECRET, purpose, new byte[] {0, -1});
        apply(values, "web", name);
        assertThat(name).startsWith("shop.");
        assertThat(store.read(SECRET, name)).containsExactly(0, -1);

        command().delete("web");

        assertThat(stored()).isEmpty();
    }
}
