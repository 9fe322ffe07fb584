package network.mycelium.libp2p.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.node.Fakes;
import network.mycelium.node.health.HealthCheck.Finding;
import network.mycelium.node.health.HealthCheck.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenCheckTest {
    @TempDir
    Path home;

    private static void well(Finding finding) {
        assertThat(finding.problems()).isEmpty();
    }

    private static Problem one(Finding finding) {
        assertThat(finding.problems()).hasSize(1);
        return finding.problems().getFirst();
    }

    private static Host host(String... addresses) {
        return Fakes.of(
                Host.class,
                Map.of(
                        "addresses",
                        a -> List.of(addresses).stream().map(Multiaddr::parse).toList()));
    }

    private Finding listening(Host host, String... wanted) throws Exception {
        var check = new ListenCheck(home, List.of(wanted));
        check.host = host;
        return check.look();
    }

    @Test
    void nothing_listened_on_is_a_problem() throws Exception {
        well(listening(host("/ip4/127.0.0.1/tcp/4001")));
        Problem nothing = one(listening(host()));
        assertThat(nothing.problem()).contains("listens on no address");
        assertThat(nothing.remedy()).contains("node config network.mycelium.libp2p listen=");
    }

    @Test
    void an_address_that_is_none_or_is_not_bound_is_a_problem() throws Exception {
        Host host = host("/ip4/127.0.0.1/tcp/4001");
        well(listening(host, "/ip4/127.0.0.1/tcp/4001", "/ip4/0.0.0.0/tcp/0"));
        assertThat(one(listening(host, "nonsense", "/ip4/127.0.0.1/tcp/4001")).problem())
                .contains("nonsense is invalid");
        assertThat(one(listening(host, "/ip4/127.0.0.1/tcp/400")).problem())
                .isEqualTo("the node does not listen on /ip4/127.0.0.1/tcp/400");
    }

    @Test
    void a_key_that_cannot_be_read_is_told_with_the_last_reason_of_the_log() throws Exception {
        assertThat(one(listening(null)).problem()).contains("still starting");
        Files.createDirectories(home.resolve("log"));
        Files.writeString(home.resolve("log/node.0.log"), """
                t SEVERE network.mycelium.libp2p.provider.Libp2pNode: this node is not on the network: old
                t SEVERE network.mycelium.libp2p.provider.Libp2pNode [main]: this node is not on the network: state/node.key is damaged
                t INFO network.mycelium.Other: failed: this node is not on the network: told by a command
                """);
        Problem problem = one(listening(null));
        assertThat(problem.problem()).isEqualTo("this node is not on the network: state/node.key is damaged");
        assertThat(problem.remedy()).contains("restore the file", "node restart");
        Files.writeString(home.resolve("log/node.0.log"), """
                t SEVERE network.mycelium.libp2p.provider.Libp2pNode: this node is not on the network: node.key is locked
                """);
        assertThat(one(listening(null)).remedy()).doesNotContain("restore");
        Files.writeString(home.resolve("log/node.0.log"), """
                {"time":"t","level":"error","logger":"network.mycelium.libp2p.provider.Libp2pNode","component":"libp2p",\
                "thread":"main","message":"this node leaves the network, for the key is gone","exception":null}
                """);
        assertThat(one(listening(null)).problem()).endsWith("network: for the key is gone");
    }

    @Test
    void commands_that_need_the_network_are_refused_with_the_reason_until_it_is_there() throws Exception {
        var access = new NetworkAccess(home);
        assertThat(access.isNeededBy("p2p", "peers")).isTrue();
        assertThat(access.isNeededBy("network", "nosuch")).isTrue();
        assertThat(access.isNeededBy("component", "load")).isFalse();
        assertThat(access.isReady()).isFalse();
        assertThat(access.problem()).contains("still starting").doesNotContainIgnoringCase("restore");
        assertThat(access.isNeededBy("p2p", "peers")).isTrue();
        assertThat(access.isNeededBy("p2p", "nosuch"))
                .as("there is no such command")
                .isFalse();
        assertThat(access.isNeededBy("network", "direct"))
                .as("it comes with the network")
                .isTrue();
        access.complete = new NetworkAccess.Complete();
        assertThat(access.isReady()).isTrue();
    }
}
