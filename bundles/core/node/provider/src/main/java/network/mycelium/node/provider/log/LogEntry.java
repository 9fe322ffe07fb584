package network.mycelium.node.provider.log;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// An entry of the log. What there is not is empty.
///
/// @param time as in ISO 8601
/// @param logger mostly the class that logs
/// @param component which it belongs to, or the bundle of the core
/// @param exception with its stack trace
record LogEntry(
        String time, LogLevel level, String logger, String component, String thread, String message, String exception) {

    /// As a line of a log in JSON has it.
    Map<String, Object> data() {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("time", time);
        data.put("level", level.text());
        data.put("logger", logger);
        data.put("component", maybe(component));
        data.put("thread", maybe(thread));
        data.put("message", message);
        data.put("exception", maybe(exception));
        return data;
    }

    private static Optional<String> maybe(String text) {
        return Optional.of(text).filter(there -> !there.isEmpty());
    }

    /// As a log in text has it.
    String text() {
        String head = "%s %s %s%s: %s"
                .formatted(
                        time,
                        level.level.getName(),
                        logger,
                        thread.isEmpty() ? "" : " [" + thread + "]",
                        message.replace("\n", "\n  "));
        return exception.isEmpty() ? head : head + "\n\t" + exception.replace("\n", "\n\t");
    }
}
