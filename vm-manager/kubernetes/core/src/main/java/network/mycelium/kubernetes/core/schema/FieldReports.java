package network.mycelium.kubernetes.core.schema;

import java.util.List;
import java.util.function.Consumer;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.node.command.Json;

/// Reports unknown and duplicate fields as a request's [FieldValidation] asks.
final class FieldReports {
    private static final int MAX_PATH = 256;

    private FieldReports() {}

    /// @param problem `unknown` or `duplicate`
    /// @throws IllegalArgumentException if there are any, and the validation is strict
    static void report(String problem, List<String> paths, FieldValidation validation, Consumer<String> warnings) {
        List<String> texts = paths.stream()
                .distinct()
                .sorted()
                .map(path -> problem + " field " + Json.write(path.substring(0, Math.min(path.length(), MAX_PATH))))
                .toList();
        if (validation == FieldValidation.WARN) {
            texts.forEach(warnings);
        } else if (validation == FieldValidation.STRICT && !texts.isEmpty()) {
            throw new IllegalArgumentException("strict decoding error: " + String.join(", ", texts));
        }
    }

    static StatusException undecodable(String kindName, IllegalArgumentException cause) {
        return StatusException.badRequest(
                "%1$s in version \"v1\" cannot be handled as a %1$s: %2$s".formatted(kindName, cause.getMessage()));
    }
}
