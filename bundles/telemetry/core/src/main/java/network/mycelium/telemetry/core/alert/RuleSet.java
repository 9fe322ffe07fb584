package network.mycelium.telemetry.core.alert;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The rules in effect.
///
/// @param files the built-in rules that no file replaces or disables come first
/// @param unreadable why a signed file is invalid on this node, by its name. Its alerts keep their states.
/// @param interval the default between two evaluations, in milliseconds
public record RuleSet(List<RuleFile> files, Map<String, String> unreadable, long interval) {
    /// Adds the built-in rules to the files of the network.
    public static RuleSet of(List<RuleFile> signed, Map<String, String> unreadable, long interval) {
        Set<String> off = new HashSet<>();
        for (RuleFile file : signed) {
            off.addAll(file.disabled());
            file.rules().forEach(rule -> off.add(rule.name()));
        }
        RuleFile builtIn = BuiltInRules.file(interval);
        List<RuleGroup> groups = builtIn.groups().stream()
                .map(group -> group.with(group.rules().stream()
                        .filter(rule -> !off.contains(rule.name()))
                        .toList()))
                .toList();
        var remaining = new RuleFile(builtIn.name(), builtIn.document(), groups, Set.of(), List.of());
        return new RuleSet(Stream.concat(Stream.of(remaining), signed.stream()).toList(), unreadable, interval);
    }

    public List<RuleGroup> groups() {
        return files.stream().flatMap(file -> file.groups().stream()).toList();
    }

    /// Whether any rule has `action: drain`.
    public boolean drains() {
        return groups().stream().anyMatch(group -> group.rules().stream().anyMatch(Rule::drains));
    }

    public long interval(RuleGroup group) {
        return group.interval() == 0 ? interval : group.interval();
    }
}
