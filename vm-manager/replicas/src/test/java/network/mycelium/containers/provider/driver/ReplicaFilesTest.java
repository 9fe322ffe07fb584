package network.mycelium.containers.provider.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.file.Path;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.network.bridge.Attachment;
import org.junit.jupiter.api.Test;

class ReplicaFilesTest {
    @Test
    void hosts_has_both_loopbacks_the_extra_hosts_and_the_replica() {
        var document = Document.parse("""
                {"name": "web", "image": "a", "hostname": "www.example.org",
                 "extraHosts": {"db": "10.0.0.5", "node": "host-gateway"}}""");
        var place = new Attachment(
                "web",
                Path.of("/x"),
                InetAddress.ofLiteral("10.97.0.2"),
                InetAddress.ofLiteral("10.96.0.17"),
                InetAddress.ofLiteral("10.97.0.1"),
                () -> {});
        assertThat(ReplicaFiles.hosts(document.deployment(), 1, place)).isEqualTo("""
                127.0.0.1 localhost
                ::1 localhost ip6-localhost ip6-loopback
                10.0.0.5 db
                10.97.0.1 node
                10.96.0.17 www.example.org www
                """);
    }

    @Test
    void the_search_domains_of_the_host_follow_those_of_the_network_as_far_as_they_fit() {
        String own = "nameserver 10.97.0.1\nsearch svc.local\n";
        assertThat(ReplicaFiles.withSearchDomains(own, "domain old\nsearch corp.example . svc.local lab # x\n"))
                .isEqualTo("nameserver 10.97.0.1\nsearch svc.local corp.example lab\n");
        assertThat(ReplicaFiles.withSearchDomains(own, "\nsearch " + "a".repeat(250)))
                .isEqualTo(own);
    }
}
