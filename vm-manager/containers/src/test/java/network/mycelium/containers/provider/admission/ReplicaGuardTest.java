package network.mycelium.containers.provider.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.SigningNode;
import network.mycelium.containers.provider.directory.StableDirectory;
import network.mycelium.containers.provider.driver.StartGuard.Permit;
import network.mycelium.containers.provider.job.JobStore;
import network.mycelium.containers.provider.namespace.Quota;
import network.mycelium.containers.provider.namespace.Quota.Resource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a node starts of deployments that were signed without its check.
class ReplicaGuardTest {
    private SigningNode node;
    private ReplicaGuard guard;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        node = new SigningNode(home);
        guard = new ReplicaGuard(node.admission, node.tenants, new StableDirectory(), new JobStore(), node.statements);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Deployment sign(String fields) {
        return node.sign(node.wanted(fields));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            started   | 'name': 'other'                               | it is not deployed
            healthy   | 'name': 'db', 'namespace': 'default'          | it is not deployed
            healthy   | 'name': 'db', 'replicas': 0                   | it is scaled to 0
            completed | 'name': 'db'                                  | is not a job
            healthy   | 'name': 'db', 'job': {}                       | use the condition completed
            completed | 'name': 'db', 'job': {}                       | spores is not loaded
            started   | 'name': 'db', 'dependsOn': {'web': 'started'} | web.shop -> db.shop -> web.shop
            """)
    void a_replica_waits_for_its_dependency_and_says_why(String condition, String target, String reason) {
        sign(target);

        Permit permit = guard.permit(sign("'dependsOn': {'db': '%s'}".formatted(condition)));

        assertThat(permit.replicas()).isZero();
        assertThat(permit.reason()).contains("waits until db.shop is " + condition, reason);
    }

    @Test
    void the_replicas_that_were_signed_last_are_withheld() {
        node.publish("shop", new Quota(Map.of(Resource.REPLICAS, 3L), 1L << 30, List.of()).toBytes());
        Deployment first = sign("'name': 'a', 'replicas': 2");
        Deployment last = sign("'name': 'b', 'replicas': 2");

        assertThat(guard.permit(first)).isEqualTo(Permit.ALL);
        assertThat(guard.permit(last).replicas()).isEqualTo(1);
    }

    @Test
    void nothing_of_a_tenant_starts_before_its_quota_has_arrived() {
        node.publish("shop", Quota.UNLIMITED.toBytes());
        Deployment web = sign("");
        node.namespaces.clear();

        assertThat(guard.permit(web).replicas()).isZero();
    }

    @Test
    void a_revision_from_before_the_restrictions_does_not_start_in_a_tenant() {
        Deployment earlier = sign("'security': {'capabilities': ['CAP_NET_RAW']}");
        node.publish("shop", Quota.UNLIMITED.toBytes());
        Deployment present = sign("");

        assertThat(guard.permit(earlier).replicas()).isZero();
        assertThat(guard.permit(present)).isEqualTo(Permit.ALL);
    }

    @Test
    void a_foreign_mount_stops_starting_when_the_owner_becomes_a_tenant() {
        Deployment web = sign("'volumes': [{'source': 'd', 'target': '/d', 'shared': true, 'namespace': 'blog'}]");
        assertThat(guard.permit(web)).isEqualTo(Permit.ALL);

        node.publish("blog", Quota.UNLIMITED.toBytes());

        assertThat(guard.permit(web).replicas()).isZero();
    }
}
