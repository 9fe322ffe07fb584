package network.mycelium.libp2p.provider.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host.Usage;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.hostile.HostilePeer;
import network.mycelium.libp2p.provider.protocols.Ping;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// How many streams a protocol has, and how long it may take to agree on one.
@Timeout(300)
class ProtocolStreamsTest {
    private static final String HOLD = "/hold/1.0.0";

    private static Usage usage(Swarm swarm, String protocol) {
        return swarm.limits().get("protocol " + protocol).get("streams");
    }

    @Test
    void streams_of_one_protocol_leave_room_for_those_of_others_and_give_it_back() throws Exception {
        try (var two = new TwoSwarms(new TestSettings().streamsOfProtocol(20).build())) {
            two.b.handle(HOLD, stream -> stream.input().readAllBytes());
            Connection connection = two.connect();
            List<Stream> held = new ArrayList<>();
            // One peer may have a quarter.
            for (int i = 0; i < 5; i++) {
                held.add(connection.open(HOLD, "/other"));
            }
            // A stream is counted after its protocol is agreed: else the next one could take the place of the last.
            await().ignoreExceptions().until(() -> usage(two.b, HOLD).used() == 5);
            assertThatThrownBy(() -> {
                        Stream more = connection.open(HOLD, "/other");
                        more.timeout(Duration.ofSeconds(20));
                        more.input().readAllBytes();
                    })
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class);
            assertThat(usage(two.b, HOLD)).isEqualTo(new Usage(5, 20, 0));
            assertThat(two.a.ping(two.b.id(), Duration.ofSeconds(20))).isPositive();

            held.forEach(Stream::close);
            await().until(() -> usage(two.b, HOLD).used() == 0);
            await().until(() -> usage(two.a, "own " + HOLD).used() == 0);
            connection.open(HOLD).close();
        }
    }

    @Test
    void a_stream_whose_protocol_is_named_byte_by_byte_ends_when_the_time_for_that_is_over() throws Exception {
        try (var two = new TwoSwarms(
                        new TestSettings().handshake(Duration.ofSeconds(2)).build());
                var peer = HostilePeer.noise(HostileFramesTest.address(two.b))) {
            Thread end = Thread.startVirtualThread(() -> awaitReset(peer));
            byte[] proposal = HostilePeer.open(1, Ping.PROTOCOL);
            peer.send(HostilePeer.syn(1));
            for (int i = 12; !end.join(Duration.ofMillis(100)); i++) {
                assertThat(i).as("bytes taken").isLessThan(proposal.length);
                peer.send(HostilePeer.data(0, 1, new byte[] {proposal[i]}));
            }
        }
    }

    @Test
    void protocols_that_are_taken_back_share_a_limit_once_there_is_one() throws Exception {
        // With a second for each of them, the test would run into its timeout.
        int protocols = 400;
        try (var two =
                new TwoSwarms(new TestSettings().drain(Duration.ofMinutes(10)).build())) {
            Connection connection = two.connect();
            var begun = new CountDownLatch(protocols);
            List<AutoCloseable> offers = new ArrayList<>();
            List<Stream> held = new ArrayList<>();
            for (int i = 0; i < protocols; i++) {
                offers.add(two.b.handle(HOLD + i, stream -> {
                    begun.countDown();
                    stream.input().readAllBytes();
                }));
                held.add(connection.open(HOLD + i, "/other"));
            }
            begun.await();

            two.b.limitDrains(Duration.ofSeconds(1));
            long began = System.nanoTime();
            for (AutoCloseable offer : offers) {
                offer.close();
            }

            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
            for (Stream stream : held) {
                assertThatThrownBy(() -> stream.input().read()).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void a_protocol_that_is_taken_back_waits_for_requests_and_not_for_idle_streams() throws Exception {
        // Who waited for the one that rests would wait until the test has failed.
        try (var two =
                new TwoSwarms(new TestSettings().drain(Duration.ofMinutes(10)).build())) {
            var begun = new CountDownLatch(1);
            AutoCloseable offer = two.b.handle(HOLD, stream -> {
                for (byte[] request; (request = Delimited.readOrEnd(stream.input(), 100)) != null; ) {
                    stream.idle(false);
                    if (request.length == 0) {
                        begun.countDown();
                        await().until(() -> !two.b.protocols().contains(HOLD));
                    }
                    Delimited.write(stream, request);
                    stream.idle(true);
                }
            });
            Connection connection = two.connect();
            Stream resting = connection.open(HOLD);
            Delimited.write(resting, new byte[] {1});
            assertThat(Delimited.read(resting.input(), 100)).containsExactly(1);
            Stream asking = connection.open(HOLD);
            Delimited.write(asking, new byte[0]);
            begun.await();

            offer.close();
            assertThat(Delimited.read(asking.input(), 100)).isEmpty();
            assertThat(resting.input().read()).isNegative();
        }
    }

    private static void awaitReset(HostilePeer peer) {
        try {
            for (HostilePeer.Frame frame; (frame = peer.receive()).stream() != 1 || !frame.has(HostilePeer.RST); ) {}
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
