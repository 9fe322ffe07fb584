package network.mycelium.telemetry.core.alert;

import java.util.Map;
import network.mycelium.telemetry.core.alert.template.Template;

/// An alerting or a recording rule. Durations are milliseconds.
///
/// @param key identifies the rule in its group, also after its expression has changed
/// @param pending the field `for`
/// @param labels include those of the group
public record Rule(
        String key,
        String name,
        boolean recording,
        String expression,
        long pending,
        long keepFiring,
        Map<String, Template> labels,
        Map<String, Template> annotations,
        boolean drains) {}
