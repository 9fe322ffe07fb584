package network.mycelium.ipfs.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class IdleConnectionsTest {
    private static final int LIMIT = 64;

    private final MemoryNetwork network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final MemoryHost host = network.host(id(-1));
    private final AtomicLong nanos = new AtomicLong();
    private final IdleConnections connections = new IdleConnections(host, LIMIT, nanos::get);

    private static PeerId id(int number) {
        return new PeerId(Multihash.digest(
                Multicodec.SHA2_256, ByteBuffer.allocate(4).putInt(number).array()));
    }

    private void dial(int number) throws IOException {
        network.host(id(number)).handle("/echo", stream -> stream.input().transferTo(stream.output()));
        connections.acquire(id(number));
        host.connect(id(number), List.of());
    }

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void dials_replace_idle_connections_but_not_those_in_use() throws IOException {
        dial(0);
        for (int i = 1; i < 100; i++) {
            dial(i);
            connections.release(id(i));
        }
        // An eighth stays free for other dials and for inbound connections.
        assertThat(host.connections()).hasSize(LIMIT - LIMIT / 8);
        assertThat(host.connection(id(0))).isPresent();
    }

    @Test
    void few_idle_connections_remain_beside_those_that_carry_data() throws IOException {
        for (int i = 0; i < 50; i++) {
            dial(i);
            connections.release(id(i));
        }
        connections.trim();
        assertThat(host.connections()).hasSize(50);

        try (var stream = host.open(id(0), "/echo")) {
            stream.output().write(1);
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(15));
            connections.trim();
        }

        assertThat(host.connections()).hasSize(IdleConnections.KEPT + 1);
        assertThat(host.connection(id(0))).isPresent();
    }
}
