package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.component.Change;
import network.mycelium.component.provider.framework.WorkDeadline;
import network.mycelium.component.provider.readiness.BundleDiagnosis;
import network.mycelium.component.provider.readiness.Readiness;
import network.mycelium.component.provider.readiness.Verdict;
import network.mycelium.component.provider.readiness.Verdict.Kind;
import network.mycelium.support.deadline.ProgressDeadline;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.Bundle;
import org.osgi.service.cm.ConfigurationAdmin;

/// Readiness of DS components, with Felix SCR and Configuration Admin.
class DsReadinessTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String DOWN = "test.ds.down";
    private static final String IMMEDIATE = "immediate='true'";
    private static final String SERVICE = "<service><provide interface='java.lang.Runnable'/></service>";
    private static final String NEEDS = "<reference name='source' interface='java.lang.Readable'/>";
    private static final String FAILS = "<property name='mode' value='fail'/>";

    /// Does in `activate` what its property `mode` says.
    public static class Part implements Runnable {
        public void activate(Map<String, Object> properties) throws InterruptedException {
            switch (String.valueOf(properties.get("mode"))) {
                case "fail" -> throw new IllegalStateException("cannot\npoll", new java.io.IOException("no disk"));
                case "optional" -> throw new NoClassDefFoundError("org/absent/Servlet");
                case "hang" -> new CountDownLatch(1).await();
                default -> {
                    if (Boolean.getBoolean(DOWN)) {
                        throw new IllegalStateException("the database is down");
                    }
                }
            }
        }

        @Override
        public void run() {}
    }

    @TempDir
    Path temp;

    private Workbench bench;

    @BeforeEach
    void start() throws Exception {
        bench = new Workbench(temp);
        for (String name : List.of("org.apache.felix.cm.PersistenceManager", "org.apache.felix.scr.impl.Activator")) {
            var jar = Class.forName(name).getProtectionDomain().getCodeSource().getLocation();
            bench.context.installBundle("reference:" + jar).start();
        }
    }

    @AfterEach
    void stop() throws Exception {
        System.clearProperty(DOWN);
        bench.close();
    }

    private static String ds(String name, String attributes, String... elements) {
        return "<scr:component xmlns:scr='http://www.osgi.org/xmlns/scr/v1.3.0' name='%s' %s>%s<implementation class='%s'/></scr:component>"
                .formatted(name, attributes, String.join("", elements), Part.class.getName());
    }

    private static TestBundle with(TestBundle bundle, String... components) {
        return bundle.header("Service-Component", "OSGI-INF/all.xml")
                .file("OSGI-INF/all.xml", "<components>" + String.join("", components) + "</components>")
                .containing(Part.class);
    }

    private static TestBundle own(String version, String... components) {
        return with(TestBundle.component("a", version), components);
    }

    private static TestBundle foreign(String... components) {
        return with(TestBundle.named("a", "1.0.0"), components);
    }

    private List<Bundle> started(TestBundle bundle) throws Exception {
        Bundle installed = bench.install(bundle);
        installed.start();
        return List.of(installed);
    }

    private String awaited(List<Bundle> bundles) throws InterruptedException {
        return bench.readiness.await(bundles, new WorkDeadline(Duration.ofMillis(300)));
    }

    private void configure(String pid, Map<String, Object> values) throws Exception {
        bench.context
                .getService(bench.context.getServiceReference(ConfigurationAdmin.class))
                .getConfiguration(pid, "?")
                .update(new Hashtable<>(values));
    }

    private Verdict becomes(List<Bundle> bundles, Kind kind) {
        return await().until(() -> bench.readiness.status(bundles), verdict -> verdict.kind() == kind);
    }

    @ParameterizedTest
    @CsvSource({"true,true,false", "true,true,true", "true,false,true", "false,true,false", "false,false,true"})
    void a_version_that_throws_in_activate_is_refused_and_the_working_one_stays(
            boolean isOwn, boolean immediate, boolean service) throws Exception {
        String attributes = immediate ? IMMEDIATE : "";
        String provides = service ? SERVICE : "";
        bench.ready = SOON;
        bench.publish(
                with(
                        isOwn ? TestBundle.component("a", "1.0.0") : TestBundle.named("a", "1.0.0"),
                        ds("poller", attributes, provides)),
                with(
                        isOwn ? TestBundle.component("a", "1.1.0") : TestBundle.named("a", "1.1.0"),
                        ds("poller", attributes, provides, FAILS)));
        bench.load("a@1.0.0");
        assertThatThrownBy(() -> bench.change(Change.Kind.UPDATE, "a"))
                .hasMessageContaining(
                        "a 1.1.0: DS component poller failed to activate: java.lang.IllegalStateException:"
                                + " cannot poll, caused by java.io.IOException: no disk, at " + Part.class.getName()
                                + ".activate(");
        assertThat(bench.active()).containsExactly("a 1.0.0");
        assertThat(bench.care.problem(bench.component("a@1.0.0"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_broken_description_is_not_ready(boolean immediate) throws Exception {
        String good = ds("p", immediate ? IMMEDIATE : "", SERVICE);
        for (String broken : List.of(
                good.replace("$Part", "$Absent"), good.replace("name='p'", "name='p' activate='absent'"), "<broken")) {
            List<Bundle> bundles = started(foreign(broken));
            assertThat(awaited(bundles)).as(broken).contains("a 1.0.0", "DS component");
            bundles.getFirst().uninstall();
        }
    }

    @Test
    void a_lost_service_shows_within_a_second_after_a_quiet_period() throws Exception {
        var now = new AtomicLong();
        var readiness = new Readiness(bench.context, bench.installed, now::get);
        readiness.open();
        var source = bench.context.registerService(Readable.class, _ -> -1, null);
        List<Bundle> bundles = started(own("1.0.0", ds("reader", IMMEDIATE, NEEDS)));
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(readiness.status(bundles).kind()).isEqualTo(Kind.READY);

        source.unregister();
        now.addAndGet(Duration.ofMillis(1001).toNanos());

        assertThat(readiness.status(bundles).kind()).isEqualTo(Kind.UNSATISFIED);
        readiness.close();
    }

    @Test
    void a_restored_component_that_lacks_a_service_is_starting_until_the_boot_is_over() throws Exception {
        var source = bench.context.registerService(Readable.class, _ -> -1, null);
        bench.ready = SOON;
        bench.publish(own("1.0.0", ds("reader", IMMEDIATE, NEEDS))).load("a");
        source.unregister();
        var now = new AtomicLong();
        bench.care.booted(new ProgressDeadline(SOON, () -> 0, now::get));
        var component = bench.component("a@1.0.0");
        assertThat(bench.care.verdict(component).kind()).isEqualTo(Kind.STARTING);
        now.set(SOON.toNanos());
        assertThat(bench.care.verdict(component).kind()).isEqualTo(Kind.UNSATISFIED);
    }

    @Test
    void a_delayed_component_that_hangs_is_not_ready() throws Exception {
        bench.startTimeout = Duration.ofMillis(300);
        assertThat(awaited(started(own("1.0.0", ds("p", "", SERVICE, "<property name='mode' value='hang'/>")))))
                .contains("activating DS component p took more than 0.3 s");
    }

    @Test
    void a_delayed_component_is_released_after_its_probe() throws Exception {
        List<Bundle> bundles = started(own("1.0.0", ds("p", "", SERVICE)));
        assertThat(bench.readiness.await(bundles, new WorkDeadline(SOON))).isEmpty();
        assertThat(bundles.getFirst().getRegisteredServices()[0].getUsingBundles())
                .isNullOrEmpty();
    }

    @Test
    void a_missing_mandatory_service_is_named_and_heals_when_it_comes() throws Exception {
        String optional = "<reference name='extra' interface='java.lang.Appendable' cardinality='0..1'/>";
        for (TestBundle bundle :
                List.of(own("1.0.0", ds("p", IMMEDIATE, NEEDS, optional)), foreign(ds("p", IMMEDIATE, NEEDS)))) {
            List<Bundle> bundles = started(bundle);
            assertThat(awaited(bundles))
                    .isEqualTo("a 1.0.0: DS component p waits for service java.lang.Readable (reference source)");
            assertThat(bench.readiness.status(bundles).kind()).isEqualTo(Kind.UNSATISFIED);
            var source = bench.context.registerService(Readable.class, buffer -> -1, null);
            assertThat(bench.readiness.await(bundles, new WorkDeadline(SOON))).isEmpty();
            configure("p", Map.of("source.target", "(a=b)"));
            await().untilAsserted(
                            () -> assertThat(bench.readiness.problem(bundles)).contains("java.lang.Readable (a=b)"));
            source.unregister();
            bundles.getFirst().uninstall();
            configure("p", Map.of());
        }
    }

    @Test
    void only_the_cause_is_named_where_components_wait_for_each_other() throws Exception {
        String user = ds("user", IMMEDIATE, "<reference name='r' interface='java.lang.Runnable'/>");
        assertThat(awaited(started(own("1.0.0", user, ds("p", "", SERVICE, NEEDS)))))
                .contains("DS component p waits")
                .doesNotContain("user");
    }

    @Test
    void components_may_wait_for_a_configuration_and_so_may_their_users() throws Exception {
        List<Bundle> bundles = started(own(
                        "1.0.0",
                        ds("user", IMMEDIATE, "<reference name='r' interface='java.lang.Runnable'/>"),
                        ds("p", IMMEDIATE + " configuration-policy='require'", SERVICE))
                .offers("java.lang.Runnable"));
        assertThat(awaited(bundles)).isEmpty();
        assertThat(bench.readiness.status(bundles)).isEqualTo(new Verdict(Kind.READY, "waits for configuration p"));
        configure("p", Map.of("mode", "fail"));
        assertThat(becomes(bundles, Kind.MISCONFIGURED).problem()).contains("no disk");
        configure("p", Map.of("mode", "work"));
        await().until(() -> bench.readiness.status(bundles).equals(new Verdict(Kind.READY, "")));
    }

    @Test
    void factories_disabled_components_and_declared_optional_parts_are_not_waited_for() throws Exception {
        String presence = "<reference name='presence' interface='network.mycelium.identity.Presence'/>";
        List<Bundle> bundles = started(own(
                        "1.0.0",
                        ds("factory", "factory='f'", SERVICE, FAILS),
                        ds("off", "enabled='false'", SERVICE, FAILS),
                        ds("member", IMMEDIATE, presence, "<property name='mycelium.network' value='optional'/>"),
                        ds(
                                "task",
                                "configuration-policy='require'",
                                "<property name='mycelium.configuration' value='optional'/>"))
                .offers("java.lang.Runnable"));
        assertThat(awaited(bundles)).isEmpty();
        assertThat(bench.readiness.status(bundles)).isEqualTo(new Verdict(Kind.READY, ""));
        assertThat(awaited(started(own("2.0.0", ds("member", IMMEDIATE, presence)))))
                .contains("network.mycelium.identity.Presence", "`network join`");
    }

    @Test
    void a_missing_network_is_named_first_and_the_components_that_wait_are_counted() throws Exception {
        String presence = "<reference name='presence' interface='network.mycelium.identity.Presence'/>";
        List<Bundle> bundles = started(own("1.0.0", ds("first", IMMEDIATE, NEEDS), ds("member", IMMEDIATE, presence)));

        assertThat(bench.readiness.await(bundles, new WorkDeadline(SOON)))
                .isEqualTo("this node is in no network; run `network init` or `network join` first"
                        + " (2 DS components wait for services such as network.mycelium.identity.Presence)");
        Files.createFile(Files.createDirectories(temp.resolve("state/network")).resolve("genesis"));
        assertThat(bench.readiness.problem(bundles))
                .contains("a 1.0.0: DS component first waits")
                .doesNotContain("is in no network");
    }

    @Test
    void a_foreign_bundle_that_works_may_have_optional_parts() throws Exception {
        String[] parts = {
            ds("main", IMMEDIATE),
            ds("plugin", IMMEDIATE, NEEDS),
            ds("extra", "configuration-policy='require'"),
            ds("servlet", "", SERVICE, "<property name='mode' value='optional'/>")
        };
        String optional = "org.absent;version=\"[1,2)\";resolution:=optional";
        List<Bundle> bundles =
                started(foreign(parts).add("Import-Package", optional).offers("never.Comes"));
        assertThat(bench.readiness.await(bundles, new WorkDeadline(SOON))).isEmpty();
        assertThat(bench.readiness.status(bundles)).isEqualTo(new Verdict(Kind.READY, ""));
        assertThat(new BundleDiagnosis(bench.context).findings(bundles))
                .hasSize(4)
                .allSatisfy(finding -> assertThat(finding).contains("[not required to be ready]"));

        assertThat(awaited(
                        started(foreign(parts).add("Import-Package", optional).needs("java.lang.Readable"))))
                .contains("plugin waits for service");
        assertThat(bench.readiness.await(started(foreign(parts)), new WorkDeadline(SOON)))
                .contains("NoClassDefFoundError");
        assertThat(awaited(started(own("1.0.0", parts)))).contains("plugin waits for service");
    }

    @Test
    void a_delayed_component_that_fails_in_use_shows_and_a_restart_heals_it() throws Exception {
        bench.ready = SOON;
        bench.publish(own("1.0.0", ds("p", "", SERVICE))).load("a");
        System.setProperty(DOWN, "true");
        assertThat(bench.context.getService(bench.context.getServiceReference(Runnable.class)))
                .isNull();
        var component = bench.component("a@1.0.0");
        await().until(() -> bench.care.verdict(component).kind() == Kind.FAILED);
        assertThat(bench.care.restart(component, SOON)).contains("the database is down");
        System.clearProperty(DOWN);
        assertThat(bench.care.restart(component, SOON)).isEmpty();
        assertThat(bench.care.problem(component)).isEmpty();
    }

    @Test
    void the_diagnosis_has_the_stack_trace_and_what_a_bundle_lacks() throws Exception {
        var diagnosis = new BundleDiagnosis(bench.context);
        List<Bundle> failing = started(foreign(ds("poller", IMMEDIATE, FAILS)));
        assertThat(diagnosis.find("poller")).isEqualTo(failing);
        assertThat(diagnosis.find("" + failing.getFirst().getBundleId())).isEqualTo(failing);
        assertThat(diagnosis.find("nothing")).isEmpty();
        assertThat(diagnosis.findings(failing))
                .singleElement()
                .asString()
                .contains("DS component poller failed to activate", "\nCaused by: java.io.IOException: no disk");
        bench.install(TestBundle.named("b", "1.0.0").add("Import-Package", "org.absent,org.osgi.framework"));
        assertThat(diagnosis.findings(diagnosis.find("b")))
                .containsExactly(
                        "b 1.0.0 is not resolved: no bundle provides osgi.wiring.package (osgi.wiring.package=org.absent)");
    }
}
