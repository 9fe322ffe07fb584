package network.mycelium.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.Charters.Change;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.store.Compactor;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Compaction of a kind that four validators decide. None of them is an operator.
@Tag("slow")
@Timeout(600)
class QuorumCompactionTest extends TestNodes {
    private static final String KIND = "directive";
    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final byte[] BODY = {1};
    private static final byte[] WITHDRAWN = {0x50, 1};

    private final List<TestNode> validators = new ArrayList<>();
    private TestNode founder;

    @BeforeEach
    void handOver() throws Exception {
        founder = founder();
        for (String name : List.of("ann", "bob", "eve", "joe")) {
            validators.add(joined(founder, name, Access.STANDARD));
        }
        founder.charters.propose(
                new Change.Decide(
                        KIND,
                        0,
                        validators.stream().map(node -> node.swarm.id()).toList()),
                codes);
        await().until(() -> nodes.stream()
                .allMatch(node -> node.quorum.present().isPresent()
                        && node.presence.present().size() == 5));
    }

    /// Three validators sign, as they do after a vote.
    private void sign(String key, byte[] document) throws Exception {
        Statement decided = null;
        for (TestNode validator : validators.subList(0, 3)) {
            decided = validator.quorum.sign(document);
        }
        Statement expected = decided;
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> nodes.stream()
                        .allMatch(node -> node.statements
                                .find(KIND, key)
                                .filter(expected::isSame)
                                .isPresent()));
    }

    private byte[] decide(String key, byte[] body) throws Exception {
        byte[] document = validators.getFirst().quorum.draft(KIND, key, body, FOREVER);
        sign(key, document);
        return document;
    }

    private void awaitOnly(String... keys) {
        await().untilAsserted(() -> assertThat(nodes)
                .allSatisfy(node -> assertThat(node.statements.of(KIND))
                        .extracting(Statement::key)
                        .containsExactlyInAnyOrder(keys)));
    }

    @Test
    void a_validator_starts_it_and_what_is_in_effect_or_open_stays() throws Exception {
        decide("stays", BODY);
        byte[] old = decide("gone", BODY);
        decide("gone", WITHDRAWN);
        founder.statements.publish(KIND, "open", BODY, FOREVER);
        await().until(() ->
                validators.stream().allMatch(node -> node.quorum.waiting().size() == 1));
        byte[] open = founder.quorum.waiting().getFirst().document();

        assertThatThrownBy(() -> founder.monitor.compact(false)).hasMessageContainingAll(KIND, "validator");
        assertThat(validators.getLast().monitor.compact(false))
                .singleElement()
                .matches(result -> result.removed() == 1 && result.needed() == 3);
        awaitOnly("stays");
        assertThat(validators.getFirst().quorum.waiting())
                .as("a compaction is not put to the vote")
                .hasSize(1);
        assertThatThrownBy(() -> validators.getFirst().quorum.sign(old)).hasMessageContaining("compaction");

        sign("open", open);
        decide("gone", BODY);
        awaitOnly("stays", "open", "gone");
    }

    @Test
    void validators_compact_without_a_command() throws Exception {
        decide("stays", BODY);
        for (int i = 0; i < Compactor.DUE - 1; i++) {
            decide("job" + i, WITHDRAWN);
        }
        assertThat(founder.statements.of(KIND)).hasSize(Compactor.DUE);
        byte[] last = validators.getFirst().quorum.draft(KIND, "last", WITHDRAWN, FOREVER);
        for (TestNode validator : validators.subList(0, 3)) {
            validator.quorum.sign(last);
        }
        // The compaction may remove that statement at once.
        await().until(() -> validators.getFirst().statements.of(KIND).size() != Compactor.DUE);
        // A node looks for removed objects once in 64 changes.
        for (int i = 0; i < 200 && founder.statements.of(KIND).size() > 1; i++) {
            founder.statements.publish("label", "other", new byte[] {(byte) i}, FOREVER);
            long sequence = i + 1L;
            await().pollDelay(Duration.ZERO)
                    .until(() -> validators
                            .getFirst()
                            .statements
                            .find("label", "other")
                            .filter(one -> one.sequence() == sequence)
                            .isPresent());
        }
        awaitOnly("stays");
    }
}
