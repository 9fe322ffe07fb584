package network.mycelium.telemetry.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An MQTT topic filter. The levels that its wildcards match are the name of a device.
final class TopicFilter {
    private static final int MAX_BYTES = 1024;

    final String text;
    private final List<String> levels;

    /// @throws IllegalArgumentException if the filter is invalid
    TopicFilter(String text) {
        this.text = text;
        if (text.isEmpty()
                || text.getBytes(UTF_8).length > MAX_BYTES
                || text.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "Invalid --topic: expected 1 to %d bytes without control characters.".formatted(MAX_BYTES));
        }
        // Messages of a shared subscription arrive without this prefix.
        levels = List.of(text.replaceFirst("^\\$share/[^/+#]+/", "").split("/", -1));
        for (int i = 0; i < levels.size(); i++) {
            String level = levels.get(i);
            boolean wildcard = level.equals("+") || (level.equals("#") && i == levels.size() - 1);
            if (!wildcard && (level.contains("+") || level.contains("#"))) {
                throw new IllegalArgumentException(
                        "Invalid --topic \"%s\": + stands for one whole level, and # for the last levels."
                                .formatted(text));
            }
        }
    }

    /// Empty if the topic does not match. The name is empty for a filter without wildcards.
    Optional<String> device(String topic) {
        List<String> parts = List.of(topic.split("/", -1));
        List<String> matched = new ArrayList<>();
        for (int i = 0; i < levels.size(); i++) {
            String level = levels.get(i);
            if (level.equals("#")) {
                matched.addAll(parts.subList(i, parts.size()));
                return Optional.of(String.join("/", matched));
            }
            if (i == parts.size() || !(level.equals("+") || level.equals(parts.get(i)))) {
                return Optional.empty();
            }
            if (level.equals("+")) {
                matched.add(parts.get(i));
            }
        }
        return parts.size() == levels.size() ? Optional.of(String.join("/", matched)) : Optional.empty();
    }
}
