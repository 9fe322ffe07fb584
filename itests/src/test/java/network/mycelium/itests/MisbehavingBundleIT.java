package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.NodeProcess.Answer;
import network.mycelium.testkit.TestBundle;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a bundle brings to its node breaks nothing of others', and comes and goes with it.
@Timeout(value = 10, unit = java.util.concurrent.TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("bundles")
class MisbehavingBundleIT {
    /// Each thing three times: one throws, one blocks for a minute whatever it is told, one takes a gigabyte.
    private static final String ACTIVATOR = """
            package test.bad;
            import java.util.List;
            import network.mycelium.node.command.*;
            import network.mycelium.node.health.HealthCheck;
            import network.mycelium.node.metrics.*;
            import network.mycelium.node.status.StatusLine;
            import org.osgi.framework.*;

            public class Activator implements BundleActivator, CommandGroup {
                static final String[] WAYS = {"throws", "blocks", "floods"};

                static Object misbehave(String way) {
                    if (way.equals("throws")) {
                        throw new IllegalStateException("broken on purpose");
                    }
                    if (way.equals("floods")) {
                        return java.util.Collections.nCopies(1 << 30, "x".repeat(1 << 20));
                    }
                    long end = System.nanoTime() + 60_000_000_000L;
                    while (System.nanoTime() < end) {
                        try {
                            Thread.sleep(1000);
                        } catch (InterruptedException e) {
                            // On purpose.
                        }
                    }
                    return "at last";
                }

                public void start(BundleContext context) {
                    context.registerService(CommandGroup.class, this, null);
                    for (String way : WAYS) {
                        context.registerService(StatusLine.class, StatusLine.of("bad " + way, () -> misbehave(way)), null);
                        MetricSource source = () -> {
                            Object value = misbehave(way);
                            var sample = new Metric.Sample("", java.util.Map.of("x", value.toString()), 1);
                            return List.of(new Metric("bad_" + way, Metric.Type.GAUGE, "", List.of(sample)));
                        };
                        context.registerService(MetricSource.class, source, null);
                        HealthCheck check = new HealthCheck() {
                            public String name() { return "bad " + way; }
                            public Finding look() { return new Finding(misbehave(way).toString(), List.of()); }
                        };
                        context.registerService(HealthCheck.class, check, null);
                    }
                }

                public void stop(BundleContext context) {}

                public CommandList commands() {
                    return CommandList.of("bad", List.of(
                        Command.of("throws", "", "", 0, 0), Command.of("blocks", "", "", 0, 0), Command.of("floods", "", "", 0, 0)));
                }

                public Object run(String command, Arguments arguments, java.io.PrintStream out) {
                    return misbehave(command);
                }
            }
            """;

    @TempDir
    static Path temp;

    private static NodeProcess node;

    @BeforeAll
    static void start() throws Exception {
        node = NodeProcess.start(temp.resolve("home"));
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    /// The number of a bundle in the framework.
    private static String bundle(String name) throws Exception {
        Matcher line = Pattern.compile("(\\d+)\\|[^|]*\\|[^|]*\\|" + Pattern.quote(name) + " \\(")
                .matcher(node.send("felix:lb", "-s").ok().out());
        assertThat(line.find()).as(name).isTrue();
        return line.group(1);
    }

    @Test
    void one_that_throws_blocks_or_floods_is_named_and_harms_nobody_else() throws Exception {
        Path jar = TestBundle.named("test.bad", "1.0.0")
                .add("Bundle-Activator", "test.bad.Activator")
                .add(
                        "Import-Package",
                        "org.osgi.framework,network.mycelium.node.command,network.mycelium.node.health,"
                                + "network.mycelium.node.metrics,network.mycelium.node.status")
                .source("test.bad.Activator", ACTIVATOR)
                .write(temp.resolve("jars"));
        node.send("felix:install", jar.toUri().toString()).ok();
        node.send("felix:start", bundle("test.bad")).ok();

        // Who has nothing wrong with it may be late, too, when the machine stands still.
        await().atMost(SOON).untilAsserted(() -> {
            var status =
                    new JSONObject(node.send("node", "status", "--json").ok().out());
            assertThat(status.getLong("components")).isZero();
            assertThat(status.getString("test.bad")).startsWith("its status is not known");
        });

        await().atMost(SOON).untilAsserted(() -> {
            Answer health = node.send("node", "health", "--json");
            assertThat(health.exit()).isEqualTo(1);
            assertThat(health.out())
                    .contains("a health check of test.bad gives none: broken on purpose")
                    .containsPattern("no answer within 5 seconds|was asked before and has not ended")
                    .contains("\"check\":\"components\",\"well\":true");
        });
        // It may have been looked at while the flood rose.
        await().atMost(SOON)
                .until(() -> node.send("node", "health", "--json").out().contains("\"check\":\"heap\",\"well\":true"));

        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(node.send("node", "metrics").ok().out())
                                .contains(
                                        "process_resident_memory_bytes ",
                                        "{bundle=\"test.bad\",problem=\"broken on purpose\"} 1")
                                .doesNotContain("bad_floods"));

        assertThat(node.send("bad", "throws").err()).contains("broken on purpose");
        assertThat(node.send("bad", "floods"))
                .matches(answer -> answer.exit() == 1 && answer.err().contains("bad:floods ran out of memory"));
        assertThat(node.send("component", "list").exit()).isZero();

        node.send("felix:uninstall", bundle("test.bad")).ok();
        assertThat(node.send("node", "status").ok().out()).doesNotContain("test.bad");
        assertThat(node.send("help").ok().out()).doesNotContain("bad:");
    }

    @Test
    void what_identity_brings_goes_and_comes_back_with_it() throws Exception {
        await().atMost(SOON).until(() -> node.send("network", "members").exit() == 0);
        await().atMost(SOON).until(() -> node.send("node", "status").ok().out().contains("\nnetwork "));
        String identity = bundle("network.mycelium.identity");

        node.send("felix:stop", identity).ok();
        // `network import` comes from the repository bundle, and `network move` would load federation.
        assertThat(node.send("help").ok().out())
                .contains("component:load")
                .doesNotContainPattern("network:(?!import|move)");
        assertThat(node.send("node", "status").ok().out()).doesNotContain("\nnetwork ");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(node.send("node", "health").err())
                        .contains("the bundle network.mycelium.identity 0.1.0 does not run"));

        node.send("felix:start", identity).ok();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(node.send("help").ok().out())
                        .contains("network:direct", "network:init", "network:on", "network:publish"));
        await().atMost(SOON).until(() -> node.send("node", "status").ok().out().contains("\nnetwork "));
    }
}
