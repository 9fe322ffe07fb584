package network.mycelium.bft.core.simplex;

import static network.mycelium.bft.core.simplex.Lone.FIRST;
import static network.mycelium.bft.core.simplex.Lone.certificate;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.message.Message.Certified;
import network.mycelium.bft.core.simulation.Numbers;
import network.mycelium.bft.core.simulation.Numbers.Ordered;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import org.junit.jupiter.api.Test;

/// Validator 2 leads view 2 and is silent. Its next view, 6, is given up while view 5 goes on.
class AbsentLeaderTest {
    private final Lone lone = new Lone();
    private final Block block = new Block(
            1,
            5,
            0,
            FIRST.hash(),
            Ordered.NOTHING.apply(Numbers.payload(1)).orElseThrow().root(),
            Numbers.payload(1));
    private final Subject notarize = new Subject(Kind.NOTARIZE, 5, block.hash());

    private void hears(Certificate certificate) {
        lone.hears(3, new Certified(certificate, Optional.empty()));
    }

    private void comesToView5() {
        hears(certificate(Subject.nullify(1)));
        lone.waits(SimplexConfig.DEFAULT.delta().toMillis() * 4);
        assertThat(lone.votes()).containsExactly(Subject.nullify(2));
        for (int view = 2; view < 5; view++) {
            hears(certificate(Subject.nullify(view)));
        }
        assertThat(lone.status().view()).isEqualTo(5);
        lone.hears(1, new Message.Propose(block, Lone.vote(1, notarize)));
    }

    @Test
    void its_view_is_given_up_with_the_vote_for_the_one_before() {
        comesToView5();
        assertThat(lone.votes()).contains(notarize, Subject.nullify(6));
    }

    @Test
    void the_view_before_goes_on_until_it_has_a_certificate_of_its_own() {
        comesToView5();
        hears(certificate(Subject.nullify(6)));
        assertThat(lone.status().view()).isEqualTo(5);
        hears(certificate(notarize));
        assertThat(lone.status().view()).isEqualTo(7);
    }

    @Test
    void who_is_still_in_the_view_before_gets_both_certificates() {
        comesToView5();
        hears(certificate(notarize));
        hears(certificate(Subject.nullify(6)));
        lone.sent.clear();
        lone.hears(1, new Message.Standing(5, 0));
        assertThat(lone.sent)
                .extracting(Lone.Sent::message)
                .filteredOn(Certified.class::isInstance)
                .extracting(message -> ((Certified) message).certificate().subject())
                .contains(notarize, Subject.nullify(6));
    }

    @Test
    void who_hears_of_a_later_nullification_alone_comes_into_the_view_before_it() {
        hears(certificate(Subject.nullify(6)));
        assertThat(lone.status().view()).isEqualTo(5);
    }

    @Test
    void a_validator_that_was_paused_gives_the_leader_more_time() {
        long delta = SimplexConfig.DEFAULT.delta().toMillis();
        hears(certificate(Subject.nullify(1)));
        lone.waits(delta + 1);
        lone.pauses(2_000);
        lone.waits(4 * delta);
        assertThat(lone.votes()).isEmpty();
        lone.waits(4_000);
        assertThat(lone.votes()).contains(Subject.nullify(2));
    }
}
