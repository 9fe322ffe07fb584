package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.Directive;
import network.mycelium.component.director.Assignment.Mode;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.repository.RepositoryIndex.Source;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Version;

class ReconcilerTest {
    private final List<Source> indexes = new ArrayList<>();
    private final FakeManager manager = new FakeManager();
    private final List<String> failed = new ArrayList<>();
    private long now = 1;
    private final Reconciler reconciler = new Reconciler(
            manager,
            () -> List.copyOf(indexes),
            (wanted, why) -> failed.add(wanted.spec() + ": " + why),
            () -> {},
            () -> now);

    private static Assignment wanted(String component, String versions, Mode mode, long number) {
        return Assignment.by(Members.directive(component, versions, Directive.ALL, number, null), mode);
    }

    private static Assignment run(String component, String versions) {
        return wanted(component, versions, Mode.RUN, 1);
    }

    private void reconcile(Assignment... wanted) {
        reconciler.reconcile(List.of(wanted), Set.of(), () -> true);
    }

    private Set<String> loaded() {
        return manager.loaded.keySet();
    }

    @Test
    void what_failed_waits_longer_each_time_and_is_tried_at_once_when_another_index_is_there() {
        reconcile(run("weather", ""));
        reconcile(run("weather", ""));
        assertThat(manager.asked).hasSize(1);
        assertThat(reconciler.running())
                .singleElement()
                .satisfies(r -> assertThat(r.problem()).contains("no index lists weather"));
        now += TimeUnit.SECONDS.toNanos(1);
        reconcile(run("weather", ""));
        assertThat(manager.asked).hasSize(2);
        now += TimeUnit.SECONDS.toNanos(1);
        reconcile(run("weather", ""));
        assertThat(manager.asked).hasSize(2);

        indexes.add(new Source(URI.create("file:///repository/"), Optional.empty(), 1, 1, ""));
        manager.offer("weather", "1.0.0");
        reconcile(run("weather", ""));
        assertThat(manager.loaded.get("weather 1.0.0")).containsExactly("network directive 1");
        assertThat(reconciler.running()).containsExactly(Members.runs("weather", "1.0.0"));
        assertThat(failed).as("what may still come is no failure").isEmpty();

        reconcile();
        assertThat(loaded()).isEmpty();
    }

    @Test
    void what_was_unloaded_by_force_is_reported_until_it_is_loaded_again() {
        manager.offer("weather", "1.0.0");
        reconcile(run("weather", ""));
        var holders = manager.loaded.remove("weather 1.0.0");

        reconcile(run("weather", ""));

        assertThat(loaded()).isEmpty();
        assertThat(reconciler.running())
                .singleElement()
                .satisfies(r -> assertThat(r.problem()).contains("unloaded here", "component load weather"));

        manager.loaded.put("weather 1.0.0", holders);
        reconcile(run("weather", ""));
        assertThat(reconciler.running()).containsExactly(Members.runs("weather", "1.0.0"));
    }

    @Test
    void what_runs_stays_until_its_replacement_runs() {
        manager.offer("weather", "1.0.0");
        reconcile(run("weather", "1.0.0"));
        reconcile(run("weather", "2.0.0"));
        assertThat(loaded()).containsExactly("weather 1.0.0");
        manager.offer("weather", "2.0.0");
        manager.broken.add("weather 2.0.0");
        now += TimeUnit.MINUTES.toNanos(2);
        reconcile(run("weather", "2.0.0"));
        assertThat(loaded()).containsExactly("weather 1.0.0");
        assertThat(failed).containsExactly("weather@2.0.0: it does not start");
        manager.broken.clear();
        now += TimeUnit.MINUTES.toNanos(2);
        reconcile(run("weather", "2.0.0"));
        assertThat(loaded()).containsExactly("weather 2.0.0");
    }

    @Test
    void one_that_fails_however_it_fails_keeps_nothing_from_the_others() {
        manager.offer("alpha", "1.0.0");
        manager.offer("beta", "1.0.0");
        manager.explodesOn = "alpha";
        reconcile(run("alpha", ""), run("beta", ""));
        assertThat(loaded()).containsExactly("beta 1.0.0");
        assertThat(reconciler.running())
                .anyMatch(r -> r.component().equals("alpha") && r.problem().contains("a fault of the manager"));
    }

    @Test
    void what_was_taken_back_is_not_updated_again_before_something_else_is_directed() throws Exception {
        manager.offer("weather", "1.0.0", "2.0.0");
        reconcile(run("weather", "1.0.0"));
        reconcile(wanted("weather", "2.0.0", Mode.RUN, 2));
        manager.replace("weather", new Version("1.0.0"));
        for (int i = 0; i < 5; i++) {
            now += TimeUnit.MINUTES.toNanos(5);
            reconcile(wanted("weather", "2.0.0", Mode.RUN, 2));
            assertThat(loaded()).containsExactly("weather 1.0.0");
        }
        assertThat(failed).singleElement().satisfies(why -> assertThat(why).contains("rolled back to 1.0.0"));
        assertThat(reconciler.running())
                .anyMatch(
                        r -> r.state().equals(NodeState.MISSING) && r.problem().contains("rolled back"));
        reconcile(wanted("weather", "2.0.0", Mode.RUN, 3));
        assertThat(loaded()).containsExactly("weather 2.0.0");
    }

    @Test
    void the_reason_for_a_local_rollback_is_reported() throws Exception {
        manager.offer("weather", "1.0.0", "2.0.0");
        reconcile(run("weather", "2.0.0"));
        manager.replace("weather", new Version("1.0.0"));
        manager.rejected.add(new ComponentStatus.Rejected("2.0.0", "a", "it has no schema.", 1));
        manager.rejected.add(new ComponentStatus.Rejected("3.0.0", "b", "it has no port", 2));
        reconcile(run("weather", "2.0.0"));
        assertThat(reconciler.running())
                .anyMatch(r -> r.problem().startsWith("it was rolled back to 1.0.0 here: it has no schema. It is"));
    }

    @Test
    void what_is_kept_is_held_as_it_is_and_what_does_not_run_is_not_begun() throws Exception {
        manager.offer("weather", "1.0.0", "2.0.0");
        manager.replace("weather", new Version("1.0.0"));
        Assignment keep = wanted("weather", "2.0.0", Mode.KEEP, 1);
        reconcile(keep, wanted("other", "", Mode.KEEP, 1));
        assertThat(manager.loaded).containsEntry("weather 1.0.0", List.of("network directive 1"));
        reconcile(run("weather", "2.0.0"));
        assertThat(manager.loaded).containsOnlyKeys("weather 2.0.0");
    }

    @Test
    void what_is_elsewhere_is_unloaded_unless_somebody_holds_it() throws Exception {
        manager.offer("weather", "1.0.0");
        manager.offer("tuner", "1.0.0");
        manager.replace("weather", new Version("1.0.0"));
        manager.acquire("tuner", "operator");
        reconciler.reconcile(List.of(), Set.of("weather", "tuner"), () -> true);
        assertThat(loaded()).containsExactly("tuner 1.0.0");
    }

    @Test
    void what_runs_on_demand_is_held_by_nobody_and_follows_the_versions() throws Exception {
        manager.offer("weather", "1.0.0", "2.0.0");
        reconcile(wanted("weather", "1.0.0", Mode.ON_DEMAND, 1));
        assertThat(loaded()).isEmpty();
        manager.acquire("weather@1.0.0", "operator");
        reconcile(wanted("weather", "2.0.0", Mode.ON_DEMAND, 2));
        assertThat(manager.loaded).containsEntry("weather 2.0.0", List.of("operator"));
    }
}
