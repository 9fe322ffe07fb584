package network.mycelium.containers.provider.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// One node of the network may run a machine, whoever died and whoever asks first.
class VmFenceTest {
    private static final String DEPLOYMENT = "component/containers/shop";
    private static final String COPIES = "ram/shop-1";

    private final Fences fences = new Fences();
    private final VmFence oak = of("oak");
    private final VmFence elm = of("elm");
    private final VmFence ash = of("ash");

    private VmFence of(String node) {
        return new VmFence(fences.of(node), "shop", "shop-1");
    }

    @Test
    void one_node_starts_a_machine_and_its_copies_are_free_after_a_term() throws IOException {
        assertThat(oak.take()).isTrue();
        assertThat(elm.take()).isFalse();
        oak.settle();
        assertThat(fences.holder(COPIES))
                .as("an older copy may still think that it is in time")
                .isEqualTo("oak");
        fences.left = Duration.ZERO;
        assertThat(oak.isSettled()).isFalse();
        assertThat(oak.left()).isZero();
        oak.release();
        fences.left = Duration.ofNanos(1);
        assertThat(oak.take()).isTrue();
        oak.settle();
        assertThat(fences.holder(COPIES)).isEmpty();
        assertThat(oak.isSettled()).isTrue();
    }

    @Test
    void where_a_copy_goes_on_nobody_starts_another_one() throws Exception {
        assertThat(oak.take()).isTrue();
        fences.end(COPIES);
        // Its pair takes it.
        fences.of("elm").acquire(COPIES);
        elm.goOn();
        assertThat(elm.left()).isPositive();
        assertThat(elm.isSettled()).isFalse();
        assertThat(elm.token()).isGreaterThan(oak.token());

        fences.end(DEPLOYMENT);
        assertThat(oak.left()).isZero();
        for (int i = 0; i < 3; i++) {
            assertThat(ash.take()).isFalse();
        }
        assertThat(fences.holder(DEPLOYMENT)).as("left to who runs it").isEmpty();
        elm.settle();
        assertThat(elm.isSettled()).isTrue();
        assertThat(ash.take()).isFalse();
    }

    @Test
    void what_comes_too_late_is_given_back() throws IOException {
        oak.close();
        assertThat(oak.take()).isFalse();
        assertThat(fences.holder(DEPLOYMENT)).isEmpty();
        assertThat(elm.take()).isTrue();
    }

    @Test
    void a_copy_does_not_go_on_while_the_machine_starts_anew() throws IOException {
        assertThat(ash.take()).isTrue();
        assertThatThrownBy(elm::goOn).hasMessageContaining("another node may run it");
        assertThat(elm.left()).isZero();
    }

    @Test
    void a_machine_that_needs_no_copy_any_more_keeps_the_fence_of_its_deployment() throws IOException {
        assertThat(oak.take()).isTrue();
        oak.leave();
        assertThat(fences.holder(COPIES)).isEmpty();
        assertThat(fences.holder(DEPLOYMENT)).isEqualTo("oak");
        assertThat(oak.isSettled()).isTrue();
    }

    @Test
    void a_copy_that_was_given_the_machine_has_a_right_from_then_on() throws IOException {
        assertThat(oak.take()).isTrue();
        fences.end(COPIES);
        elm.goOn();
        assertThat(elm.left()).isPositive();
        oak.release();
        elm.settle();
        assertThat(fences.holder(DEPLOYMENT)).isEqualTo("elm");
        assertThat(fences.holder(COPIES)).isEmpty();
    }
}
