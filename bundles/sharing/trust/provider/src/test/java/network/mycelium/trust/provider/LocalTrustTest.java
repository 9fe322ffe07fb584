package network.mycelium.trust.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import network.mycelium.identity.provider.Keys;
import network.mycelium.libp2p.PeerId;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Evidence;
import network.mycelium.trust.Outcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalTrustTest {
    private static final PeerId PEER = TestTrust.peer(2);

    @TempDir
    Path folder;

    private TestTrust node;

    @BeforeEach
    void start() {
        node = new TestTrust(folder);
    }

    private boolean report(PeerId subject, Outcome outcome) {
        node.pass(LocalTrust.REST);
        return node.trust.report(subject, Aspect.ACCURACY, outcome, "a test");
    }

    @Test
    void evidence_is_signed_kept_and_gives_the_same_standing_after_a_restart() {
        assertThat(report(PEER, Outcome.CORRECT)).isTrue();
        assertThat(report(PEER, Outcome.WRONG)).isTrue();
        var before = node.trust.of(PEER);
        assertThat(before.evidence()).isEqualTo(2);
        node.restart();
        assertThat(node.trust.of(PEER)).isEqualTo(before);
        Evidence last = node.trust.evidence(PEER).getFirst();
        assertThat(last.outcome()).isEqualTo(Outcome.WRONG);
        assertThat(EvidenceCodec.open(Keys.envelopes(3), last.envelope()).witness())
                .as("anybody can check it")
                .isEqualTo(node.self.self());
        assertThat(node.trust.subjects()).containsExactly(PEER);
    }

    @Test
    void the_same_counts_once_a_minute_and_a_node_does_not_judge_itself() {
        assertThat(report(PEER, Outcome.WRONG)).isTrue();
        assertThat(node.trust.report(PEER, Aspect.ACCURACY, Outcome.WRONG, "again"))
                .isFalse();
        assertThat(node.trust.report(PEER, Aspect.RELIABILITY, Outcome.WRONG, "in another way"))
                .isTrue();
        assertThat(report(PEER, Outcome.WRONG)).isTrue();
        assertThat(report(node.self.self(), Outcome.CORRECT)).isFalse();
    }

    @Test
    void only_the_newest_evidence_of_a_subject_is_kept_and_no_failure_is_buried() {
        PeerId other = TestTrust.peer(3);
        report(other, Outcome.WRONG);
        report(PEER, Outcome.WRONG);
        for (int i = 0; i < EvidenceTable.EACH + 20; i++) {
            report(PEER, Outcome.CORRECT);
        }
        assertThat(node.trust.of(PEER).evidence()).isEqualTo(EvidenceTable.EACH + 1);
        node.restart();
        assertThat(node.trust.of(PEER).evidence()).isEqualTo(EvidenceTable.EACH + 1);
        assertThat(node.trust.of(other).evidence())
                .as("much about one costs no other's")
                .isEqualTo(1);
    }

    @Test
    void what_somebody_else_wrote_into_the_database_does_not_count() {
        report(PEER, Outcome.CORRECT);
        Evidence forged =
                EvidenceCodec.sign(Keys.envelopes(9), PEER, Aspect.ACCURACY, Outcome.WRONG, "forged", node.now);
        for (String envelope :
                new String[] {Base64.getEncoder().encodeToString(forged.envelope()), "no base64!", "AAAA"}) {
            node.database.update(
                    "INSERT INTO trust_evidence (subject, good, envelope) VALUES (:subject, FALSE, :envelope)",
                    Map.of("subject", PEER.toString(), "envelope", envelope));
        }
        node.restart();
        assertThat(node.trust.of(PEER).evidence()).isEqualTo(1);
    }

    @Test
    void a_member_has_no_more_power_than_its_sponsors_also_round_a_circle() {
        PeerId operator = node.member(4, "operator", TestTrust.peer(4));
        PeerId sponsor = node.member(5, "sponsor", operator);
        PeerId member = node.member(6, "member", sponsor);
        for (int i = 0; i < 100; i++) {
            report(member, Outcome.CORRECT);
            report(sponsor, Outcome.WRONG);
        }
        assertThat(node.trust.of(member).lowerBound())
                .isEqualTo(node.trust.of(sponsor).lowerBound())
                .isLessThan(node.trust.of(operator).lowerBound());
        node.member(5, "sponsor", member);
        assertThat(node.trust.of(member).lowerBound()).isLessThan(0.5);
    }

    @Test
    void long_words_are_cut() {
        node.trust.report(PEER, Aspect.ACCURACY, Outcome.WRONG, "é".repeat(5_000));
        node.restart();
        assertThat(node.trust.evidence(PEER).getFirst().what()).hasSize(Evidence.MAX_WORDS);
        node.pass(Duration.ofDays(1));
    }
}
