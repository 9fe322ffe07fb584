package network.mycelium.itests;

import static network.mycelium.identity.provider.HostilePresence.news;
import static network.mycelium.identity.provider.HostilePresence.want;
import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.identity.Presence;
import network.mycelium.identity.core.swim.Timing;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Version;
import network.mycelium.identity.provider.HostileMember;
import network.mycelium.identity.provider.HostilePresence;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member of lowest access tells a node of the distribution of who lives: what it recorded, and too much.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("hostile")
class HostilePresenceIT {
    private static final int FLOOD = 5000;
    private static final int DEAD_SECONDS = 3;
    /// What docs/security.md promises: so many words of a member are passed on at once, and so many each second.
    private static final int AT_ONCE = 20;

    private static final int EACH_SECOND = 6;

    @TempDir
    Path temp;

    private TestNetwork network;
    private NodeProcess founder;
    private NodeProcess honest;
    private HostileMember hostile;

    @BeforeEach
    void make() throws Exception {
        network = new TestNetwork(temp).set("network.mycelium.membership", "dead.seconds = " + DEAD_SECONDS);
        List<NodeProcess> all = network.network(2);
        founder = all.getFirst();
        honest = all.getLast();
        hostile = join("hostile");
    }

    @AfterEach
    void close() throws Exception {
        hostile.close();
        network.close();
    }

    private HostileMember join(String name) throws Exception {
        var member = new HostileMember(temp.resolve(name));
        String ticket =
                founder.send("network", "invite", "--access", "restricted").ok().out();
        member.join(ticket.strip(), name);
        return member;
    }

    private HostilePresence turn(HostileMember member) throws IOException {
        return member.turnOn(Multiaddr.parse(TestNetwork.address(founder)));
    }

    private boolean isAlive(PeerId member) throws IOException {
        return rows(founder, "network", "nodes").stream()
                .anyMatch(row -> row.getString("peer").equals(member.toString()) && row.getBoolean("alive"));
    }

    @Test
    void the_recorded_word_of_a_killed_member_revives_it_neither_now_nor_after_a_restart() throws Exception {
        PeerId mortal = PeerId.parse(TestNetwork.peer(honest));
        await().atMost(SOON).until(() -> isAlive(mortal));
        HostilePresence presence = turn(hostile);
        Alive word = await().atMost(SOON)
                .until(
                        () -> {
                            presence.tell(want(mortal));
                            return presence.recorded(mortal).stream()
                                    .filter(one -> one.report().isPresent())
                                    .toList();
                        },
                        words -> !words.isEmpty())
                .getLast();

        honest.kill();
        await().atMost(SOON).until(() -> {
            presence.tell(word);
            return !isAlive(mortal);
        });
        // All the way from being missed to being dead.
        Timing timing = Timing.of(Timing.DEFAULT.beat(), Timing.MIN_HEARTBEATS, DEAD_SECONDS * 1000L);
        Duration dying = Duration.ofMillis(timing.alone() + timing.latest());
        await().during(dying).atMost(SOON).pollInterval(Duration.ofMillis(500)).until(() -> {
            presence.tell(word);
            return !isAlive(mortal);
        });

        founder.terminate();
        founder = network.node("founder");
        hostile.restart();
        HostilePresence again = turn(hostile);
        again.tellUntilHeard(news(word), want(mortal));
        assertThat(again.recorded(mortal)).isEmpty();
        assertThat(isAlive(mortal)).isFalse();
    }

    @Test
    void of_a_flood_of_large_words_few_are_passed_on_and_the_others_are_still_heard() throws Exception {
        try (HostileMember witness = join("witness")) {
            HostilePresence watching = turn(witness);
            await().atMost(SOON).until(() -> {
                watching.tell(want(hostile.id()));
                return !watching.recorded(hostile.id()).isEmpty();
            });
            HostilePresence flooding = turn(hostile);
            Version calm = flooding.word(new byte[0]).version();
            long before = Attacked.rss(founder);
            long begin = System.nanoTime();
            for (int i = 0; i < FLOOD; i++) {
                flooding.tell(flooding.word(TestBundle.noise(Presence.MAX_REPORT, i)));
            }
            flooding.tellUntilHeard();
            long passed = watching.recorded(hostile.id()).stream()
                    .map(Alive::version)
                    .filter(version -> version.compareTo(calm) > 0)
                    .distinct()
                    .count();
            double seconds = (System.nanoTime() - begin) / 1e9;

            System.out.printf(
                    "%d words in %.1f s: %d passed on; resident: %d MB, after %d MB%n",
                    FLOOD, seconds, passed, before, Attacked.rss(founder));
            assertThat(passed).isBetween(1L, AT_ONCE + (long) Math.ceil(EACH_SECOND * seconds));
            Attacked.assertUnharmed(founder);
            await().atMost(SOON).until(() -> isAlive(PeerId.parse(TestNetwork.peer(honest))));
        }
    }
}
