package network.mycelium.mycorrhiza.provider.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.RequestStatus.State;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.node.Fakes;
import network.mycelium.node.resources.GrantSource.Held;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeldGrantsTest {
    private static final Amounts AMOUNTS = Amounts.of(1, 64);
    private static final PeerId PEER = PeerId.parse("12D3KooWBtg3aaRMjxwedh83aGiUkwSxDwUZkzuJcfaqUmo7R3pq");

    private final List<RequestStatus> requests = List.of(
            request("r-1", State.GRANTED, Optional.empty(), Optional.of(grant("g-1", "r-1"))),
            request("r-2", State.WAITING, Optional.empty(), Optional.empty()),
            request("r-3", State.COMPLETED, Optional.empty(), Optional.of(grant("g-3", "r-3"))),
            request("r-4", State.WAITING, Optional.of(new Job("sum", "")), Optional.empty()));
    private final HeldGrants held = new HeldGrants(Fakes.of(
            Market.class,
            Map.of(
                    "find",
                            given -> requests.stream()
                                    .filter(status -> status.id().equals(given.getFirst()))
                                    .findFirst(),
                    "requests", _ -> requests,
                    "grants", _ -> List.of(grant("g-1", "r-1"), grant("g-5", "r-5")))));

    private static Grant grant(String id, String request) {
        return new Grant(
                id, request, PEER, PEER, AMOUNTS, Price.MAX, Grant.State.ACTIVE, Instant.EPOCH, Instant.EPOCH, "");
    }

    private static RequestStatus request(String id, State state, Optional<Job> job, Optional<Grant> grant) {
        var request = ResourceRequest.of(AMOUNTS, Duration.ofHours(1));
        return new RequestStatus(id, request, job, state, Instant.EPOCH, 0, "", grant, Optional.empty());
    }

    @Test
    void an_open_request_is_found_by_its_own_id_and_by_that_of_its_grant() {
        assertThat(held.find("g-1"))
                .isEqualTo(held.find("r-1"))
                .isEqualTo(new Held("r-1", AMOUNTS.resources(), Optional.of(PEER.toString())));
        assertThat(held.find("r-2").provider()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "r-3, has ended: its request is completed",
        "g-3, has ended",
        "r-4, belongs to a job",
        "r-5, Only the node that requested it",
        "g-5, Only the node that requested it",
        "r-6, is unknown"
    })
    void an_unusable_grant_is_refused_with_the_reason(String id, String reason) {
        assertThatIllegalArgumentException().isThrownBy(() -> held.find(id)).withMessageContainingAll(id, reason);
    }
}
