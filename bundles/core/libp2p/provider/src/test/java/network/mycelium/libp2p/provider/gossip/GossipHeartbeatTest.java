package network.mycelium.libp2p.provider.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Topic.Verdict;
import network.mycelium.libp2p.core.gossip.GossipConfig;
import network.mycelium.libp2p.core.gossip.GossipMessage;
import network.mycelium.libp2p.core.gossip.GossipRouter;
import network.mycelium.libp2p.core.gossip.Rpc;
import network.mycelium.libp2p.core.gossip.ScoreConfig;
import network.mycelium.libp2p.core.keys.NodeKey;
import org.junit.jupiter.api.Test;

class GossipHeartbeatTest {
    private static final GossipConfig CONFIG = GossipConfig.DEFAULT;
    private static final NodeKey PEER = new NodeKey(new byte[32]);
    private static final GossipMessage MESSAGE = GossipMessage.sign(PEER, "topic", new byte[8], new byte[1]);

    private final GossipRouter router = router();
    private final GossipHeartbeat heartbeat = new GossipHeartbeat(router, CONFIG);
    private long now;

    private static GossipRouter router() {
        var silent = (GossipRouter.Output) Proxy.newProxyInstance(
                GossipRouter.class.getClassLoader(), new Class<?>[] {GossipRouter.Output.class}, (_, _, _) -> null);
        var router =
                new GossipRouter(PeerId.ofPublicKey(new byte[1]), CONFIG, ScoreConfig.DEFAULT, new Random(1), silent);
        router.join("topic", 0);
        router.connected(PEER.peerId(), true, true, "");
        return router;
    }

    /// @return after how many heartbeats it rests
    private int beatUntilItRests() {
        int beats = 1;
        for (Duration wait; (wait = heartbeat.beat(now)).equals(CONFIG.heartbeat()); beats++) {
            now += wait.toMillis();
        }
        return beats;
    }

    @Test
    void it_rests_once_the_last_message_has_left_the_cache_and_resumes_with_the_next_use() {
        assertThat(beatUntilItRests()).isBetween(CONFIG.historyLength() + 1, 20);

        assertThat(heartbeat.use(now)).isTrue();
        assertThat(heartbeat.use(now)).isFalse();
        assertThat(beatUntilItRests()).isGreaterThan(CONFIG.historyLength());
    }

    @Test
    void it_does_not_rest_while_a_peer_waits_to_return_to_the_mesh() {
        Rpc prune = Rpc.of(List.of());
        prune.prune().add(new Rpc.Prune("topic", List.of(), 100));
        router.receive(PEER.peerId(), prune, 0);

        assertThat(beatUntilItRests()).isGreaterThanOrEqualTo(100);
    }

    @Test
    void scores_decay_as_if_no_heartbeat_had_been_left_out() {
        GossipRouter awake = router();
        List.of(router, awake).forEach(one -> one.checked(MESSAGE, PEER.peerId(), Verdict.ACCEPT));
        beatUntilItRests();
        now += 20_000;
        for (long at = 0; at <= now; at += CONFIG.heartbeat().toMillis()) {
            awake.heartbeat(at);
        }

        heartbeat.use(now);

        assertThat(router.scores().get(PEER.peerId()))
                .isPositive()
                .isCloseTo(awake.scores().get(PEER.peerId()), within(1e-9));
    }
}
