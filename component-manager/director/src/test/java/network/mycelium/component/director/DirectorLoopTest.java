package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.support.loop.ControlLoop;
import org.junit.jupiter.api.Test;

class DirectorLoopTest {
    private long nanos;
    private boolean settled = true;
    private boolean polled;
    private boolean reportChanged;
    private Runnable during = () -> {};

    /// For each pass, whether it followed a rest.
    private final List<Boolean> passes = new ArrayList<>();

    private final DirectorLoop loop = new DirectorLoop(
            rested -> {
                passes.add(rested);
                during.run();
                return new DirectorLoop.Result(settled, polled, () -> reportChanged);
            },
            new HeapGuard(),
            () -> nanos);

    private int passesIn(int seconds) {
        passes.clear();
        for (long end = nanos + Duration.ofSeconds(seconds).toNanos(); nanos < end; ) {
            Duration wait = loop.step();
            nanos += wait.toNanos();
        }
        return passes.size();
    }

    @Test
    void it_runs_every_second_until_it_is_settled_and_then_twice_a_minute() {
        settled = false;
        assertThat(passesIn(60)).isEqualTo(60);

        settled = true;
        assertThat(passesIn(DirectorLoop.PASSES_AFTER_EVENT)).isEqualTo(DirectorLoop.PASSES_AFTER_EVENT);
        assertThat(passesIn(60)).isEqualTo(2);
        assertThat(passes).containsOnly(true);
    }

    @Test
    void each_kind_of_event_ends_the_rest_also_during_a_pass() {
        for (Consumer<DirectorLoop> event :
                List.<Consumer<DirectorLoop>>of(DirectorLoop::wake, DirectorLoop::wakeSoon, DirectorLoop::wakeLater)) {
            during = () -> {};
            passesIn(60);
            during = () -> event.accept(loop);
            assertThat(loop.step()).isEqualTo(ControlLoop.RESTING);
            during = () -> {};

            assertThat(loop.step()).isEqualTo(DirectorLoop.ACTIVE);
        }
    }

    @Test
    void the_report_of_loaded_components_is_polled_and_a_change_causes_a_pass() {
        polled = true;
        passesIn(10);
        assertThat(passesIn(60)).isEqualTo(2);
        assertThat(loop.step()).isEqualTo(DirectorLoop.ACTIVE);

        reportChanged = true;

        assertThat(passesIn(2)).isEqualTo(2);
        assertThat(passes).containsExactly(true, false);
    }

    @Test
    void a_pass_that_fails_during_a_rest_is_repeated() {
        polled = true;
        passesIn(10);
        nanos += ControlLoop.RESTING.toNanos();
        during = () -> {
            throw new IllegalStateException();
        };
        assertThatIllegalStateException().isThrownBy(loop::step);
        during = () -> {};

        assertThat(passesIn(1)).isOne();
    }
}
