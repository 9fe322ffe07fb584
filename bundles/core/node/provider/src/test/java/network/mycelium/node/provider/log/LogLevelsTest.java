package network.mycelium.node.provider.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LogLevelsTest {
    private static final String NAME = "test.levels";
    private static final Logger BELOW = Logger.getLogger(NAME + ".below.Class");

    private final List<Runnable> waiting = new ArrayList<>();
    private final LogLevels levels = new LogLevels((time, action) -> {
        waiting.add(action);
        return () -> waiting.remove(action);
    });

    @AfterEach
    void close() {
        levels.close();
    }

    private static boolean logs(Level level) {
        return BELOW.isLoggable(level);
    }

    @Test
    void a_level_holds_below_a_logger_until_it_is_taken_back() {
        assertThat(logs(Level.FINE)).isFalse();
        levels.set(NAME, LogLevel.DEBUG, Optional.empty());
        System.gc();
        assertThat(logs(Level.FINE)).isTrue();
        assertThat(logs(Level.FINER)).isFalse();
        assertThat(LogLevels.effective(BELOW.getName())).isEqualTo(LogLevel.DEBUG);
        levels.set(NAME, LogLevel.ERROR, Optional.empty());
        assertThat(logs(Level.WARNING)).isFalse();
        levels.unset(NAME);
        assertThat(logs(Level.FINE)).isFalse();
        assertThat(logs(Level.INFO)).isTrue();
        assertThat(levels.held()).isEmpty();
    }

    @Test
    void a_level_for_a_time_gives_way_to_what_held_before() {
        levels.keep(Map.of(NAME, LogLevel.ERROR));
        assertThat(logs(Level.WARNING)).isFalse();
        levels.set(NAME, LogLevel.TRACE, Optional.of(Duration.ofMinutes(5)));
        assertThat(logs(Level.FINER)).isTrue();
        assertThat(levels.held().get(NAME).until()).isPresent();
        levels.set(NAME, LogLevel.DEBUG, Optional.of(Duration.ofMinutes(5)));
        assertThat(waiting).as("the first waits no more").hasSize(1);
        waiting.removeFirst().run();
        assertThat(levels.held())
                .containsExactly(Map.entry(NAME, new LogLevels.Held(LogLevel.ERROR, Optional.empty(), true)));
        levels.set(NAME, LogLevel.WARNING, Optional.empty());
        levels.set(NAME, LogLevel.TRACE, Optional.of(Duration.ofMinutes(5)));
        waiting.removeFirst().run();
        assertThat(LogLevels.effective(NAME)).isEqualTo(LogLevel.WARNING);
        levels.keep(Map.of());
        assertThat(logs(Level.INFO)).as("what was said holds").isFalse();
    }

    @Test
    void the_root_goes_back_to_what_it_was() {
        Level usual = Logger.getLogger("").getLevel();
        levels.set("", LogLevel.ERROR, Optional.empty());
        assertThat(logs(Level.WARNING)).isFalse();
        levels.close();
        assertThat(Logger.getLogger("").getLevel()).isEqualTo(usual);
    }

    @Test
    void waiting_ends_by_itself_or_when_it_is_told() {
        var done = new AtomicBoolean();
        Runnable end = LogLevels.later(Duration.ofDays(1), () -> done.set(true));
        end.run();
        LogLevels.later(Duration.ZERO, () -> done.set(true));
        await().untilTrue(done);
    }

    @Test
    void kept_levels_are_written_as_they_are_read() {
        Map<String, LogLevel> levels = KeptLevels.parse("root=error", " a.b = DEBUG ", "nonsense", "c=loud");
        assertThat(levels).isEqualTo(Map.of("", LogLevel.ERROR, "a.b", LogLevel.DEBUG));
        assertThat(KeptLevels.text(levels)).isEqualTo("root=error,a.b=debug");
    }
}
