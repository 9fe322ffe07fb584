package network.mycelium.libp2p.provider.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Topic.Message;
import network.mycelium.libp2p.core.keys.NodeKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class JoinedTopicTest {
    private static final PeerId AUTHOR = new NodeKey(new byte[NodeKey.SEED_SIZE]).peerId();

    private final JoinedTopic topic = new JoinedTopic("t");
    private final List<Integer> taken = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch goOn = new CountDownLatch(1);

    private static Message message(int number, int size) {
        byte[] data = new byte[size];
        data[0] = (byte) number;
        return new Message("t", AUTHOR, Optional.empty(), new byte[8], data);
    }

    /// Takes the first message, and no other one before the test lets it.
    private void hear(Message message) {
        taken.add((int) message.data()[0]);
        begun.countDown();
        try {
            goOn.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void deliver(int from, int to, int size) {
        IntStream.range(from, to).forEach(i -> topic.deliver(message(i, size)));
    }

    @Test
    void for_a_slow_subscriber_four_megabytes_wait_and_the_newest_of_them() throws Exception {
        try (var subscription = topic.subscribe(this::hear)) {
            assertThat(subscription).isNotNull();
            deliver(0, 1, 1);
            begun.await();
            deliver(1, 20, 1 << 20);
            goOn.countDown();
            await().until(() -> taken.contains(19));
            assertThat(taken).containsExactly(0, 16, 17, 18, 19);
        }
    }

    @Test
    void one_that_is_larger_than_all_that_may_wait_comes_alone() throws Exception {
        try (var subscription = topic.subscribe(this::hear)) {
            assertThat(subscription).isNotNull();
            deliver(0, 1, 1);
            begun.await();
            deliver(1, 3, 1);
            deliver(3, 4, 5 << 20);
            goOn.countDown();
            await().until(() -> taken.contains(3));
            assertThat(taken).containsExactly(0, 3);
        }
    }
}
