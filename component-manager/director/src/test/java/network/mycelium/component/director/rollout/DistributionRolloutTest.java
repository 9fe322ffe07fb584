package network.mycelium.component.director.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import org.junit.jupiter.api.Test;

/// A rollout in which each node downloads for 20 seconds, is unreachable while it restarts, and is then on trial.
class DistributionRolloutTest {
    private static final String OLD = "1.0.0";
    private static final String NEW = "2.0.0";
    private static final int DOWNLOAD = 20;
    private static final int TRIAL = 5;

    private final class Node {
        private final int number;
        private final List<String> changes = new ArrayList<>();
        private final List<String> gated = new ArrayList<>();
        private List<RolloutState> disk = List.of();
        private long start;
        private String course = "";
        private boolean wasStopped;
        private Rollouts rollouts = boot();
        private int restartSeconds = 30;
        /// Seconds since it took the new version; negative while it has the old one.
        private int age = -1;

        private Node(int number) {
            this.number = number;
        }

        private Rollouts boot() {
            return new Rollouts(disk, all -> disk = List.copyOf(all), ++start, Optional::empty, component -> {
                gated.add(component + " in start " + start);
                return Optional.empty();
            });
        }

        private boolean isReachable() {
            return age < DOWNLOAD || age >= DOWNLOAD + restartSeconds;
        }

        private LiveMember heard(long now) {
            List<Running> all = new ArrayList<>(rollouts.report());
            if (age < 0 || age >= DOWNLOAD + restartSeconds + TRIAL) {
                all.add(Members.runs("distribution", age < 0 ? OLD : NEW));
            }
            return Members.heard(number, now, all.toArray(Running[]::new));
        }

        private void step(long now, List<LiveMember> living) {
            if (isReachable()) {
                Set<String> placed =
                        new HashSet<>(living.stream().map(LiveMember::peer).toList());
                Rollouts.Decision decision = rollouts.now(directive, placed, Members.view(now, true, number, living));
                String wanted = decision.directive().versions();
                course = decision.course();
                wasStopped |= course.startsWith("stopped");
                if (wanted.equals(NEW) != age >= 0) {
                    changes.add(wanted);
                    age = wanted.equals(NEW) ? 0 : -1;
                }
            }
            if (age >= 0 && ++age == DOWNLOAD) {
                rollouts.close();
                rollouts = boot();
            }
        }
    }

    private final List<Node> nodes = IntStream.range(0, 3).mapToObj(Node::new).toList();
    private final Directive directive = Members.directive(
            "distribution", NEW, Directive.ALL, 5, new Rollout(OLD, 1, 1, 10, 0, false, Members.ids(0, 1, 2)));

    private void run(int seconds) {
        for (int second = 1; second <= seconds; second++) {
            long now = second * 1000L;
            List<LiveMember> living = nodes.stream()
                    .filter(Node::isReachable)
                    .map(node -> node.heard(now))
                    .toList();
            nodes.forEach(node -> node.step(now, living));
        }
    }

    @Test
    void no_node_goes_back_while_another_restarts_or_after_its_own_restart() {
        run(300);

        for (Node node : nodes) {
            assertThat(node.changes).containsExactly(NEW);
            assertThat(node.wasStopped).isFalse();
            assertThat(node.gated).hasSize(DOWNLOAD).containsOnly("core in start 1");
        }
    }

    @Test
    void a_node_that_stays_unreachable_stops_the_rollout_and_restarts_no_other() {
        nodes.get(1).restartSeconds = 10_000;

        run(500);

        assertThat(nodes.get(0).changes).containsExactly(NEW);
        assertThat(nodes.get(2).course).startsWith("stopped");
        assertThat(nodes.get(2).changes).isEmpty();
    }
}
