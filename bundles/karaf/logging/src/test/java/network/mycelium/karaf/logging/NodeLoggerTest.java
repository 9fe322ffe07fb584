package network.mycelium.karaf.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ops4j.pax.logging.PaxLogger;
import org.osgi.service.log.FormatterLogger;
import org.osgi.service.log.LogEntry;
import org.osgi.service.log.LoggerConsumer;
import org.slf4j.LoggerFactory;

class NodeLoggerTest {
    private static final String NAME = "com.example.Shop";

    private final Logger node = Logger.getLogger(NAME);
    private final List<LogRecord> records = new ArrayList<>();
    private final NodeLoggingManager manager = new NodeLoggingManager(null);
    private Runnable onRecord = () -> {};

    @BeforeEach
    void connect() {
        manager.connectApis();
        node.setUseParentHandlers(false);
        node.setLevel(Level.INFO);
        node.addHandler(new Handler() {
            @Override
            public void publish(LogRecord record) {
                records.add(record);
                onRecord.run();
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        });
    }

    @AfterEach
    void disconnect() {
        Arrays.stream(node.getHandlers()).forEach(node::removeHandler);
    }

    static Stream<Named<BiConsumer<String, Throwable>>> apis() {
        return Stream.of(
                Named.of("SLF4J", (text, e) -> LoggerFactory.getLogger(NAME).debug("{}", text, e)),
                Named.of(
                        "SLF4J 2",
                        (text, e) -> LoggerFactory.getLogger(NAME)
                                .atDebug()
                                .setCause(e)
                                .log(text)),
                Named.of(
                        "Commons",
                        (text, e) -> org.apache.commons.logging.LogFactory.getLog(NAME)
                                .debug(text, e)),
                Named.of(
                        "JULI",
                        (text, e) ->
                                org.apache.juli.logging.LogFactory.getLog(NAME).debug(text, e)),
                Named.of(
                        "JBoss",
                        (text, e) -> org.jboss.logging.Logger.getLogger(NAME).debug(text, e)),
                Named.of(
                        "Log4j 1",
                        (text, e) -> org.apache.log4j.Logger.getLogger(NAME).debug(text, e)),
                Named.of(
                        "Log4j 2",
                        (text, e) -> org.apache.logging.log4j.LogManager.getLogger(NAME)
                                .debug(text, e)));
    }

    @ParameterizedTest
    @MethodSource("apis")
    void an_api_writes_under_the_loggers_name_and_obeys_its_level(BiConsumer<String, Throwable> debug) {
        var cause = new IOException("no stock");
        debug.accept("hidden", cause);
        node.setLevel(Level.FINE);
        debug.accept("order {0} isn't {} 100%", cause);

        assertThat(records).singleElement().satisfies(record -> {
            assertThat(record.getLoggerName()).isEqualTo(NAME);
            assertThat(record.getLevel()).isEqualTo(Level.FINE);
            assertThat(record.getMessage()).isEqualTo("order {0} isn't {} 100%");
            assertThat(record.getThrown()).isSameAs(cause);
        });
    }

    @Test
    void every_method_that_logs_writes_one_entry() throws Exception {
        node.setLevel(Level.ALL);
        PaxLogger logger = manager.getLogger(NAME, null);
        LoggerConsumer<RuntimeException> consumer = given -> given.info("text");
        for (Method method : PaxLogger.class.getMethods()) {
            records.clear();
            method.invoke(
                    logger,
                    Arrays.stream(method.getParameterTypes())
                            .map(type -> type == String.class ? "text" : type == LoggerConsumer.class ? consumer : null)
                            .toArray());
            assertThat(records)
                    .as(method.toString())
                    .extracting(LogRecord::getMessage)
                    .isEqualTo(method.getReturnType() == void.class ? List.of("text") : List.of());
        }
    }

    @Test
    void the_log_service_has_both_formats_and_informs_its_listeners() {
        List<LogEntry> entries = new ArrayList<>();
        manager.reader().addLogListener(entries::add);
        manager.getPaxLoggingService().getLogger(NAME).warn("{} of {}", 1, 2);
        manager.getPaxLoggingService().getLogger(NAME, FormatterLogger.class).error("%d of %d", 2, 2);

        assertThat(records).extracting(LogRecord::getLevel).containsExactly(Level.WARNING, Level.SEVERE);
        assertThat(entries).extracting(LogEntry::getMessage).containsExactly("1 of 2", "2 of 2");
    }

    @Test
    void a_bridge_from_the_nodes_log_back_to_slf4j_does_not_loop() {
        onRecord = () -> LoggerFactory.getLogger(NAME).info("echo");
        LoggerFactory.getLogger(NAME).info("once");

        assertThat(records).extracting(LogRecord::getMessage).containsExactly("once");
    }
}
