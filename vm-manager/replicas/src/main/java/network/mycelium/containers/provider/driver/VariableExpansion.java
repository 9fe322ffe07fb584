package network.mycelium.containers.provider.driver;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Replaces `$(NAME)` as Kubernetes does: `$$` is a dollar sign, and a reference to an unknown name stays as it is.
record VariableExpansion(Map<String, String> variables) {
    private static final Pattern REFERENCE = Pattern.compile("\\$(?:\\$|\\(([^)]*)\\))");

    String of(String text) {
        return REFERENCE
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) == null ? "$" : variables.getOrDefault(match.group(1), match.group())));
    }

    Map<String, String> ofValues(Map<String, String> templates) {
        Map<String, String> expanded = new HashMap<>(templates);
        expanded.replaceAll((_, template) -> of(template));
        return expanded;
    }
}
