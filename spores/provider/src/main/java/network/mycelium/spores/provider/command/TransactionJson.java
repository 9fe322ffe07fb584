package network.mycelium.spores.provider.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.node.command.Durations;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.command.UsageException;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition;
import network.mycelium.spores.Transaction.Condition.HasValue;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.Transaction.Operation.Put;

/// Reads the transaction of `spore txn`:
///
/// ```
/// {"if":   [{"key": "a", "value": "1"}, {"key": "b", "modified": 0}],
///  "then": [{"put": "b", "value": "2", "ttl": "10m"}, {"delete": "a"}],
///  "else": [{"get": "a"}]}
/// ```
///
/// @param keys asked for the deadline of a key with a time to live
record TransactionJson(Coordination keys) {
    /// @throws UsageException if the text is not of that form
    Transaction parse(String text) throws CoordinationException {
        Object json;
        try {
            json = JsonText.parse(text.startsWith("\uFEFF") ? text.substring(1) : text);
        } catch (IllegalArgumentException e) {
            throw new UsageException("The transaction is not valid JSON: " + e.getMessage(), e);
        }
        if (!(json instanceof Map<?, ?> parts) || !Set.of("if", "then", "else").containsAll(parts.keySet())) {
            throw new UsageException("A transaction is a JSON object with the lists \"if\", \"then\" and \"else\".");
        }
        List<Condition> conditions = new ArrayList<>();
        for (Map<?, ?> item : items(parts, "if")) {
            conditions.add(condition(item, conditions.size() + 1));
        }
        return new Transaction(conditions, operations(parts, "then"), operations(parts, "else"));
    }

    private static Duration timeToLive(String text) {
        try {
            return Durations.parse(text, SECONDS);
        } catch (IllegalArgumentException e) {
            throw new UsageException("\"ttl\": " + e.getMessage(), e);
        }
    }

    private static List<Map<?, ?>> items(Map<?, ?> parts, String name) {
        if (!parts.containsKey(name)) {
            return List.of();
        }
        if (!(parts.get(name) instanceof List<?> list) || !list.stream().allMatch(Map.class::isInstance)) {
            throw new UsageException("\"%s\" must be a list of objects.".formatted(name));
        }
        return list.stream().<Map<?, ?>>map(item -> (Map<?, ?>) item).toList();
    }

    private static Condition condition(Map<?, ?> item, int number) {
        if (item.size() == 2 && item.get("key") instanceof String key) {
            if (item.get("value") instanceof String value) {
                return new HasValue(KeyArguments.key(key), value.getBytes(UTF_8));
            }
            if (item.get("modified") instanceof Long revision && revision >= 0) {
                return new Unchanged(KeyArguments.key(key), revision);
            }
        }
        throw new UsageException(
                "Invalid condition %d: expected \"key\" with a text \"value\" or a revision \"modified\"."
                        .formatted(number));
    }

    private List<Operation> operations(Map<?, ?> parts, String name) throws CoordinationException {
        List<Operation> operations = new ArrayList<>();
        int number = 0;
        for (Map<?, ?> item : items(parts, name)) {
            number++;
            if (item.size() == 1 && item.get("get") instanceof String key) {
                operations.add(new Get(Range.of(KeyArguments.key(key)), 1));
            } else if (item.size() == 1 && item.get("delete") instanceof String key) {
                operations.add(new Delete(Range.of(KeyArguments.key(key))));
            } else if (item.size() == (item.get("ttl") instanceof String ? 3 : 2)
                    && item.get("put") instanceof String key
                    && item.get("value") instanceof String value) {
                operations.add(Put.text(KeyArguments.key(key), value));
                if (item.get("ttl") instanceof String ttl) {
                    operations.add(keys.expiry(key, timeToLive(ttl)));
                }
            } else {
                throw new UsageException(
                        "Invalid operation %d of \"%s\": expected get, delete, or put with a text value."
                                .formatted(number, name));
            }
        }
        return operations;
    }
}
