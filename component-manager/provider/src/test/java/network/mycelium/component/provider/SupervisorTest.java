package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.component.ComponentEvent;
import network.mycelium.component.Lease;
import network.mycelium.component.provider.readiness.Verdict;
import network.mycelium.component.provider.state.Journal;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Its decisions, by a clock of the test and over components that are as the test says.
class SupervisorTest {
    private static final long DELAY = 200;

    @TempDir
    Path temp;

    private long now = 1_000_000;
    private final FakeWard ward = new FakeWard();
    private Supervisor supervisor;

    private static ComponentRecord record(String name, String... wishes) {
        return new ComponentRecord(name, "1.0.0", name, List.of(name), List.of(wishes), false, false, "", List.of());
    }

    private void make(ComponentRecord... components) throws Exception {
        Map<String, ComponentRecord> all = new HashMap<>();
        Arrays.stream(components).forEach(c -> all.put(c.key(), c));
        var journal = Journal.open(temp.resolve("journal"));
        journal.append(new NodeSet(1, all, Map.of(), Map.of()));
        journal.close();
        ward.changes = new Changes(null, null, journal, new Runtimes(() -> now), ward.events);
        supervisor = new Supervisor(ward, TestConfig::defaults, () -> now, percent -> ward.heapPercent > percent);
    }

    @BeforeEach
    void listen() {
        ward.events.add(ward.told::add);
    }

    @AfterEach
    void close() {
        ward.events.close();
    }

    private void lookAfter(long millis) throws InterruptedException {
        now += millis;
        supervisor.look();
    }

    @Test
    void it_sleeps_until_the_next_health_check_or_restart() throws Exception {
        make(record("a", "operator"));
        lookAfter(0);
        assertThat(supervisor.pause()).isEqualTo(TestConfig.defaults().health_interval_millis());

        ward.problems.put("a@1.0.0", "it fell");
        lookAfter(supervisor.pause());

        assertThat(supervisor.pause()).isEqualTo(DELAY);
    }

    @Test
    void it_looks_every_second_while_a_component_lingers() throws Exception {
        make(record("a"));
        lookAfter(0);

        assertThat(supervisor.pause()).isEqualTo(1000);
    }

    @Test
    void what_runs_well_and_is_wanted_is_left_alone() throws Exception {
        make(record("a", "operator"));
        for (int i = 0; i < 100; i++) {
            lookAfter(10_000);
        }
        assertThat(ward.done).isEmpty();
    }

    @Test
    void a_failed_component_is_restarted_after_a_delay_that_doubles_and_then_given_up() throws Exception {
        make(record("a", "operator"));
        ward.problems.put("a@1.0.0", "it fell");
        lookAfter(0);
        assertThat(ward.done).isEmpty();
        lookAfter(DELAY - 1);
        assertThat(ward.done).isEmpty();
        for (int restart = 0; restart < 3; restart++) {
            lookAfter(restart == 0 ? 1 : DELAY << restart);
            lookAfter(0);
        }
        assertThat(ward.done)
                .filteredOn(d -> !d.equals("fetch"))
                .containsExactly("restart a@1.0.0", "restart a@1.0.0", "restart a@1.0.0");
        lookAfter(DELAY << 3);
        assertThat(ward.done).endsWith("give up a@1.0.0");
        await().untilAsserted(() -> assertThat(ward.told)
                .extracting(e -> e.type() + " " + e.detail())
                .containsExactly("FAILED it fell"));
    }

    @Test
    void what_waits_for_a_service_or_was_stopped_by_an_operator_is_left_alone() throws Exception {
        make(record("a", "operator"));
        ward.problems.put("a@1.0.0", "it does not run");
        for (var kind : List.of(Verdict.Kind.STOPPED, Verdict.Kind.UNSATISFIED)) {
            ward.kind = kind;
            for (int i = 0; i < 20; i++) {
                lookAfter(61_000);
            }
        }
        assertThat(ward.done).isEmpty();
    }

    @Test
    void what_may_only_have_wrong_settings_is_restarted_and_never_given_up() throws Exception {
        make(record("a", "operator"));
        ward.problems.put("a@1.0.0", "invalid port");
        ward.kind = Verdict.Kind.MISCONFIGURED;
        for (int i = 0; i < 50; i++) {
            lookAfter(61_000);
        }
        assertThat(ward.done).contains("restart a@1.0.0").doesNotContain("give up a@1.0.0");
    }

    @Test
    void what_heals_is_told_and_its_failures_are_forgotten_after_a_while() throws Exception {
        make(record("a", "operator"));
        ward.problems.put("a@1.0.0", "it fell");
        ward.heals = true;
        lookAfter(0);
        lookAfter(DELAY);
        await().untilAsserted(() ->
                assertThat(ward.told).extracting(e -> e.type().name()).containsExactly("FAILED", "RESTARTED"));
        assertThat(ward.changes.runtimes().of("a@1.0.0").restarts()).isEqualTo(1);
        lookAfter(10_000);
        lookAfter(60_001);
        assertThat(ward.changes.runtimes().of("a@1.0.0").restarts()).isZero();
    }

    /// A bundle that no source has now says nothing about the component.
    @Test
    void what_only_lacks_a_bundle_is_fetched_without_the_lock_and_never_given_up() throws Exception {
        make(record("a", "operator"));
        ward.problems.put("a@1.0.0", "lib is not installed");
        ward.complete = false;
        for (int i = 0; i < 50; i++) {
            lookAfter(61_000);
        }
        assertThat(ward.done).contains("fetch").doesNotContain("give up a@1.0.0");
        assertThat(ward.done.stream().filter(d -> d.startsWith("restart")).count())
                .isGreaterThan(10);
        ward.complete = true;
        ward.problems.clear();
        lookAfter(61_000);
        assertThat(ward.changes.runtimes().of("a@1.0.0").problem()).isEmpty();
    }

    @Test
    void nothing_is_a_failure_while_the_framework_stops() throws Exception {
        make(record("a", "operator"));
        ward.problems.put("a@1.0.0", "is not active");
        ward.stopping = true;
        lookAfter(0);
        lookAfter(10_000);
        assertThat(ward.told).isEmpty();
        assertThat(ward.done).isEmpty();
    }

    @Test
    void what_is_in_quarantine_is_left_there() throws Exception {
        make(record("a", "operator").inQuarantine());
        ward.problems.put("a@1.0.0", "it fell");
        lookAfter(0);
        lookAfter(100_000);
        assertThat(ward.done).isEmpty();
    }

    @Test
    void what_nobody_holds_goes_after_it_lingered() throws Exception {
        make(record("a"), record("b", "operator"));
        ward.changes.runtimes().of("a@1.0.0");
        lookAfter(59_999);
        assertThat(ward.done).isEmpty();
        lookAfter(1);
        assertThat(ward.done).containsExactly("unload a@1.0.0 by linger");
    }

    @Test
    void a_lease_keeps_a_component_and_its_end_begins_the_lingering() throws Exception {
        make(record("a"));
        var lease = new HeldByTest();
        ward.changes.runtimes().of("a@1.0.0").add(lease);
        lookAfter(1_000_000);
        assertThat(ward.done).isEmpty();
        ward.changes.runtimes().of("a@1.0.0").remove(lease);
        lookAfter(59_999);
        assertThat(ward.done).isEmpty();
        lookAfter(1);
        assertThat(ward.done).containsExactly("unload a@1.0.0 by linger");
    }

    private record HeldByTest() implements Lease {
        @Override
        public String component() {
            return "a";
        }

        @Override
        public String version() {
            return "1.0.0";
        }

        @Override
        public String holder() {
            return "test";
        }

        @Override
        public void close() {
            // The test removes it.
        }
    }

    @Test
    void when_the_heap_is_short_the_longest_unused_goes_first_until_there_is_room() throws Exception {
        make(record("old"), record("older"), record("held", "operator"), record("young"));
        for (String name : List.of("older", "old", "young")) {
            ward.changes.runtimes().of(name + "@1.0.0");
            now += 10;
        }
        ward.heapPercent = 110;
        lookAfter(0);
        assertThat(ward.done).containsExactly("unload older@1.0.0 by memory", "unload old@1.0.0 by memory");
        ward.done.clear();
        lookAfter(0);
        assertThat(ward.done).isEmpty();
    }

    @Test
    void a_stopped_bundle_is_looked_at_before_the_next_interval() throws Exception {
        make(record("a", "operator"));
        lookAfter(0);
        ward.problems.put("a@1.0.0", "is not active");
        lookAfter(10);
        assertThat(ward.changes.runtimes().of("a@1.0.0").problem()).isEmpty();
        supervisor.check();
        lookAfter(10);
        assertThat(ward.changes.runtimes().of("a@1.0.0").problem()).isEqualTo("is not active");
    }

    @Test
    void its_thread_goes_on_after_a_failure_and_ends_with_it() throws Exception {
        make(record("a", "operator"));
        ward.problems.put("a@1.0.0", "it fell");
        ward.heals = true;
        supervisor.start();
        try {
            supervisor.check();
            await().until(() -> ward.changes.runtimes().of("a@1.0.0").problem().equals("it fell"));
            now += DELAY;
            supervisor.wake();
            await().until(() -> ward.done.contains("restart a@1.0.0"));
        } finally {
            supervisor.close();
        }
    }

    private List<String> events() {
        // Delivers the events that are still queued.
        ward.events.tell(ComponentEvent.Type.HELD, "end", "", "", "");
        await().until(() -> ward.told.stream().anyMatch(e -> e.component().equals("end")));
        return ward.told.stream()
                .filter(e -> !e.component().equals("end"))
                .map(e -> e.type() + " " + e.detail())
                .toList();
    }

    @Test
    void a_reactivation_is_no_failure_and_a_longer_outage_ends_with_an_event() throws Exception {
        make(record("a", "operator"));
        ward.kind = Verdict.Kind.UNSATISFIED;
        for (long outage : List.of(Supervisor.REACTIVATION_MILLIS - 1, Supervisor.REACTIVATION_MILLIS)) {
            ward.problems.put("a@1.0.0", "waits for " + outage);
            lookAfter(61_000);
            lookAfter(outage);
            ward.problems.clear();
            lookAfter(61_000);
        }
        assertThat(events()).containsExactly("FAILED waits for 3000", "RESTARTED runs again after: waits for 3000");
    }

    @Test
    void a_long_download_and_its_installation_are_neither_a_failure_nor_restarts() throws Exception {
        make(record("a", "operator"));
        ward.complete = false;
        ward.problems.put("a@1.0.0", "lib is on its way");
        for (int i = 0; i < 20; i++) {
            ward.kind = i % 4 == 3 ? Verdict.Kind.DOWNLOADED : Verdict.Kind.DOWNLOADING;
            lookAfter(61_000);
        }
        ward.complete = true;
        ward.kind = Verdict.Kind.FAILED;
        ward.heals = true;
        lookAfter(61_000);
        lookAfter(61_000);
        assertThat(ward.problems).isEmpty();
        assertThat(ward.changes.runtimes().of("a@1.0.0").restarts()).isZero();
        assertThat(ward.told).isEmpty();
    }

    @Test
    void what_is_still_starting_is_left_alone() throws Exception {
        make(record("a", "operator"));
        ward.kind = Verdict.Kind.STARTING;
        ward.problems.put("a@1.0.0", "its health check has not responded yet");
        for (int i = 0; i < 10; i++) {
            lookAfter(61_000);
        }
        assertThat(ward.done).isEmpty();
    }

    @Test
    void a_download_is_reported_as_a_failure_only_when_it_has_failed() throws Exception {
        make(record("a", "operator"));
        ward.complete = false;
        for (var kind : List.of(Verdict.Kind.DOWNLOADING, Verdict.Kind.FAILED)) {
            ward.kind = kind;
            ward.problems.put("a@1.0.0", "lib is " + kind);
            for (int i = 0; i < 5; i++) {
                lookAfter(61_000);
            }
            assertThat(ward.done).contains("fetch");
        }
        assertThat(events()).containsExactly("FAILED lib is FAILED");
    }
}
