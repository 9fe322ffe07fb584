package network.mycelium.telemetry.core.alert;

import java.util.List;

/// Rules that one member evaluates in order. Durations are milliseconds.
///
/// @param interval zero for the node's default
/// @param limit the most series that a rule may return; zero for any number
/// @param perNode whether each node evaluates the group over its own series
public record RuleGroup(
        String file, String name, long interval, long queryOffset, int limit, boolean perNode, List<Rule> rules) {
    public String id() {
        return file + "/" + name;
    }

    /// The subject of the group's record, as a node writes it.
    public String subject(String self) {
        return perNode ? Subjects.node(self, id()) : Subjects.GROUP + id();
    }

    RuleGroup with(List<Rule> others) {
        return new RuleGroup(file, name, interval, queryOffset, limit, perNode, others);
    }
}
