package network.mycelium.telemetry.core.alert;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// A valid rule file.
///
/// @param document the file's fields, with every scalar as text
/// @param disabled the built-in rules that it turns off
public record RuleFile(
        String name,
        Map<String, Object> document,
        List<RuleGroup> groups,
        Set<String> disabled,
        List<Warning> warnings) {
    /// Something valid that probably does not do what its author expects.
    ///
    /// @param path such as `groups[0].rules[1].annotations.summary`
    public record Warning(String path, String text) {}

    /// @param document maps, lists and scalars, as a YAML or JSON reader returns them
    /// @throws RuleFileException at the first error
    public static RuleFile parse(String name, Object document) {
        return new RuleFileParser(name).parse(document);
    }

    public List<Rule> rules() {
        return groups.stream().flatMap(group -> group.rules().stream()).toList();
    }
}
