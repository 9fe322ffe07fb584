package network.mycelium.component.director.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.component.ComponentEvent;
import network.mycelium.component.ComponentProgress.Pending;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Lifecycle;
import network.mycelium.component.UpdateOrder;
import network.mycelium.component.director.member.Members;
import network.mycelium.support.deadline.ProgressDeadline;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DirectiveChecksTest {
    private static final Rollout ROLLOUT = new Rollout("1.0.0", 1, 25, 60, 0, false);

    private volatile Optional<String> command = Optional.empty();
    private volatile Optional<String> control = Optional.empty();
    private volatile Optional<String> rollback = Optional.empty();
    private final AtomicLong nanos = new AtomicLong();

    private final DirectiveChecks checks = new DirectiveChecks(
            new LocalNode() {
                @Override
                public Optional<String> commandFailure(List<String> words) {
                    return command;
                }

                @Override
                public Optional<String> controlFailure() {
                    return control;
                }

                @Override
                public Optional<String> rollbackFailure(String spec) {
                    return rollback;
                }
            },
            () -> {});

    @AfterEach
    void close() {
        checks.close();
    }

    private static Directive checked(Rollout rollout) {
        return Members.directive("a", "2.0.0", 1, 1, rollout)
                .with(new Lifecycle(UpdateOrder.AUTOMATIC, List.of("command:a ping"), 0));
    }

    private void awaitPending(boolean failed, String detail) {
        await().until(() -> checks.pending("a", "2.0.0")
                .filter(one -> one.failed() == failed && one.detail().endsWith(detail))
                .isPresent());
    }

    private CheckWatch watch() {
        return new CheckWatch(
                "it", () -> command, new ProgressDeadline(Duration.ofMinutes(1), () -> 0, nanos::get), () -> {});
    }

    @Test
    void a_check_fails_after_its_grace_period_and_recovers() {
        command = Optional.of("refused");
        CheckWatch watch = watch();
        assertThat(watch.pending()).contains(new Pending(false, "it has not passed yet"));
        watch.pass();
        assertThat(watch.pending()).contains(new Pending(false, "it has not passed yet: refused"));
        nanos.set(Duration.ofMinutes(2).toNanos());
        watch.pass();
        assertThat(watch.pending()).contains(new Pending(true, "it failed: refused"));
        command = Optional.empty();
        watch.pass();
        assertThat(watch.pending()).isEmpty();
    }

    @Test
    void one_that_has_passed_fails_only_three_times_in_a_row() {
        CheckWatch watch = watch();
        for (char result : "+--+--".toCharArray()) {
            command = result == '+' ? Optional.empty() : Optional.of("refused");
            watch.pass();
            assertThat(watch.pending()).isEmpty();
        }
        watch.pass();
        assertThat(watch.pending()).contains(new Pending(true, "it failed: refused"));
    }

    @Test
    void only_the_directed_version_is_checked_and_again_after_a_restart() {
        command = Optional.of("refused");
        checks.follow(List.of(checked(null)), _ -> false);
        assertThat(checks.pending("a", "1.0.0")).isEmpty();
        assertThat(checks.pending("b", "2.0.0")).isEmpty();
        awaitPending(true, "the check command:a ping failed: refused");

        command = Optional.empty();
        checks.changed(new ComponentEvent(Instant.EPOCH, ComponentEvent.Type.RESTARTED, "a", "2.0.0", "", ""));
        assertThat(checks.pending("a", "2.0.0").filter(Pending::failed)).isEmpty();
    }

    @Test
    void a_check_fails_a_rollout_only_within_the_nodes_window() {
        command = Optional.of("refused");
        checks.follow(List.of(checked(ROLLOUT)), _ -> true);
        awaitPending(true, "failed: refused");
        checks.follow(List.of(checked(ROLLOUT)), _ -> false);
        awaitPending(false, "failed: refused");
    }

    @Test
    void a_version_on_trial_is_not_ready_until_the_node_can_be_managed() {
        control = Optional.of("the shell does not run");
        rollback = Optional.of("a rollback cannot be planned");
        Directive plain = Members.directive("a", "2.0.0", 1, 1, ROLLOUT);
        checks.follow(List.of(plain), _ -> false);
        assertThat(checks.pending("a", "2.0.0")).isEmpty();

        checks.follow(List.of(plain), _ -> true);
        awaitPending(false, "the shell does not run");
        control = Optional.empty();
        awaitPending(false, "a rollback cannot be planned");
        rollback = Optional.empty();
        await().until(() -> checks.pending("a", "2.0.0").isEmpty());
    }
}
