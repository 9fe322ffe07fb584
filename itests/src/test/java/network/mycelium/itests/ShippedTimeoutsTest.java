package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import network.mycelium.itests.CompiledMethods.Method;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// The test kit and the smoke tests run nodes with the timeouts that users get. Where a test would need another one,
/// the default is wrong.
class ShippedTimeoutsTest {
    /// The assignment of a duration, in a settings file or in a command.
    private static final Pattern DURATION = Pattern.compile("\\.(millis|seconds|hours)\\s*=|^interval\\s*=");

    private static CompiledMethods kit;
    private static CompiledMethods all;

    @BeforeAll
    static void read() throws IOException {
        Path itests = Path.of("").toAbsolutePath();
        kit = CompiledMethods.in(itests.resolve("kit/target/classes"));
        all = CompiledMethods.in(itests.resolve("kit/target/classes"), itests.resolve("target/test-classes"));
    }

    private static List<String> durationsSetBy(List<Method> methods) {
        return methods.stream()
                .flatMap(method -> method.strings().stream()
                        .filter(text -> DURATION.matcher(text).find())
                        .map(text -> method.name() + ": " + text))
                .toList();
    }

    @Test
    void the_kit_changes_a_timeout_only_where_a_test_asks_for_short_ones() {
        assertThat(durationsSetBy(kit.methods()))
                .isNotEmpty()
                .allSatisfy(setting -> assertThat(setting).contains("TestNetwork.withShortTimeouts("));
    }

    @Test
    void no_smoke_test_changes_a_timeout() {
        List<Method> tests = all.runFor("smoke");

        assertThat(tests).isNotEmpty();
        assertThat(durationsSetBy(all.reachedFrom(tests))).isEmpty();
    }

    @Test
    void a_timeout_is_found_in_the_setup_and_the_helpers_of_a_test() {
        assertThat(durationsSetBy(all.reachedFrom(all.runFor("kubernetes"))))
                .anyMatch(setting -> setting.contains("withShortTimeouts"));
    }
}
