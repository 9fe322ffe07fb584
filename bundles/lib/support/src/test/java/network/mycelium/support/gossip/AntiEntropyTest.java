package network.mycelium.support.gossip;

import static network.mycelium.support.gossip.AntiEntropy.Result.DIFFERENT;
import static network.mycelium.support.gossip.AntiEntropy.Result.EQUAL;
import static network.mycelium.support.gossip.AntiEntropy.Result.UPDATED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import network.mycelium.support.gossip.AntiEntropy.Limits;
import network.mycelium.support.gossip.AntiEntropy.Result;
import org.junit.jupiter.api.Test;

/// A push during a send is made by the sender itself, so no order depends on the scheduler.
class AntiEntropyTest {
    private final List<String> sent = new ArrayList<>();
    private final Queue<List<String>> duringSend = new ArrayDeque<>();
    private final AntiEntropy<String, String> gossip =
            new AntiEntropy<>("offers", new Limits(6, 4, 3), String::length, this::send);

    private void send(String peer, List<String> updates) throws IOException {
        while (!duringSend.isEmpty()) {
            gossip.push(peer, duringSend.remove());
        }
        if (updates.contains("lost")) {
            throw new IOException("unreachable");
        }
        sent.add(peer + updates);
    }

    private List<String> push(String... updates) throws InterruptedException {
        gossip.push("oak", List.of(updates));
        gossip.awaitPushes(Duration.ofMinutes(1));
        return sent;
    }

    @Test
    void updates_are_split_into_messages_and_a_large_one_is_sent_alone() throws Exception {
        assertThat(push()).isEmpty();
        assertThat(push("large", "aa", "bb", "c")).containsExactly("oak[large]", "oak[aa, bb]", "oak[c]");
    }

    @Test
    void updates_during_a_send_follow_it_once_and_a_full_queue_drops_them() throws Exception {
        duringSend.addAll(List.of(List.of("bb"), List.of("bb", "cc", "dd"), List.of("dropped")));
        assertThat(push("a")).containsExactly("oak[a]", "oak[bb, cc]", "oak[dd]");
    }

    @Test
    void a_failure_drops_the_rest_of_its_push_but_not_later_ones() throws Exception {
        duringSend.add(List.of("b"));
        assertThat(push("lost", "a")).containsExactly("oak[b]");
        assertThat(push("c")).containsExactly("oak[b]", "oak[c]");
    }

    @Test
    void a_sync_repeats_while_it_brings_records_up_to_its_limit() throws Exception {
        Queue<Result> rounds = new ArrayDeque<>(List.of(EQUAL, DIFFERENT, UPDATED, EQUAL));
        assertThat(gossip.sync("oak", rounds::remove)).isEqualTo(EQUAL);
        assertThat(gossip.sync("oak", rounds::remove)).isEqualTo(DIFFERENT);
        assertThat(gossip.sync("oak", rounds::remove)).isEqualTo(UPDATED);
        assertThat(rounds).isEmpty();

        rounds.addAll(List.of(UPDATED, UPDATED, UPDATED, UPDATED));
        assertThat(gossip.sync("oak", rounds::remove)).isEqualTo(UPDATED);
        assertThat(rounds).hasSize(1);
    }

    @Test
    void invalid_data_fails_the_sync_and_names_the_peer() {
        assertThatIOException()
                .isThrownBy(() -> gossip.sync("oak", () -> {
                    throw new IllegalArgumentException("bad signature");
                }))
                .withMessage("oak sent invalid offers: bad signature");
    }
}
