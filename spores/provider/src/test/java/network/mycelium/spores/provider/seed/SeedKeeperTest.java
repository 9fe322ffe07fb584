package network.mycelium.spores.provider.seed;

import static network.mycelium.spores.provider.seed.Village.node;
import static network.mycelium.spores.provider.seed.Village.peer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.identity.SeedSpores.Whereabouts;
import org.junit.jupiter.api.Test;

/// Who keeps seed spores right, and who has them decide.
class SeedKeeperTest {
    private static final URI PLACE = URI.create("https://example.com/home.spore");

    private final MemorySeeds seeds = new MemorySeeds(peer(1));
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    /// With these credentials.
    private static SeedConfig config(String... credentials) {
        return (SeedConfig) Proxy.newProxyInstance(
                SeedConfig.class.getClassLoader(),
                new Class<?>[] {SeedConfig.class},
                (proxy, method, arguments) -> credentials);
    }

    private SeedKeeper keeper(Neighbourhood village) {
        return new SeedKeeper(config("Example.com  Bearer 12 34", "bad"), seeds, village);
    }

    private void pass(SeedKeeper keeper, int seconds) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            keeper.look(now);
        }
    }

    @Test
    void nothing_is_written_while_no_place_is_named() {
        pass(keeper(new Village(1)), 60);
        assertThat(seeds.requests).isZero();
    }

    @Test
    void it_is_written_at_once_and_again_when_a_member_comes() {
        seeds.keepAt(List.of(PLACE));
        var village = new Village(1, 2);
        SeedKeeper keeper = keeper(village);
        pass(keeper, 1);
        assertThat(seeds.there.get(PLACE).content().backbone()).hasSize(2);
        village.heard.add(node(3));
        pass(keeper, 10);
        assertThat(seeds.there.get(PLACE).content().backbone())
                .extracting(Whereabouts::peer)
                .contains(peer(3));
        int requests = seeds.requests;
        pass(keeper, 500);
        assertThat(seeds.requests).isEqualTo(requests);
        pass(keeper, 200);
        assertThat(seeds.requests).as("read again").isEqualTo(requests + 1);
    }

    @Test
    void of_many_nodes_the_heaviest_writes_and_the_others_find_it_done() {
        seeds.keepAt(List.of(PLACE));
        List<SeedKeeper> keepers =
                List.of(keeper(new Village(3, 1, 2)), keeper(new Village(2, 3, 1)), keeper(new Village(1, 2, 3)));
        for (int second = 0; second < 60; second++) {
            now = now.plusSeconds(1);
            keepers.forEach(keeper -> keeper.look(now));
        }
        assertThat(seeds.written).isEqualTo(1);
        assertThat(seeds.requests).isEqualTo(3);
    }

    @Test
    void a_part_of_the_network_seeks_those_whom_another_part_named() {
        seeds.keepAt(List.of(PLACE));
        pass(keeper(new Village(1, 2)), 1);
        var other = new Village(3, 4);
        pass(keeper(other), 1);
        assertThat(other.sought).containsExactly(peer(1), peer(2));
    }

    @Test
    void a_place_out_of_reach_is_named_and_tried_ever_less_often() {
        seeds.keepAt(List.of(PLACE));
        seeds.problem = "The seed spore is out of reach.";
        SeedKeeper keeper = keeper(new Village(1));
        pass(keeper, 3600);
        assertThat(seeds.requests).isBetween(5, 15);
        assertThat(keeper.look().problems()).singleElement().satisfies(problem -> {
            assertThat(problem.problem()).contains("out of reach");
            assertThat(problem.remedy()).contains("spore seed remove " + PLACE);
        });
        seeds.problem = "";
        pass(keeper, 600);
        assertThat(keeper.look().problems()).isEmpty();
        assertThat(seeds.there).containsKey(PLACE);
    }

    @Test
    void credentials_are_for_their_host_alone() {
        SeedKeeper keeper = keeper(new Village(1));
        assertThat(keeper.authorization(PLACE)).isEqualTo("Bearer 12 34");
        assertThat(keeper.authorization(URI.create("https://other.example.com/")))
                .isEmpty();
        assertThat(keeper.authorization(URI.create("file:/media/usb"))).isEmpty();
    }

    private SeedArbiter arbiter(AtomicLong nanos, int self, int... others) {
        var village = new Village(self, others);
        return new SeedArbiter(seeds, village, keeper(village), nanos::get);
    }

    @Test
    void of_two_parts_one_gets_an_epoch_and_the_heavier_may_ask_first() throws Exception {
        seeds.keepAt(List.of(PLACE));
        pass(keeper(new Village(1, 2, 3, 4)), 1);
        var nanos = new AtomicLong();
        SeedArbiter heavy = arbiter(nanos, 2, 1);
        SeedArbiter light = arbiter(nanos, 3, 4);
        assertThatThrownBy(() -> light.take(1)).isInstanceOf(IOException.class).hasMessageContaining("has priority");
        assertThat(heavy.take(1)).isTrue();
        assertThat(heavy.take(1)).isTrue();
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(light.take(1)).isFalse();
        assertThat(seeds.there.get(PLACE).content().holder()).contains(peer(2));
        // Who went on asks for the one after when it is split again; nothing goes back.
        assertThat(heavy.take(2)).isTrue();
        assertThat(light.take(1)).isFalse();
    }

    @Test
    void the_lighter_part_goes_on_where_the_heavier_one_does_not_ask() throws Exception {
        seeds.keepAt(List.of(PLACE));
        pass(keeper(new Village(1, 2, 3, 4)), 1);
        var nanos = new AtomicLong();
        SeedArbiter light = arbiter(nanos, 3, 4);
        assertThatThrownBy(() -> light.take(1)).hasMessageContaining("for another 11 seconds");
        nanos.addAndGet(SeedArbiter.TURN.multipliedBy(2).toNanos());
        assertThat(light.take(1)).isTrue();
    }

    @Test
    void a_first_place_decides_though_another_one_is_newer() throws Exception {
        seeds.keepAt(List.of(PLACE));
        pass(keeper(new Village(1, 2, 3, 4)), 1);
        seeds.outdated.add(PLACE);
        SeedArbiter light = arbiter(new AtomicLong(), 3, 4);
        assertThatThrownBy(() -> light.take(1)).hasMessageContaining("has priority");
        assertThat(arbiter(new AtomicLong(), 1, 2).take(1)).isTrue();
    }

    @Test
    void without_a_seed_spore_nobody_decides() {
        SeedArbiter arbiter = arbiter(new AtomicLong(), 1);
        assertThatThrownBy(() -> arbiter.take(1)).hasMessageContaining("`spore seed add` names a web server");
        seeds.keepAt(List.of(PLACE));
        assertThat(Optional.ofNullable(seeds.there.get(PLACE))).isEmpty();
        seeds.problem = "It is out of reach.";
        assertThatThrownBy(() -> arbiter.take(1))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("out of reach");
    }
}
