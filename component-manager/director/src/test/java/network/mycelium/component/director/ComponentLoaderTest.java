package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.ComponentLoader.Goal;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NodeState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ComponentLoaderTest {
    private final FakeManager manager = new FakeManager();
    private final CompletableFuture<Void> download = new CompletableFuture<>();
    private final AtomicLong nanos = new AtomicLong();
    private final ComponentLoader loader =
            new ComponentLoader(manager, new FakeDirected(), List::of, new HeapGuard(), () -> {}, nanos::get);

    @BeforeEach
    void begin() {
        manager.offer("weather", "1.0.0");
        manager.offer("tuner", "1.0.0");
        loader.start();
    }

    @AfterEach
    void end() throws InterruptedException {
        download.complete(null);
        loader.close();
    }

    private Goal request(String... components) {
        List<Assignment> wanted = Stream.of(components)
                .map(name -> Assignment.by(Members.directive(name, "", Directive.ALL, 1, null), Assignment.Mode.RUN))
                .toList();
        var goal = new Goal(wanted, Set.of(), false, true);
        loader.request(goal);
        return goal;
    }

    private void awaitDownload() {
        await().until(() -> download.getNumberOfDependents() > 0);
    }

    @Test
    void a_slow_load_and_those_behind_it_are_reported_as_starting() {
        manager.slow.put("weather", download);
        Goal goal = request("weather", "tuner");
        awaitDownload();
        assertThat(loader.running()).isEmpty();

        nanos.addAndGet(ComponentLoader.SLOW.toNanos());
        assertThat(loader.running())
                .containsExactly(
                        new Running("weather", "", NodeState.STARTING, "it is being downloaded or started"),
                        new Running("tuner", "", NodeState.STARTING, "it waits for the load of weather"));

        download.complete(null);
        await().until(() -> loader.hasReached(goal));
        assertThat(loader.running()).containsExactly(Members.runs("tuner", "1.0.0"), Members.runs("weather", "1.0.0"));
    }

    @Test
    void what_was_withdrawn_during_a_slow_load_is_not_begun() {
        manager.slow.put("weather", download);
        request("weather", "tuner");
        awaitDownload();

        Goal goal = request("weather");
        download.complete(null);

        await().until(() -> loader.hasReached(goal));
        assertThat(manager.asked).containsExactly("acquire weather");
    }

    @Test
    void a_failure_is_handed_over_once_and_stays_reported_until_a_retry_lasts() {
        manager.broken.add("weather 1.0.0");
        Goal goal = request("weather");
        await().until(() -> loader.hasReached(goal));
        List<String> failures = new ArrayList<>();
        loader.takeFailures((wanted, why) -> failures.add(why));
        loader.takeFailures((wanted, why) -> failures.add(why));
        assertThat(failures).containsExactly("it does not start");

        manager.slow.put("weather", download);
        nanos.addAndGet(ComponentLoader.SLOW_RETRY.toNanos());
        request("weather");
        awaitDownload();
        nanos.addAndGet(ComponentLoader.SLOW.toNanos());
        assertThat(loader.running()).extracting(Running::state).containsExactly(NodeState.MISSING);

        nanos.addAndGet(ComponentLoader.SLOW_RETRY.toNanos());
        assertThat(loader.running()).extracting(Running::state).containsExactly(NodeState.STARTING);
    }
}
