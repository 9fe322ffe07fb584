package network.mycelium.component.provider.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Plan;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.repository.BundleRef;

/// A plan with all that is needed to carry it out.
///
/// @param subject the component after the change; empty if it goes, and for a library that is no component
/// @param replaced the component that goes or is replaced
/// @param install in the order of their start
/// @param before the set and wiring that a failed change restores
/// @param next the set and wiring after the change
/// @param replaceFirst the old bundles stop before the new ones start; see [StopOrder]
public record Draft(
        Plan plan,
        Optional<ComponentRecord> subject,
        Optional<ComponentRecord> replaced,
        List<BundleRef> install,
        NodeSet before,
        NodeSet next,
        boolean replaceFirst) {

    /// The same, after which the component that goes stays in the set as this record.
    public Draft keeping(ComponentRecord record) {
        Map<String, ComponentRecord> components = new HashMap<>(next.components());
        components.put(record.key(), record);
        NodeSet kept = before.withLinks(next.links()).next(components, before.bundles());
        return new Draft(plan, Optional.of(record), Optional.empty(), install, before, kept, replaceFirst);
    }
}
