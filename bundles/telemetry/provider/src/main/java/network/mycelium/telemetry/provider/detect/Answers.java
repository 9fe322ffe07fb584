package network.mycelium.telemetry.provider.detect;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryScope;

/// What the commands of this package share.
final class Answers {
    static final String LOCAL = "Read only this node's series";
    static final ValueType PERIOD = ValueType.duration(ChronoUnit.SECONDS).between("1s", "3650d");

    private Answers() {}

    static QueryScope scope(Arguments a) {
        return a.has("--local") ? QueryScope.NODE : QueryScope.NETWORK;
    }

    /// An invalid expression is a usage error, and HTTP status 400.
    static <T> T checked(Supplier<T> command) {
        try {
            return command.get();
        } catch (QueryException e) {
            throw e.kind() == QueryException.Kind.INVALID ? new UsageException(e.getMessage(), e) : e;
        }
    }

    /// Adds the missing members and the warnings to the text and to the JSON.
    static Shown shown(String text, Map<String, ?> data, QueryResult result, List<String> notes) {
        List<String> warnings = new ArrayList<>(result.warnings());
        warnings.addAll(notes);
        Map<String, Object> json = new LinkedHashMap<>(data);
        json.put("missing", result.missing());
        json.put("warnings", warnings);
        List<String> lines = new ArrayList<>(text.isEmpty() ? List.of() : List.of(text));
        if (!result.missing().isEmpty()) {
            lines.add(TerminalText.line(
                    "The result is incomplete: no data from %s.".formatted(String.join(", ", result.missing()))));
        }
        warnings.forEach(warning -> lines.add(TerminalText.line(warning)));
        return new Shown(String.join("\n", lines), json);
    }
}
