package network.mycelium.capsules.core.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.capsules.core.job.SimulatedRunners.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.format.TestCapsules;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import org.junit.jupiter.api.Test;

/// The rules for the cache, and the commitment's hash.
class AgreementTest {
    private static final PeerId SELF = peer("self");

    private static PeerId peer(String name) {
        return PeerId.ofPublicKey(name.getBytes(UTF_8));
    }

    /// @param votes each `SIGNER=OUTPUT`
    private static List<Vote> hit(int verify, String... votes) {
        List<Vote> results = Stream.of(votes)
                .map(vote -> new Vote(
                        peer(vote.substring(0, vote.indexOf('='))),
                        TestCapsules.content(vote),
                        outcome(vote.substring(vote.indexOf('='))),
                        false))
                .toList();
        return Agreement.cacheHit(results, SELF, verify);
    }

    @Test
    void the_quorum_is_two_thirds_rounded_up() {
        assertThat(IntStream.rangeClosed(1, 7).map(Agreement::quorum)).containsExactly(1, 2, 2, 3, 4, 4, 5);
    }

    @Test
    void a_hit_requires_two_members_and_as_many_as_verify() {
        assertThat(hit(1, "oak=a")).isEmpty();
        assertThat(hit(1, "oak=a", "oak=a")).isEmpty();
        assertThat(hit(1, "oak=a", "elm=a")).hasSize(2);
        assertThat(hit(3, "oak=a", "elm=a")).isEmpty();
        assertThat(hit(3, "oak=a", "elm=a", "ash=a")).hasSize(3);
    }

    @Test
    void one_false_entry_does_not_displace_a_verified_one() {
        assertThat(hit(1, "ash=b", "oak=a", "elm=a"))
                .extracting(Vote::runner)
                .containsExactly(peer("oak"), peer("elm"));
    }

    @Test
    void a_disputed_entry_is_a_miss() {
        assertThat(hit(1, "oak=a", "elm=a", "ash=b", "fir=b")).isEmpty();
        assertThat(hit(1, "oak=a", "elm=a", "self=b")).isEmpty();
        assertThat(hit(1, "oak=a", "elm=a", "elm=b")).isEmpty();
    }

    @Test
    void failures_are_not_cached() {
        var failure = new Outcome(1, "", Optional.empty(), Optional.empty(), Optional.empty(), 1);
        List<Vote> votes = Stream.of("oak", "elm")
                .map(name -> new Vote(peer(name), TestCapsules.content(name), failure, false))
                .toList();
        assertThat(Agreement.cacheHit(votes, SELF, 1)).isEmpty();
    }

    @Test
    void a_commitment_depends_on_each_field() {
        Cid a = TestCapsules.content("a");
        Cid b = TestCapsules.content("b");
        assertThat(List.of(
                        Commitment.of(new byte[32], SELF, a, a, outcome("a")),
                        Commitment.of(new byte[31], SELF, a, a, outcome("a")),
                        Commitment.of(new byte[32], peer("oak"), a, a, outcome("a")),
                        Commitment.of(new byte[32], SELF, b, a, outcome("a")),
                        Commitment.of(new byte[32], SELF, a, b, outcome("a")),
                        Commitment.of(new byte[32], SELF, a, a, outcome("b"))))
                .doesNotHaveDuplicates();
    }
}
