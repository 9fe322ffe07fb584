package network.mycelium.containers.core.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import org.junit.jupiter.api.Test;

/// Replicas share a node only where they share no data by accident.
class ReplicationReaderTest {
    private static final String LOCAL = "'volumes': [{'source': 'data', 'target': '/data'}]";
    private static final String SHARED = "'volumes': [{'source': 'data', 'target': '/data', 'shared': true}]";
    private static final String HOST = "'volumes': [{'kind': 'host', 'source': '/srv', 'target': '/data'}]";

    private static Deployment read(String fields) {
        return Document.parse(("{'name': 'db', 'image': 'a', " + fields + "}").replace('\'', '"'))
                .deployment();
    }

    @Test
    void replicas_that_would_write_to_the_same_files_get_a_node_each() {
        assertThat(read("'replicas': 3").perNode()).isEqualTo(Integer.MAX_VALUE);
        assertThat(read("'placement': {'perNode': 2}").perNode()).isEqualTo(2);
        for (String one : List.of(LOCAL, HOST, "'imageVolumes': ['/data']", "'singleton': true", "'replicas': 'all'")) {
            assertThat(read(one).perNode()).as(one).isEqualTo(1);
        }
        assertThat(read(HOST + ", 'placement': {'perNode': 2}").perNode()).isEqualTo(2);
        assertThat(read(LOCAL + ", 'stateful': true").perNode()).isEqualTo(Integer.MAX_VALUE);
        assertThat(read(SHARED).perNode()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void a_stateful_replica_is_an_instance_that_is_pinned_or_fenced() {
        Deployment pinned = read(LOCAL + ", 'stateful': true, 'replicas': 3, 'ordinal': 2, 'namespace': 'shop'");

        assertThat(pinned.instance()).isEqualTo("db.shop.2");
        assertThat(pinned.key()).isEqualTo("db.shop");
        assertThat(pinned.replicaName(3)).isEqualTo("db-2");
        assertThat(pinned.singleton()).isFalse();
        assertThat(read("'stateful': true, 'replicas': 3").singleton()).isTrue();
    }

    @Test
    void contradictions_are_refused_with_their_field() {
        Map.of(
                        LOCAL + ", 'placement': {'perNode': 2}",
                        "placement.perNode",
                        "'replicas': 'all', 'placement': {'perNode': 2}",
                        "placement.perNode",
                        "'stateful': true, 'replicas': 'all'",
                        "replicas",
                        "'stateful': true, 'singleton': true",
                        "singleton",
                        "'stateful': true, 'update': {'strategy': 'blue-green'}",
                        "update.strategy",
                        SHARED + ", 'stateful': true",
                        "volumes",
                        SHARED + ", 'replicas': 2, 'imageVolumes': ['/other']",
                        "replicas",
                        "'volumes': [{'target': '/tmp', 'shared': true}]",
                        "volumes[0].shared",
                        "'ordinal': 1",
                        "ordinal")
                .forEach(
                        (fields, path) -> assertThatThrownBy(() -> read(fields)).hasMessageStartingWith(path));
    }
}
