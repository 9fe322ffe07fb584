package network.mycelium.containers.provider.directory;

import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.directory.compat.PackedReplica;
import org.junit.jupiter.api.Test;

class AnnouncedReplicaTest {
    /// Other nodes learn of a replica that is not ready only in the packed form.
    @Test
    void a_replica_with_another_name_than_its_deployment_can_be_packed() {
        Deployment deployment = Document.parse("""
                {"name": "etcd-e1156", "image": "etcd", "stateful": true, "setup": {"replicaName": "etcd"}}""").deployment();

        assertThat(deployment.replicaName(2)).isEqualTo("etcd-1");
        assertThat(PackedReplica.of(AnnouncedReplica.service(deployment, 2))).isPresent();
    }
}
