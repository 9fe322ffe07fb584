package network.mycelium.node.provider.resources;

import static network.mycelium.node.resources.Resource.DISK;
import static network.mycelium.node.resources.Resource.GPUS;
import static network.mycelium.node.resources.Resource.PROCESSORS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Random;
import network.mycelium.node.resources.Grants.Provided;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.ResourcesException;
import org.junit.jupiter.api.Test;

class GrantsTest {
    private final Ledger ledger = new Ledger(new Totals(1 << 30, 1 << 30, 4000, List.of("/dev/a", "/dev/b")));
    private final BundleResources market = new BundleResources("market", ledger);
    private final BundleResources containers = new BundleResources("containers", ledger);
    private final List<String> ended = new ArrayList<>();

    private Reservation grant(Map<Resource, Long> amounts) throws ResourcesException {
        Reservation reservation = market.reserve("grant", amounts);
        reservation.grant("r-1", "oak");
        return reservation;
    }

    private Reservation part(String name, Map<Resource, Long> amounts) throws ResourcesException {
        return containers.reserveIn(containers.provided().getLast(), name, amounts, () -> ended.add(name));
    }

    private static Map<Resource, Long> cpus(long thousandths) {
        return Map.of(PROCESSORS, thousandths);
    }

    private long reserved() {
        return ledger.usage().get(PROCESSORS).reserved();
    }

    @Test
    void a_part_of_a_grant_is_counted_once_and_fits_on_a_full_node() throws Exception {
        grant(cpus(4000));
        part("web", cpus(1500));
        assertThat(reserved()).isEqualTo(4000);
        assertThat(ledger.reserved()).map(one -> one.amounts().get(PROCESSORS)).containsExactly(2500L, 1500L);
        assertThatThrownBy(() -> containers.reserve("plain", cpus(1))).isInstanceOf(ResourcesException.class);
    }

    @Test
    void the_parts_never_exceed_the_grant_although_the_node_has_more() throws Exception {
        grant(cpus(1000));
        Reservation web = part("web", cpus(600));
        assertThatThrownBy(() -> part("db", cpus(600)))
                .hasMessage("db takes 0.6 of processors, and the grant r-1 has 0.4 left.");
        assertThatThrownBy(() -> part("db", Map.of(DISK, 1L))).isInstanceOf(ResourcesException.class);
        assertThatThrownBy(() -> web.change(cpus(1001))).isInstanceOf(ResourcesException.class);
        web.change(cpus(400));
        part("db", cpus(600));
        assertThat(reserved()).isEqualTo(1000);
    }

    @Test
    void the_end_of_a_grant_notifies_its_open_parts_which_count_until_they_are_closed() throws Exception {
        Reservation grant = grant(cpus(2000));
        Provided provided = containers.provided().getFirst();
        Reservation web = part("web", cpus(500));
        part("done", cpus(500)).close();
        grant.close();
        grant.close();
        assertThat(ended).containsExactly("web");
        assertThat(reserved()).isEqualTo(500);
        assertThatThrownBy(() -> containers.reserveIn(provided, "late", cpus(1), () -> {}))
                .isInstanceOf(NoSuchElementException.class);
        web.close();
        assertThat(ledger.reserved()).isEmpty();
    }

    @Test
    void grants_end_with_their_bundle_even_if_a_listener_throws() throws Exception {
        grant(cpus(2000));
        containers.reserveIn(containers.provided().getFirst(), "bad", cpus(1), () -> {
            throw new IllegalStateException("a faulty listener");
        });
        part("web", cpus(500));
        market.deactivate();
        assertThat(ended).containsExactly("web");
        assertThat(containers.provided()).isEmpty();
    }

    @Test
    void a_part_gets_the_gpus_of_its_grant() throws Exception {
        containers.reserve("plain", Map.of(GPUS, 1L));
        grant(Map.of(GPUS, 1L));
        assertThat(part("web", Map.of(GPUS, 1L)).gpus()).containsExactly("/dev/b");
    }

    @Test
    void a_grant_keeps_its_holder_and_amounts_and_a_part_cannot_be_granted_again() throws Exception {
        Reservation grant = grant(cpus(1000));
        grant.grant("r-1", "oak");
        assertThatThrownBy(() -> grant.grant("r-1", "elm")).hasMessageContaining("belongs to a grant");
        assertThatThrownBy(() -> grant.change(cpus(1))).hasMessageContaining("fixed");
        assertThatThrownBy(() -> part("web", cpus(1)).grant("r-2", "elm")).hasMessageContaining("belongs to a grant");
        assertThat(containers.provided()).containsExactly(new Provided("r-1", "oak", cpus(1000)));
    }

    @Test
    void in_any_order_of_operations_the_list_adds_up_and_stays_within_the_total() {
        var random = new Random(1);
        List<Reservation> open = new ArrayList<>();
        int refused = 0;
        for (int step = 0; step < 5000; step++) {
            Map<Resource, Long> amounts = cpus(1 + random.nextInt(1500));
            try {
                switch (random.nextInt(4)) {
                    case 0 -> open.add(grant(amounts));
                    case 1 ->
                        open.add(
                                containers.provided().isEmpty()
                                        ? containers.reserve("p", amounts)
                                        : part("p", amounts));
                    default -> {
                        if (open.size() > 4) {
                            open.remove(random.nextInt(open.size())).close();
                        }
                    }
                }
            } catch (ResourcesException e) {
                refused++;
                open.remove(random.nextInt(open.size())).close();
            }
            List<Long> listed = ledger.reserved().stream()
                    .map(one -> one.amounts().get(PROCESSORS))
                    .toList();
            assertThat(listed).allMatch(amount -> amount >= 0);
            assertThat(reserved())
                    .isEqualTo(listed.stream().mapToLong(Long::longValue).sum())
                    .isLessThanOrEqualTo(4000);
        }
        assertThat(refused).isPositive();
        assertThat(ended).isNotEmpty();
    }
}
