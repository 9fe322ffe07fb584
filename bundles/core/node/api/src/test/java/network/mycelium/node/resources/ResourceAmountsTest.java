package network.mycelium.node.resources;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ResourceAmountsTest {
    private static final ResourceAmounts RISING = new ResourceAmounts(10, 20, 30, 40);
    private static final ResourceAmounts FALLING = new ResourceAmounts(40, 30, 20, 10);

    @Test
    void arithmetic_treats_each_resource_separately() {
        assertThat(RISING.plus(FALLING)).isEqualTo(new ResourceAmounts(50, 50, 50, 50));
        assertThat(RISING.max(FALLING)).isEqualTo(new ResourceAmounts(40, 30, 30, 40));
        assertThat(RISING.times(3)).isEqualTo(new ResourceAmounts(30, 60, 90, 120));
    }

    @Test
    void a_difference_is_never_negative() {
        assertThat(RISING.minus(FALLING)).isEqualTo(new ResourceAmounts(0, 0, 10, 30));
    }

    @ParameterizedTest
    @EnumSource(Resource.class)
    void one_unit_too_much_of_any_resource_does_not_fit(Resource resource) {
        ResourceAmounts more = RISING.plus(ResourceAmounts.of(Map.of(resource, 1L)));

        assertThat(RISING.fitsIn(RISING)).isTrue();
        assertThat(RISING.fitsIn(more)).isTrue();
        assertThat(more.fitsIn(RISING)).isFalse();
    }

    @Test
    void the_map_has_the_units_of_the_inventory_and_no_zeros() {
        assertThat(ResourceAmounts.ofCpusAndMiB(0.2496, 3).withGpus(2).toMap())
                .isEqualTo(Map.of(Resource.PROCESSORS, 250L, Resource.MEMORY, 3L << 20, Resource.GPUS, 2L));
    }
}
