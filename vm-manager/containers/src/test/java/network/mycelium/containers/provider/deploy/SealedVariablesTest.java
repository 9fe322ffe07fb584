package network.mycelium.containers.provider.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.identity.SealedStatements.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.component.DesiredKind.Change;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.containers.core.Companion;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.identity.Statement;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Variables through `network apply` and `network export`, judged by what is signed and what a container gets.
class SealedVariablesTest {
    private final List<Directive> directives = new ArrayList<>();
    private final Sealed store = new Sealed();
    private boolean refuses;
    private final Director director = Fakes.of(
            Director.class,
            Map.of(
                    "directives", _ -> List.copyOf(directives),
                    "nodes", _ -> List.of(),
                    "replace", given -> replace((Directive) given.get(1)),
                    "withdraw", Fakes.doing(given -> directives.remove(given.getFirst()))));
    private final DeploymentDirectives directing =
            new DeploymentDirectives(ServiceAddresses.of("10.96.0.0/16"), director);
    private final DeploymentParts parts = new DeploymentParts(
            new MachineChanges(
                    director,
                    directing,
                    Fakes.of(InstanceStates.class, Map.of("copies", _ -> List.of(), "bindings", _ -> List.of())),
                    store),
            (document, _) -> document);

    private Directive replace(Directive next) {
        if (refuses) {
            throw new IllegalStateException("No node can run it.");
        }
        directives.removeIf(one -> one.key().equals(next.key()));
        directives.add(next);
        return next;
    }

    private static Map<String, Object> web(String fields) {
        return Document.fieldsOf(("{'image': 'nginx', " + fields + "}").replace('\'', '"'));
    }

    private void apply(Map<String, Object> fields) throws Exception {
        parts.change("web", fields).deed().run(false);
    }

    private Deployment deployed() {
        return DeploymentDirectives.document(directives.getFirst()).deployment();
    }

    private String readable() {
        return directives.toString();
    }

    private List<String> secrets() {
        return store.of(SECRET).stream().map(Statement::key).toList();
    }

    /// In the order of a node: the document's variables, and then each projection.
    private Map<String, Object> variablesOf(String container) throws Exception {
        Map<String, Object> variables = new HashMap<>(deployed().pod().companions().stream()
                .filter(each -> each.name().equals(container))
                .map(Companion::program)
                .findFirst()
                .orElse(deployed().program())
                .environment());
        for (var projection : deployed().setup().projections()) {
            if (projection.container().equals(container)) {
                variables.putAll(Document.fieldsOf(new String(store.read(SECRET, projection.secret()), UTF_8)));
            }
        }
        return variables;
    }

    @ParameterizedTest
    @CsvSource({"secrets, secret", "config, config"})
    void an_export_whose_generated_value_was_removed_is_refused(String field, String command) {
        assertThatThrownBy(() -> apply(web("'%s': [{'name': 'site.auto-0123abcd', 'file': '/a'}]".formatted(field))))
                .hasMessageContaining("`container %s set site.auto-0123abcd`", command);
        assertThat(directives).isEmpty();
    }

    @Test
    void every_container_gets_its_variables_and_members_read_only_the_public_ones() throws Exception {
        apply(web("""
                'environment': {'DSN': 'tulip', 'PORT': '80', 'EMPTY': '', 'SHOWN': 'daisy'}, 'publicVariables': ['SHOWN'],
                'initContainers': [{'name': 'init', 'image': 'a', 'environment': {'SALT': 'tulip $(A) é'}}],
                'sidecars': [{'name': 'side', 'image': 'a', 'environment': {'DSN': 'tulips'}},
                    {'name': 'bare', 'image': 'a'}]"""));

        assertThat(readable()).contains("daisy").doesNotContain("tulip", "DSN", "SALT");
        assertThat(variablesOf("")).isEqualTo(Map.of("DSN", "tulip", "PORT", "80", "EMPTY", "", "SHOWN", "daisy"));
        assertThat(variablesOf("init")).isEqualTo(Map.of("SALT", "tulip $(A) é"));
        assertThat(variablesOf("side")).isEqualTo(Map.of("DSN", "tulips"));
        assertThat(variablesOf("bare")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'environment': {'A': 'one', 'B': '2'}",
                "'environment': {}, 'setup': {}",
                "'environment': {'A': 'one'}, 'secrets': [{'name': 'a', 'variable': 'A'}]",
                "'environment': {'A': 'one'}, 'setup': {'projections': [{'secret': 'mine'}]}",
                "'environment': {'A': 'one'}, 'setup': {'expandVariables': true}",
                "'sidecars': [{'name': 'side', 'image': 'a', 'environment': {'A': 'one'}}]"
            })
    void the_same_file_and_the_export_change_nothing(String fields) throws Exception {
        apply(web(fields));
        Deployment first = deployed();

        for (Map<String, Object> file :
                List.of(web(fields), parts.presentFor(Access.STANDARD).get("web"))) {
            Change again = parts.change("web", file);
            assertThat(again.after()).isEqualTo(again.before());
            again.deed().run(false);
            assertThat(deployed()).isEqualTo(first);
        }
    }

    @Test
    void an_export_has_the_variables_and_restores_a_removed_deployment() throws Exception {
        Map<String, Object> file = web("'environment': {'LEVEL': 'debug'}");
        apply(file);
        Map<String, Object> export = parts.presentFor(Access.STANDARD).get("web");
        assertThat(export).isEqualTo(file);

        parts.removal("web").deed().run(false);
        assertThat(secrets()).isEmpty();
        apply(export);

        assertThat(variablesOf("")).isEqualTo(Map.of("LEVEL", "debug"));
    }

    @Test
    void a_changed_variable_is_a_new_revision_and_only_a_rollback_keeps_an_old_secret() throws Exception {
        for (String level : List.of("debug", "info", "warn")) {
            apply(web("'environment': {'LEVEL': '%s'}".formatted(level)));
        }

        assertThat(variablesOf("")).isEqualTo(Map.of("LEVEL", "warn"));
        assertThat(deployed().revision()).isEqualTo(3);
        assertThat(secrets()).hasSize(2).containsAll(SealedVariables.usedBy(directives.getFirst()));
    }

    @Test
    void a_variable_outranks_the_generated_secret_of_a_document_that_was_copied_as_signed() throws Exception {
        apply(web("'environment': {'LEVEL': 'debug', 'KEPT': 'yes'}"));
        String copied = "'environment': {'LEVEL': 'warn'}, 'setup': {'projections': [{'secret': '%s'}]}"
                .formatted(secrets().getFirst());

        apply(web(copied));
        assertThat(variablesOf("")).isEqualTo(Map.of("LEVEL", "warn", "KEPT", "yes"));

        parts.removal("web").deed().run(false);
        assertThatThrownBy(() -> apply(web(copied))).hasMessageContaining("variables of web cannot be read");
    }

    @Test
    void the_authors_secrets_and_projections_still_outrank_variables() throws Exception {
        store.publish(SECRET, "mine", "{\"B\": \"projected\"}".getBytes(UTF_8), null);

        apply(web("""
                'environment': {'A': 'tulip', 'B': 'tulip'}, 'secrets': [{'name': 'a', 'variable': 'A'}],
                'setup': {'projections': [{'secret': 'mine'}]}"""));

        assertThat(variablesOf("")).isEqualTo(Map.of("B", "projected"));
        assertThat(readable()).doesNotContain("tulip");
    }

    @Test
    void a_file_replaces_variables_whose_secret_is_lost() throws Exception {
        apply(web("'environment': {'A': 'one'}"));
        store.withdraw(SECRET, secrets().getFirst());

        Change repair = parts.change("web", web("'environment': {'A': 'one'}"));
        assertThat(repair.after()).isNotEqualTo(repair.before());
        repair.deed().run(false);

        assertThat(variablesOf("")).isEqualTo(Map.of("A", "one"));
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTRICTED", "READ_ONLY", "LIMITED"})
    void an_export_for_a_caller_who_may_not_read_secrets_has_no_variables(Access caller) throws Exception {
        apply(web("'environment': {'A': 'tulip'}"));

        assertThat(parts.presentFor(caller).toString()).contains("nginx").doesNotContain("tulip");
    }

    @Test
    void a_file_that_names_a_removed_password_is_refused_unless_forced() throws Exception {
        Map<String, Object> file = web("'secrets': [{'name': 'default.web.PW.auto-0123abcd', 'variable': 'PW'}]");

        assertThatThrownBy(() -> apply(file)).hasMessageContaining("container secret set default.web.PW.auto-0123abcd");
        parts.change("web", file).deed().run(true);

        assertThat(directives).hasSize(1);
    }

    @Test
    void a_rollback_restores_the_variables_and_keeps_replicas_and_placement() throws Exception {
        apply(web("'environment': {'A': 'one'}, 'replicas': 3"));
        apply(web("'environment': {'A': 'two'}, 'replicas': 2, 'placement': {'labels': {'site': 'b'}}"));

        Directive updated = directives.getFirst();
        Directive restored = replace(updated.rollout().orElseThrow().undo(updated));

        assertThat(variablesOf("")).isEqualTo(Map.of("A", "one"));
        assertThat(deployed().replicas()).isEqualTo(restored.count());
        assertThat(deployed().placement().labels())
                .isEqualTo(restored.selector().labels());
    }

    @Test
    void a_refused_change_leaves_no_secret() throws Exception {
        apply(web("'environment': {'A': 'one'}"));
        List<String> before = secrets();
        refuses = true;

        assertThatThrownBy(() -> apply(web("'environment': {'A': 'two'}"))).hasMessage("No node can run it.");

        assertThat(secrets()).isEqualTo(before);
    }

    @Test
    void variables_of_an_earlier_release_are_sealed_only_when_its_containers_change() throws Exception {
        replace(directing.directive(directing.changed(web("'name': 'web', 'environment': {'A': 'tulip'}"), true)));

        apply(web("'environment': {'A': 'tulip'}, 'replicas': 2"));
        assertThat(deployed().revision()).isEqualTo(1);
        assertThat(secrets()).isEmpty();

        apply(web("'environment': {'A': 'tulip'}, 'user': 'www'"));
        assertThat(directives.getFirst().settings().toString()).doesNotContain("tulip");
        assertThat(variablesOf("")).isEqualTo(Map.of("A", "tulip"));
    }
}
