package network.mycelium.containers.provider.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.SigningNode;
import network.mycelium.containers.provider.namespace.Quota;
import network.mycelium.containers.provider.namespace.Quota.Resource;
import network.mycelium.node.TestCommands;
import network.mycelium.node.TestCommands.Answer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The life of a tenant, judged by what may be deployed in it.
class NamespaceCommandsTest {
    private SigningNode node;
    private NamespaceStatus status;
    private TestCommands commands;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        node = new SigningNode(home);
        status = new NamespaceStatus(node.admission, node.tenants);
        commands = new TestCommands(new NamespaceCommands(node.admission, node.tenants, node.statements));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Answer namespace(String line) {
        return commands.run(("container namespace " + line).split(" ", -1));
    }

    private void set(String options) {
        assertThat(namespace(("set shop " + options).strip()).err()).isEmpty();
    }

    private Deployment deploy(String fields) {
        return node.deploy(node.wanted(fields));
    }

    @Test
    void omitted_options_keep_their_values_and_none_clears_one() {
        set("--memory 512 --cpus 1.5 --replicas 4 --volumes 2 --volume-size 64M --allow blog --egress default");
        set("--replicas none --egress none");

        assertThat(node.tenants.quota("shop"))
                .contains(new Quota(
                        Map.of(Resource.MEMORY, 512L << 20, Resource.CPUS, 1500L, Resource.VOLUMES, 2L << 30),
                        64L << 20,
                        List.of("blog")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set default                      | cannot be a tenant
            set 0                            | needs a letter
            set Shop                         | lowercase
            set shop --allow web.blog        | Invalid namespace
            set shop --egress 192.168.1.0/33 | 192.168.1.0/33
            set shop --egress example.com    | example.com
            set shop --volume-size 1M        | --volume-size
            remove shop                      | is not a tenant
            """)
    void invalid_input_signs_nothing(String line, String reason) {
        assertThat(namespace(line).err()).contains(reason);
        assertThat(node.namespaces).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "--memory 512, false",
        "--memory 511, true",
        "--replicas 2, false",
        "--replicas 1, true",
        "--cpus 8, true"
    })
    void a_quota_is_refused_if_it_would_stop_replicas(String option, boolean isRefused) {
        set("");
        deploy("'replicas': 2");

        assertThat(namespace("set shop " + option).err().contains("would stop replicas of web.shop"))
                .isEqualTo(isRefused);
        assertThat(node.tenants.quota("shop").orElseThrow().limits().isEmpty()).isEqualTo(isRefused);
    }

    @Test
    void a_namespace_whose_deployment_breaks_the_restrictions_does_not_become_a_tenant() {
        deploy("'volumes': [{'kind': 'host', 'source': '/srv', 'target': '/srv'}]");

        assertThat(namespace("set shop").err()).contains("web.shop", "host paths");
        assertThat(node.namespaces).isEmpty();
    }

    @Test
    void an_exceeded_quota_is_reported_and_can_be_raised_in_steps() {
        set("--replicas 1");
        node.sign(node.wanted("'replicas': 3"));
        assertThat(status.look().toString()).contains("permits 1 of 3");

        set("--replicas 2");
        assertThat(status.look().toString()).contains("permits 2 of 3");
        set("--replicas 3");
        assertThat(status.look().problems()).isEmpty();
    }

    @Test
    void a_node_without_the_quota_of_a_deployed_tenant_reports_it() {
        set("");
        deploy("");
        node.namespaces.clear();

        assertThat(status.look().toString()).contains("the tenant shop", "lacks its quota");
    }

    @Test
    void the_services_of_one_project_count_together_before_any_is_signed() {
        set("--memory 512");
        Deployment db = node.wanted("'name': 'db'").deployment();
        Deployment web = node.wanted("'replicas': 2").deployment();
        node.admission.check(web);

        assertThatThrownBy(() -> node.admission.check(web, List.of(db))).hasMessageContaining("permits 1 of 2");
    }

    @Test
    void removal_lifts_the_quota_and_the_restrictions() {
        set("--replicas 1");
        assertThat(deploy("").security().userNamespace()).isTrue();

        assertThat(namespace("remove shop").err()).isEmpty();

        Deployment other = deploy("'name': 'db', 'replicas': 2, 'class': 'critical-infrastructure'");
        assertThat(other.security().userNamespace()).isFalse();
        assertThat(status.look().problems()).isEmpty();
    }

    @Test
    void a_file_cannot_set_or_clear_the_mark_of_a_tenant() {
        assertThat(node.wanted("'x-tenant': 5").fields()).doesNotContainKey(Document.TENANT);
        set("");
        assertThat(node.wanted("'x-tenant': 0").fields())
                .containsEntry(
                        Document.TENANT, node.namespaces.get("shop").issued().toEpochMilli());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'name': 'db', 'dependsOn': {'web': 'started'}      | form a cycle
            'name': 'app', 'dependsOn': {'web': 'completed'}   | web.shop is not a job
            'name': 'app', 'job': {'schedule': '61 * * * *'}   | 61
            'security': {'userNamespace': false}               | requires a user namespace
            'namespace': 'blog', 'volumes': [{'source': 'd', 'target': '/d', 'shared': true, 'namespace': 'shop'}] | belongs to the tenant shop
            """)
    void a_deployment_is_checked_against_what_is_signed(String fields, String reason) {
        set("");
        deploy("'dependsOn': {'db': 'healthy'}");

        assertThatThrownBy(() -> deploy(fields)).hasMessageContaining(reason);
    }

    @Test
    void operators_who_approve_a_tenant_see_what_it_may_reach() {
        set("--allow blog --egress default,192.168.5.0/24");

        assertThat(status.describe(node.namespaces.get("shop")).orElseThrow())
                .contains("reachable from blog", "may reach default", "may reach 192.168.5.0/24");
    }
}
