package network.mycelium.mycorrhiza.core.poll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.Packet;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class TallyTest {
    private static final String ID = "ab".repeat(16);

    private static PeerId peer(int number) {
        return PeerId.ofPublicKey(ByteBuffer.allocate(36).putInt(number).array());
    }

    private static Poll poll(VoterRole concerns, List<VoterRole> roles) {
        Map<PeerId, VoterRole> voters = new HashMap<>();
        roles.forEach(role -> voters.put(peer(voters.size()), role));
        return new Poll("Upgrade?", List.of("yes", "no"), 3, Duration.ofHours(3), 67, concerns, voters);
    }

    private static Poll hyphae(int count) {
        return poll(VoterRole.HYPHA, Collections.nCopies(count, VoterRole.HYPHA));
    }

    private static Packet vote(int voter, int layer, String option) {
        return new Packet("", peer(voter), Instant.EPOCH, new Vote(ID, layer, option).toInformation(), List.of());
    }

    @Test
    void weights_follow_the_hierarchy() {
        List<List<Integer>> table = Arrays.stream(VoterRole.values())
                .map(voter ->
                        Arrays.stream(VoterRole.values()).map(voter::tenths).toList())
                .toList();
        assertThat(table).containsExactly(List.of(10, 15, 12), List.of(8, 10, 11), List.of(8, 8, 10));
    }

    @Test
    void a_vote_stands_until_a_later_layer_replaces_it() {
        Tally tally = Tally.of(ID, hyphae(2), List.of(vote(0, 1, "yes"), vote(1, 1, "yes"), vote(1, 3, "no")));
        assertThat(tally.shares()).containsEntry("yes", 0.75).containsEntry("no", 0.25);
        assertThat(tally.winner()).contains("yes");
    }

    @Test
    void a_tie_or_a_missing_quorum_has_no_winner() {
        assertThat(Tally.of(ID, hyphae(2), List.of(vote(0, 1, "yes"), vote(1, 1, "no")))
                        .winner())
                .isEmpty();
        Tally few = Tally.of(ID, hyphae(2), List.of(vote(0, 1, "yes")));
        assertThat(few.quorum()).isFalse();
        assertThat(few.winner()).isEmpty();
    }

    @Test
    void any_order_gives_the_same_tally_without_invalid_and_conflicting_votes() {
        List<Packet> votes = new ArrayList<>(List.of(
                vote(0, 1, "yes"),
                vote(0, 1, "yes"),
                vote(1, 2, "no"),
                vote(1, 2, "yes"),
                vote(2, 4, "no"),
                vote(2, 1, "maybe"),
                vote(9, 1, "no")));
        Tally first = Tally.of(ID, hyphae(3), votes);
        assertThat(first.ballots()).containsExactly(new Tally.Ballot(peer(0), 1, "yes", 1));
        assertThat(first.disqualified()).containsExactly(peer(1));
        Seeds.each(20, seed -> {
            Collections.shuffle(votes, new Random(seed));
            assertThat(Tally.of(ID, hyphae(3), votes)).isEqualTo(first);
        });
    }

    @Test
    void thirty_percent_of_sybil_hyphae_hold_less_than_a_third_of_the_weight() {
        Seeds.each(30, seed -> {
            var random = new Random(seed);
            List<VoterRole> roles = new ArrayList<>();
            List<Packet> votes = new ArrayList<>();
            for (int voter = 0; voter < 50; voter++) {
                boolean sybil = voter < 15;
                roles.add(sybil ? VoterRole.HYPHA : VoterRole.values()[random.nextInt(3)]);
                for (int layer = 1; layer <= (sybil ? 3 : 1); layer++) {
                    votes.add(vote(voter, layer, sybil ? "no" : "yes"));
                }
            }
            Tally tally = Tally.of(ID, poll(VoterRole.values()[random.nextInt(3)], roles), votes);
            assertThat(tally.shares().get("no")).isLessThanOrEqualTo(0.3);
            assertThat(tally.winner()).contains("yes");
        });
    }

    @Test
    void the_largest_electorate_fits_into_a_packet() {
        Poll poll = hyphae(Poll.MAX_VOTERS);
        assertThat(Poll.of(poll.toInformation())).isEqualTo(poll);
        assertThat(poll.layerAt(Duration.ofMinutes(61))).hasValue(2);
        assertThat(poll.layerAt(Duration.ofHours(3))).isEmpty();
        assertThatThrownBy(() -> hyphae(Poll.MAX_VOTERS + 1)).hasMessageContaining("number of voters");
    }
}
