package network.mycelium.libp2p.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory.Limits;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.SeparateHost;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeparateHostsTest {
    private static final List<Multiaddr> LOOPBACK = List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0"));
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final SeparateHosts factory = new SeparateHosts();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        factory.close();
    }

    @Test
    void a_host_keeps_its_key_and_its_port() throws Exception {
        Multiaddr before;
        try (SeparateHost first = factory.create(directory, Limits.DEFAULT)) {
            assertThat(first.host().addresses()).isEmpty();
            first.listenOn(LOOPBACK);
            before = first.host().addresses().getFirst().of(first.envelopes().self());
            assertThatThrownBy(() -> factory.create(directory, Limits.DEFAULT)).hasMessageContaining("is in use");
        }
        factory.create(directory, Limits.DEFAULT).listenOn(LOOPBACK);
        assertThat(factory.createTemporary(Limits.DEFAULT)
                        .host()
                        .connect(before)
                        .isOpen())
                .isTrue();
    }

    @Test
    void a_corrupt_key_is_reported_and_kept() throws Exception {
        Path key = Files.writeString(directory.resolve("host.key"), "not a key");
        assertThatThrownBy(() -> factory.create(directory, Limits.DEFAULT)).hasMessageContaining(key.toString());
        assertThat(key).hasContent("not a key");
    }

    @Test
    void hosts_share_no_handler() throws Exception {
        Host one = factory.createTemporary(Limits.DEFAULT).host();
        one.handle("/private/1", stream -> {});
        assertThat(factory.createTemporary(Limits.DEFAULT).host().protocols())
                .containsExactlyInAnyOrder("/ipfs/id/1.0.0", "/ipfs/id/push/1.0.0", "/ipfs/ping/1.0.0");
    }

    @Test
    void past_the_limit_a_stranger_is_refused_and_the_first_one_is_served() throws Exception {
        SeparateHost server = factory.createTemporary(new Limits(8, 8, 1, 64, 16, 1 << 20));
        server.listenOn(LOOPBACK);
        PeerId id = server.host().id();
        SeparateHost first = factory.createTemporary(Limits.DEFAULT);
        first.remember(id, server.host().addresses(), Duration.ofMinutes(1));
        assertThat(first.host().connections()).isEmpty();
        first.host().ping(id, TIMEOUT);

        Host second = factory.createTemporary(Limits.DEFAULT).host();
        assertThatThrownBy(() -> second.connect(id, server.host().addresses())).isInstanceOf(Libp2pException.class);
        assertThat(first.host().ping(id, TIMEOUT)).isPositive();
    }

    @Test
    void closing_the_factory_closes_its_hosts() throws Exception {
        SeparateHost server = factory.createTemporary(Limits.DEFAULT);
        server.listenOn(LOOPBACK);
        try (var others = new SeparateHosts()) {
            Connection connection = others.createTemporary(Limits.DEFAULT)
                    .host()
                    .connect(server.host().id(), server.host().addresses());
            factory.close();
            await().until(() -> !connection.isOpen());
        }
        assertThatThrownBy(() -> server.listenOn(LOOPBACK)).hasMessageContaining("closed");
        assertThatThrownBy(() -> factory.createTemporary(Limits.DEFAULT)).hasMessageContaining("stopping");
    }
}
