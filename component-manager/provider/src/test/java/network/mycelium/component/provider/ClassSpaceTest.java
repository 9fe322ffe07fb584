package network.mycelium.component.provider;

import static network.mycelium.component.provider.Bundles.consumer;
import static network.mycelium.component.provider.Bundles.library;
import static network.mycelium.component.provider.Bundles.provider;
import static network.mycelium.component.provider.Bundles.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import network.mycelium.component.Change.Kind;
import network.mycelium.component.Plan;
import network.mycelium.component.provider.state.NodeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Updates and rollbacks of apis and libraries. [RunningNode] checks plan, journal and wiring after each change.
class ClassSpaceTest {
    @TempDir
    Path temp;

    private RunningNode node;

    @BeforeEach
    void start() throws Exception {
        node = new RunningNode(temp);
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
    }

    private void loadProviderAndConsumer() throws Exception {
        node.publish(
                        library("api", "1.0.0"),
                        provider("p", "1.0.0", "api", "[1.0,1.1)"),
                        consumer("c", "1.0.0", "api", "[1.0,2)"),
                        TestBundle.component("other", "1.0.0"))
                .load("p", "c", "other");
    }

    private void loadTwoUsers() throws Exception {
        node.publish(library("lib", "1.0.0"), user("a", "1.0.0", "lib", "[1,2)"), user("b", "1.0.0", "lib", "[1,2)"))
                .load("a", "b")
                .publish(library("lib", "1.1.0"));
    }

    @Test
    void an_extended_api_rewires_its_consumer_and_a_rollback_wires_it_back() throws Exception {
        loadProviderAndConsumer();
        var before = node.wiring();
        node.publish(library("api", "1.1.0"), provider("p", "1.1.0", "api", "[1.1,1.2)"));
        Plan plan = node.change(Kind.UPDATE, "p");
        assertThat(plan.restart()).containsExactly("c 1.0.0");
        assertThat(plan.stop()).containsExactly("p 1.0.0", "api 1.0.0");
        assertThat(node.call("c 1.0.0", "api")).containsExactly("p 1.1.0");
        node.restart();
        assertThat(node.change(Kind.ROLLBACK, "p").restart()).containsExactly("c 1.0.0");
        assertThat(node.wiring()).isEqualTo(before);
        node.restart();
        assertThat(node.call("c 1.0.0", "api")).containsExactly("p 1.0.0");
    }

    @Test
    void an_api_that_changed_under_the_same_package_version_comes_with_its_provider() throws Exception {
        loadProviderAndConsumer();
        node.publish(library("api", "1.0.0.later", "1.0"), provider("p", "1.0.0.later", "api", "[1.0,1.1)"));
        assertThat(node.change(Kind.UPDATE, "p").restart()).containsExactly("c 1.0.0");
        assertThat(node.source("p 1.0.0.later", "api")).isEqualTo("api 1.0.0.later");
        assertThat(node.call("c 1.0.0", "api")).containsExactly("p 1.0.0.later");
    }

    @Test
    void a_provider_with_the_same_api_restarts_no_consumer() throws Exception {
        loadProviderAndConsumer();
        node.publish(provider("p", "1.0.1", "api", "[1.0,1.1)"));
        assertThat(node.change(Kind.UPDATE, "p").restart()).isEmpty();
        assertThat(node.call("c 1.0.0", "api")).containsExactly("p 1.0.1");
    }

    @Test
    void consumers_join_the_class_space_of_the_provider_that_runs() throws Exception {
        loadProviderAndConsumer();
        node.publish(
                library("api", "1.1.0"),
                provider("p", "1.1.0", "api", "[1.1,1.2)"),
                consumer("c", "1.1.0", "api", "[1.0,2)"),
                user("undeclared", "1.0.0", "api", "[1.0,2)"));
        assertThat(node.change(Kind.UPDATE, "c").install()).containsExactly("c 1.1.0");
        node.load("undeclared");
        assertThat(node.call("undeclared 1.0.0", "api")).containsExactly("p 1.0.0");
        node.change(Kind.UPDATE, "p");
        assertThat(node.call("undeclared 1.0.0", "api")).containsExactly("p 1.1.0");
    }

    @Test
    void a_consumer_that_cannot_take_the_new_api_keeps_the_old_provider() throws Exception {
        loadProviderAndConsumer();
        node.publish(library("api", "2.0.0"), provider("p", "2.0.0", "api", "[2.0,2.1)"));
        Plan plan = node.change(Kind.UPDATE, "p");
        assertThat(plan.restart()).isEmpty();
        assertThat(plan.warnings()).contains("p 1.0.0 is still used by c@1.0.0, which cannot move to 2.0.0");
        assertThat(node.call("c 1.0.0", "api")).containsExactly("p 1.0.0");
        node.publish(consumer("c", "2.0.0", "api", "[2.0,3)"));
        assertThat(node.change(Kind.UPDATE, "c").stop()).containsExactly("c 1.0.0", "p 1.0.0", "api 1.0.0");
    }

    @Test
    void a_version_that_does_not_start_disturbs_no_consumer() throws Exception {
        loadProviderAndConsumer();
        node.publish(
                library("api", "1.1.0"),
                provider("p", "1.1.0", "api", "[1.1,1.2)").header("Test-Refuses", "api.Type"));
        assertThatThrownBy(() -> node.change(Kind.UPDATE, "p")).hasMessageContaining("p 1.1.0 did not start");
        assertThat(node.stopped()).isSubsetOf("api 1.1.0", "p 1.1.0");
    }

    @Test
    void a_dependent_that_fails_with_its_new_wiring_undoes_the_update() throws Exception {
        node.publish(
                        library("lib", "1.0.0"),
                        user("a", "1.0.0", "lib", "[1,2)")
                                .header("Test-Refuses", "lib.Bug")
                                .activator(ServiceActivator.class))
                .load("a")
                .publish(library("lib", "1.1.0").withInterface("lib.Bug"));
        assertThatThrownBy(() -> node.change(Kind.UPDATE, "lib"))
                .hasMessageContaining("a 1.0.0 did not start with its new wiring")
                .hasMessageContaining("found lib.Bug");
        assertThat(node.source("a 1.0.0", "lib")).isEqualTo("lib 1.0.0");
        node.restart();
    }

    @Test
    void a_newer_library_comes_along_and_its_other_users_are_named_and_not_restarted() throws Exception {
        loadTwoUsers();
        assertThat(node.change(Kind.UPDATE, "a").warnings())
                .containsExactly("a uses lib 1.0.0, and 1.1.0 is offered; `component update lib` moves its users");
        node.publish(user("a", "1.0.1", "lib", "[1,2)"));
        Plan plan = node.change(Kind.UPDATE, "a");
        assertThat(plan.install()).containsExactly("lib 1.1.0", "a 1.0.1");
        assertThat(plan.restart()).isEmpty();
        assertThat(plan.warnings()).singleElement().asString().startsWith("lib 1.0.0 is still used by b@1.0.0");
        node.restart();
        assertThat(node.source("b 1.0.0", "lib")).isEqualTo("lib 1.0.0");
        assertThat(node.change(Kind.UPDATE, "lib").restart()).containsExactly("b 1.0.0");
        assertThat(node.bench.active()).containsExactly("a 1.0.1", "b 1.0.0", "lib 1.1.0");
    }

    @Test
    void one_update_moves_all_users_of_a_library_that_accept_it() throws Exception {
        node.publish(library("lib", "1.0.0"), user("narrow", "1.0.0", "lib", "[1.0,1.1)"))
                .load("narrow");
        loadTwoUsers();
        node.publish(library("lib", "2.0.0"));
        var before = node.wiring();
        Plan plan = node.change(Kind.UPDATE, "lib");
        assertThat(plan.restart()).containsExactly("a 1.0.0", "b 1.0.0");
        assertThat(plan.warnings())
                .containsExactly("lib 1.0.0 is still used by narrow@1.0.0, which cannot move to 1.1.0");
        assertThat(node.change(Kind.UPDATE, "lib").changesNoBundle()).isTrue();
        node.change(Kind.ROLLBACK, "lib");
        assertThat(node.wiring()).isEqualTo(before);
    }

    @Test
    void a_library_that_is_loaded_as_a_component_takes_its_users_along() throws Exception {
        loadTwoUsers();
        node.load("lib@1.0.0");
        assertThat(node.change(Kind.UPDATE, "lib").restart()).containsExactly("a 1.0.0", "b 1.0.0");
        assertThat(node.bench.active()).containsExactly("a 1.0.0", "b 1.0.0", "lib 1.1.0");
    }

    @Test
    void a_shared_bundle_is_rewired_only_where_a_uses_constraint_demands_it() throws Exception {
        node.publish(
                        library("lang", "1.0.0"),
                        library("text", "1.0.0", "1.0;uses:=lang").add("Import-Package", "lang"),
                        user("a", "1.0.0", "lang", "[1,2)").add("Import-Package", "text"),
                        user("b", "1.0.0", "text", "[1,2)"))
                .load("a", "b");
        node.publish(
                library("lang", "1.1.0"), user("a", "1.0.1", "lang", "[1,2)").add("Import-Package", "text"));
        assertThat(node.change(Kind.UPDATE, "a").restart()).isEmpty();
        var before = node.wiring();
        node.publish(user("a", "1.1.0", "lang", "[1.1,2)").add("Import-Package", "text"));
        assertThat(node.change(Kind.UPDATE, "a").restart()).containsExactly("text 1.0.0", "b 1.0.0");
        node.change(Kind.ROLLBACK, "a");
        assertThat(node.wiring()).isEqualTo(before);
    }

    @Test
    void a_rollback_needs_no_index() throws Exception {
        node.publish(library("lib", "1.0.0"), user("a", "1.0.0", "lib", "[1,2)"))
                .load("a");
        node.publish(library("lib", "1.1.0"), user("a", "1.1.0", "lib", "[1.1,2)"));
        node.change(Kind.UPDATE, "a");
        node.bench.index.remove(node.bench.index.sources().getFirst().location());
        node.change(Kind.ROLLBACK, "a");
        assertThat(node.bench.active()).containsExactly("a 1.0.0", "lib 1.0.0");
    }

    /// A network rolls back in this way.
    @Test
    void an_update_to_the_earlier_version_restores_the_earlier_libraries() throws Exception {
        node.publish(library("lib", "1.0.0"), user("a", "1.0.0", "lib", "[1,2)"))
                .load("a");
        node.publish(library("lib", "1.1.0"), user("a", "1.1.0", "lib", "[1.1,2)"));
        node.change(Kind.UPDATE, "a@1.1.0");
        node.change(Kind.UPDATE, "a@1.0.0");
        assertThat(node.bench.active()).containsExactly("a 1.0.0", "lib 1.0.0");
    }

    @Test
    void a_rollback_takes_a_consumer_along_that_came_after_the_update() throws Exception {
        loadProviderAndConsumer();
        node.publish(
                library("api", "1.1.0"),
                provider("p", "1.1.0", "api", "[1.1,1.2)"),
                consumer("late", "1.0.0", "api", "[1.0,2)"));
        node.change(Kind.UPDATE, "p");
        node.load("late");
        assertThat(node.change(Kind.ROLLBACK, "p").restart()).containsExactly("c 1.0.0", "late 1.0.0");
        assertThat(node.call("late 1.0.0", "api")).containsExactly("p 1.0.0");
    }

    @Test
    void a_set_without_links_is_restored_and_rolled_back_to_its_earlier_bundles() throws Exception {
        node.publish(library("lib", "1.0.0"), user("a", "1.0.0", "lib", "[1,2)"))
                .load("a");
        node.publish(library("lib", "1.1.0"), user("a", "1.1.0", "lib", "[1.1,2)"));
        node.change(Kind.UPDATE, "a");
        NodeSet set = node.bench.changes.set();
        node.bench.journal.append(new NodeSet(set.generation(), set.components(), set.bundles(), Map.of()));
        node.restart();
        node.change(Kind.ROLLBACK, "a");
        assertThat(node.bench.active()).containsExactly("a 1.0.0", "lib 1.0.0");
    }
}
