package network.mycelium.bft.provider.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation.Release;
import network.mycelium.bft.core.ledger.Request;
import network.mycelium.bft.core.ledger.RequestCodec;
import network.mycelium.bft.core.simulation.FakeSignatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.provider.request.Requests;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.Fakes;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.Test;

/// A client goes on asking a replica that is dead for ten minutes, and others go on sending it all that they say. Time
/// passes only while the client waits for its next try.
class DeadReplicaTest {
    private static final long DEAD = Duration.ofMinutes(10).toMillis();
    private static final long STEP = 20;
    private static final Validators FOUR = FakeSignatures.validators(4);
    private static final Key SELF = FakeSignatures.key(9);
    private static final PeerId REPLICA = PeerId.parse("12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA");

    private final AtomicLong millis = new AtomicLong();
    private final AtomicInteger dials = new AtomicInteger();
    private final AtomicLong most = new AtomicLong();
    private final BlockingQueue<byte[]> heard = new LinkedBlockingQueue<>();
    private final byte[] block = Delimited.frame(new byte[1 << 20]);

    private final Outbox outbox = new Outbox(host(), REPLICA, "/requests", this::pass);
    private final Requests requests = new Requests(
            SELF,
            new FakeSignatures(SELF),
            () -> millis.get() * 1_000,
            (epoch, request) -> outbox.send(Delimited.frame(RequestCodec.encode(request))));

    private Host host() {
        Stream stream = Fakes.of(
                Stream.class,
                Map.of("close", Fakes.doing(a -> {}), "write", Fakes.doing(a -> heard.add((byte[]) a.getFirst()))));
        return Fakes.of(Host.class, Map.of("open", a -> {
            dials.incrementAndGet();
            if (millis.get() < DEAD) {
                throw new IOException("nobody is there");
            }
            return stream;
        }));
    }

    private void pass(long time) {
        for (long until = millis.get() + time; millis.get() < until; ) {
            long now = millis.addAndGet(STEP);
            outbox.send(block);
            if (now % 1_000 == 0) {
                ask();
                requests.repeat();
            }
            most.accumulateAndGet(outbox.size(), Math::max);
        }
    }

    private void ask() {
        requests.submit(new Release("job", millis.get())).isDone();
    }

    /// All that came, but for the blocks.
    private List<Request> requestsIn(byte[] turn) throws IOException {
        InputStream in = new ByteArrayInputStream(turn);
        byte[] first = Delimited.readOrEnd(in, block.length);
        return first == null || first.length >= 1 << 20 ? List.of() : List.of(RequestCodec.decode(first));
    }

    @Test
    void a_replica_that_is_dead_for_ten_minutes_costs_a_dial_a_second_and_is_asked_again_when_it_is_back()
            throws Exception {
        requests.changed(Ledger.empty(FOUR, new FakeSignatures(SELF)), List.of());
        ask();
        for (List<Request> got = List.of(); got.isEmpty(); ) {
            byte[] turn = heard.poll(30, TimeUnit.SECONDS);
            assertThat(turn).as("nothing came though the replica is back").isNotNull();
            got = requestsIn(turn);
        }
        assertThat(millis.get()).isBetween(DEAD, DEAD + 2_000);
        assertThat(dials.get()).isBetween(500, 610);
        assertThat(most.get()).isBetween(Outbox.MAX_BYTES / 2L, (long) Outbox.MAX_BYTES);
        outbox.close();
    }
}
