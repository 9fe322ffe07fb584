package network.mycelium.node.provider.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.node.Fakes;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.health.HealthCheck.Finding;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.node.provider.ask.Registry;
import network.mycelium.node.provider.settings.SettingsFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Version;

class HealthChecksTest {
    @TempDir
    Path home;

    private static void well(Finding finding) {
        assertThat(finding.problems()).isEmpty();
    }

    private static Problem one(Finding finding) {
        assertThat(finding.problems()).hasSize(1);
        return finding.problems().getFirst();
    }

    @Test
    void a_home_that_is_full_cannot_be_written_or_has_damaged_files_is_a_problem() throws Exception {
        Files.createDirectories(home.resolve("state"));
        well(new HomeCheck(home, 0).look());
        assertThat(one(new HomeCheck(home, Long.MAX_VALUE).look()).problem()).contains("is nearly full");
        Files.createFile(home.resolve("data"));
        assertThat(one(new HomeCheck(home, 0).look()).problem())
                .startsWith(home.resolve("data") + " cannot be written: ");
        assertThat(new HomeCheck(home, Long.MAX_VALUE).look().problems())
                .extracting(Problem::remedy)
                .allMatch(remedy -> remedy.startsWith("free "));
        Files.delete(home.resolve("data"));
        Files.createFile(home.resolve("state/components.journal.damaged"));
        assertThat(one(new HomeCheck(home, 0).look()).problem()).contains("components.journal.damaged");

        for (int i = 0; i < 12; i++) {
            Files.createFile(home.resolve("state/%d.damaged".formatted(i)));
        }
        assertThat(new HomeCheck(home, 0).look().problems().getLast().problem())
                .isEqualTo("3 more damaged files are not shown");
    }

    @Test
    void mistakes_in_settings_are_problems() throws Exception {
        try (var node = new SettingsFixture(home)) {
            well(new SettingsCheck(node.settings).look());
            Files.writeString(home.resolve("config/test.known.conf"), "port = x\n");
            Problem problem = one(new SettingsCheck(node.settings).look());
            assertThat(problem.problem()).startsWith("config/test.known.conf line 1: port takes");
            assertThat(problem.remedy()).contains("node config test.known");
        }
    }

    private static Bundle bundle(int state) {
        return bundle(state, "reference:core");
    }

    private static BundleContext framework(int state, Bundle... bundles) {
        return Fakes.of(BundleContext.class, Map.of("getBundles", a -> bundles, "getBundle", a -> bundle(state)));
    }

    private static Bundle bundle(int state, String location) {
        return Fakes.of(
                Bundle.class,
                Map.of(
                        "getState", a -> state,
                        "getBundleId", a -> 7L,
                        "getLocation", a -> location,
                        "getHeaders", a -> new Hashtable<>(),
                        "getSymbolicName", a -> "test.bundle",
                        "getVersion", a -> Version.parseVersion("1.2.3")));
    }

    @Test
    void a_bundle_that_does_not_run_is_a_problem() {
        Bundle[] bundles = {bundle(Bundle.ACTIVE), bundle(Bundle.STARTING)};
        var context = framework(Bundle.ACTIVE, bundles);
        var nanos = new AtomicLong();
        var check = new BundlesCheck(context, nanos::get);
        well(check.look());
        nanos.set(Duration.ofSeconds(61).toNanos());
        assertThat(one(check.look()).problem()).contains("has been starting for more than 60 seconds");
        bundles[1] = bundle(Bundle.ACTIVE);
        bundles[0] = bundle(Bundle.RESOLVED);
        assertThat(one(check.look()).problem()).isEqualTo("the bundle test.bundle 1.2.3 does not run");
    }

    @Test
    void bundles_whose_turn_has_not_come_are_not_reported_as_broken() {
        var booting = framework(Bundle.STARTING, bundle(Bundle.ACTIVE), bundle(Bundle.INSTALLED));
        assertThat(one(new BundlesCheck(booting, () -> 0).look()))
                .isEqualTo(new Problem(
                        "the node is still starting: 1 of 2 bundles run", "wait, then run `node health` again"));
        well(new BundlesCheck(framework(Bundle.ACTIVE, bundle(Bundle.INSTALLED, "mycelium:digest")), () -> 0).look());
    }

    @Test
    void a_full_heap_is_a_problem() {
        var used = new AtomicLong(99);
        well(new HeapCheck(used::get, 100, () -> used.set(95)).look());
        assertThat(one(new HeapCheck(() -> 96, 100, () -> {}).look()).problem()).contains("nearly full: 96 %");
    }

    @Test
    void a_check_that_fails_or_hangs_is_a_problem_and_keeps_no_other_up() throws Exception {
        var never = new CountDownLatch(1);
        var checkup = new HealthCheckRunner(Registry.with(null), null, Duration.ofSeconds(1));
        List<HealthCheck> checks = List.of(
                check("hangs", () -> {
                    never.await();
                    return new Finding("", List.of());
                }),
                check("fails", () -> {
                    throw new IllegalStateException("broken");
                }),
                check("well", () -> new Finding("fine", List.of())));
        List<HealthCheckRunner.Result> results = checkup.results(checks);
        assertThat(one(results.get(0).finding()).problem()).contains("HealthChecksTest", "no answer within 1 seconds");
        assertThat(one(results.get(1).finding()).problem()).endsWith("gives none: broken");
        assertThat(results.get(2).finding()).isEqualTo(new Finding("fine", List.of()));
    }

    @Test
    void a_long_reason_keeps_its_cause_and_a_cut_list_says_so() throws Exception {
        var problem = new Problem("it failed: " + "x".repeat(9_000) + ": No space left on device", "free some");
        var checkup = new HealthCheckRunner(Registry.with(null), null, Duration.ofSeconds(30));

        List<Problem> shown = checkup.results(List.of(
                        check("many", () -> new Finding("", Collections.nCopies(130, problem)))))
                .getFirst()
                .finding()
                .problems();

        assertThat(shown.getFirst().problem())
                .startsWith("it failed")
                .contains("characters omitted")
                .endsWith("No space left on device");
        assertThat(shown.getLast().problem()).isEqualTo("30 more problems of this check are not shown");
    }

    private static HealthCheck check(String name, java.util.concurrent.Callable<Finding> look) {
        return new HealthCheck() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Finding look() throws Exception {
                return look.call();
            }
        };
    }
}
