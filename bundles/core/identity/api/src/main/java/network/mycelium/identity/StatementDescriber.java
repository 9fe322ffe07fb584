package network.mycelium.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/// Renders the body of a statement for those who sign it or vote on it. A whiteboard service of the bundle that owns
/// the kind. Thread-safe; must not block.
@ConsumerType
public interface StatementDescriber {
    /// Everything that the statement would put into effect, one fact an item, such as `versions 1.2.0`.
    ///
    /// @return empty for a kind that this service does not own
    /// @throws IllegalArgumentException if the body is malformed
    Optional<List<String>> describe(Statement statement);

    /// Describes a statement by the first service that owns its kind, and adds when it expires.
    static List<String> describe(Collection<StatementDescriber> describers, Statement statement) {
        List<String> facts = new ArrayList<>();
        try {
            facts.addAll(describers.stream()
                    .flatMap(describer -> describer.describe(statement).stream())
                    .findFirst()
                    .orElseGet(() -> List.of(raw(statement.body()))));
        } catch (IllegalArgumentException e) {
            facts.add("malformed: " + e.getMessage());
        }
        if (!statement.expires().equals(Statement.NEVER)) {
            facts.add("expires " + statement.expires());
        }
        return facts;
    }

    private static String raw(byte[] body) {
        String text = new String(body, UTF_8);
        return text.chars().allMatch(c -> Character.isWhitespace(c) || !Character.isISOControl(c) && c != '\uFFFD')
                ? text.strip()
                : "%d bytes that no loaded component can show: load the one that owns this kind".formatted(body.length);
    }
}
