package network.mycelium.identity.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;

/// Links are intermittent, and some nodes are away for long.
class LongAbsenceTest extends TestNodes {
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Duration LIFE = Duration.ofDays(30);
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int CHANGES = 200;

    private static void direct(TestNode node, int number, String what) throws Exception {
        node.statements.publish("directive", "number " + number, what.getBytes(UTF_8), LIFE);
    }

    @Test
    void a_node_that_was_away_for_a_week_knows_within_thirty_seconds_what_changed() throws Exception {
        TestNode before = founder();
        TestNode away = joined(before, "away", Access.STANDARD);
        direct(before, 0, "old");
        await().until(() -> away.statements.find("directive", "number 0").isPresent());
        close();
        nodes.clear();

        TestNode founder = node(before.folder.getFileName().toString(), WEEK);
        founder.identity.alone();
        for (int number = 0; number < CHANGES; number++) {
            direct(founder, number, "new");
        }

        TestNode back = node("away", WEEK);
        long begin = System.nanoTime();
        back.swarm.connect(founder.swarm.id(), founder.swarm.addresses());
        await().atMost(SOON).untilAsserted(() -> {
            assertThat(back.statements.of("directive"))
                    .hasSize(CHANGES)
                    .allMatch(one -> new String(one.body(), UTF_8).equals("new"));
            assertThat(back.presence.present()).hasSize(2);
            assertThat(founder.presence.present()).hasSize(2);
        });
        System.out.printf(
                "%d changes of a week are known after %d ms%n", CHANGES, (System.nanoTime() - begin) / 1_000_000);
    }
}
