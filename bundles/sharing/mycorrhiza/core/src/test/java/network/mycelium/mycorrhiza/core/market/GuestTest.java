package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.RequestStatus;
import org.junit.jupiter.api.Test;

/// Node 0 is a guest, although it comes first in the broker order. It has the cheapest offer.
class GuestTest {
    private static final Optional<Job> JOB = Optional.of(new Job("sum", "1 2"));

    private final SimulatedMarket market = new SimulatedMarket(1, 3);
    private final SimulatedNode guest = market.node(0);
    private final SimulatedNode oak = market.node(1);
    private final SimulatedNode elm = market.node(2);

    GuestTest() {
        guest.guest = true;
        market.run(1);
        guest.share(SimulatedMarket.offer(4, 0));
        oak.share(SimulatedMarket.offer(4, 3));
        market.run(1);
    }

    @Test
    void a_guest_is_never_the_broker() {
        assertThat(market.nodes)
                .allSatisfy(node -> assertThat(node.core.broker()).contains(oak.peer));
        assertThat(guest.core.brokerView()).isEmpty();
    }

    @Test
    void a_guest_serves_only_requests_that_name_it() {
        String any = elm.request(SimulatedMarket.cpus(1, 60));
        String named = elm.request(SimulatedMarket.cpus(1, 60).withAccepted(Set.of(guest.peer, oak.peer)));

        market.await(5, () -> elm.isGrantedBy(any, oak) && elm.isGrantedBy(named, guest));
    }

    @Test
    void a_guest_gets_capacity() {
        String id = guest.request(SimulatedMarket.cpus(1, 60));

        market.await(5, () -> guest.isGrantedBy(id, oak));
    }

    @Test
    void no_executor_runs_a_job_for_a_guest() {
        oak.call(core -> core.setJobKinds(Set.of("sum")));
        assertThatThrownBy(() -> guest.core.request(SimulatedMarket.cpus(1, 60), JOB))
                .hasMessageContaining("A guest cannot");

        // A changed node need not know that it is a guest.
        guest.core.setMembers(List.of(oak.asMember(), elm.asMember(), MarketMember.of(guest.peer, "guest")));
        String id = guest.request(SimulatedMarket.cpus(1, 60), JOB);
        market.run(10);

        assertThat(guest.state(id)).isEqualTo(RequestStatus.State.WAITING);
        assertThat(guest.status(id).reason()).contains("for a guest");
    }
}
