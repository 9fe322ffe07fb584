package network.mycelium.node.provider.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.node.TestCommands.Answer;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.provider.settings.SettingsFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.wiring.BundleWiring;

class LogCommandsTest {
    private static final Logger LOGGER = Logger.getLogger("test.weather.Sky");
    private static final String KEPT = LogCommands.PID + ".conf";

    @TempDir
    Path home;

    private SettingsFixture settings;
    private LogCommands commands;

    @BeforeEach
    void start() throws Exception {
        settings = new SettingsFixture(home);
        var wiring = Fakes.of(
                BundleWiring.class,
                Map.of(
                        "listResources",
                        a -> a.getFirst().equals("test/weather/far")
                                ? List.of("test/weather/far/Fog.class")
                                : List.of()));
        var bundle = Fakes.of(
                Bundle.class,
                Map.of(
                        "getSymbolicName", a -> "test.weather",
                        "adapt", a -> wiring,
                        "getResource",
                                a -> a.getFirst().equals("test/weather/Rain.class")
                                        ? URI.create("file:/").toURL()
                                        : null));
        var context = Fakes.of(BundleContext.class, Map.of("getProperty", a -> home.toString(), "getBundles", a ->
                new Bundle[] {bundle}));
        commands = new LogCommands(
                context,
                settings.settings,
                logger -> logger.startsWith("test.weather") ? "weather" : "",
                config("test.cold=error"));
        Files.createDirectories(home.resolve("log"));
        Files.writeString(home.resolve("log/node.0.log"), """
                2026-11-25T01:57:13Z WARNING test.weather.Sky [main]: it rains
                2026-11-25T01:57:14Z INFO test.other.Sky [main]: it snows
                """);
    }

    @AfterEach
    void stop() {
        commands.deactivate();
        settings.close();
    }

    private static LogConfig config(String... levels) {
        return Fakes.of(LogConfig.class, Map.of("levels", a -> levels));
    }

    private Answer run(String... words) {
        return new TestCommands(commands).run(words);
    }

    @Test
    void a_component_logs_more_until_that_is_taken_back() {
        assertThat(run("node", "log-level", "weather", "debug").out()).contains("test.weather  debug  -      false");
        assertThat(LOGGER.isLoggable(Level.FINE)).isTrue();
        assertThat(run("node", "log-level").out()).contains("test.cold", "test.weather");
        assertThat(run("node", "log-level", "test.weather.Sky").out()).contains("test.weather.Sky  debug");
        run("node", "log-level", "weather", "default");
        assertThat(LOGGER.isLoggable(Level.FINE)).isFalse();
        Answer timed = run("node", "log-level", "root", "warning", "--minutes", "5", "--json");
        assertThat(timed.out()).startsWith("[{\"logger\":\"root\",\"level\":\"warning\",\"until\":\"2");
        commands.deactivate();
        assertThat(LOGGER.isLoggable(Level.INFO)).as("levels go with the node").isTrue();
    }

    @Test
    void a_level_that_is_kept_is_a_setting() throws Exception {
        assertThat(run("node", "log-level", "weather", "trace", "--keep").out()).contains("trace", "true");
        assertThat(settings.read(KEPT)).isEqualTo("levels = test.cold=error,test.weather=trace\n");
        assertThat(LOGGER.isLoggable(Level.FINEST)).isTrue();
        run("node", "log-level", "weather", "default", "--keep");
        assertThat(settings.read(KEPT)).isEqualTo("levels = test.cold=error\n");
        commands.modified(config());
        assertThat(run("node", "log-level").out()).contains("(none)");
    }

    @Test
    void names_and_levels_that_are_none_are_refused_with_those_that_are() {
        for (String name : List.of("weather", "test.weather", "test.weather.far", "test.weather.Rain", "root")) {
            assertThat(run("node", "log-level", name).exit()).as(name).isZero();
        }
        assertThat(run("node", "log-level", "wether", "debug").err())
                .startsWith("Nothing that logs here is called wether.")
                .contains("(weather)", "root for all");
        assertThat(run("node", "log-level", "weather", "loud").err())
                .isEqualTo("Invalid LEVEL: expected one of error, warning, info, debug, trace, not \"loud\".");
        for (String wrong :
                List.of("weather --keep", "weather debug --minutes 0", "weather debug --minutes 5 --keep")) {
            Answer answer = run(("node log-level " + wrong).split(" "));
            assertThat(answer.exit()).as(wrong).isEqualTo(64);
        }
        assertThat(commands.names("NAME", "log-level", List.of())).contains("weather", "root");
        assertThat(commands.names("LEVEL", "log-level", List.of("weather"))).contains("debug");
        assertThat(commands.names("--logger", "log", List.of())).containsExactly("weather");
    }

    @Test
    void the_end_of_the_log_is_shown_as_text_or_as_data() {
        assertThat(run("node", "log").out().lines()).hasSize(2);
        assertThat(run("node", "log", "--logger", "weather").out())
                .isEqualTo("2026-11-25T01:57:13Z WARNING test.weather.Sky [main]: it rains\n");
        assertThat(run("node", "log", "--since", "2026-11-25T01:57:14Z").out())
                .contains("snows")
                .doesNotContain("rains");
        assertThat(run("node", "log", "--since", "2h").out()).isBlank();
        assertThat(run("node", "log", "--since", "yesterday").err()).endsWith("not \"yesterday\".");
        assertThat(run("node", "log", "--level", "ERROR").out()).isBlank();
        assertThat(run("node", "log", "--logger", "wether").exit()).isEqualTo(64);
        assertThat(run("node", "log", "what").exit()).isEqualTo(64);
        assertThat(JsonText.parse(run("node", "log", "--lines", "1", "--json").out()))
                .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.LIST)
                .first()
                .asString()
                .startsWith("{time=2026-11-25T01:57:14Z, level=info, logger=test.other.Sky, component=null");
    }
}
