package network.mycelium.component.provider.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.component.ComponentException;
import network.mycelium.component.Plan;
import network.mycelium.component.UpdateOrder;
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
    /// How the JDK reports a port or a file lock that the old version may hold.
    private static final Pattern IN_USE =
            Pattern.compile("BindException|Address already in use|OverlappingFileLockException");

    /// The same with the old version stopping first, if a component failed beside it on a port or a file lock.
    public Optional<Draft> retryAfter(Throwable failure) {
        boolean retries = !replaceFirst
                && plan.change().order() == UpdateOrder.AUTOMATIC
                && !plan.stop().isEmpty()
                && Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(cause -> IN_USE.matcher(cause.toString()).find());
        return retries
                ? Optional.of(new Draft(plan, subject, replaced, install, before, next, true))
                : Optional.empty();
    }

    /// The same, after which the component that goes stays in the set as this record.
    public Draft keeping(ComponentRecord record) {
        Map<String, ComponentRecord> components = new HashMap<>(next.components());
        components.put(record.key(), record);
        NodeSet kept = before.withLinks(next.links()).next(components, before.bundles());
        return new Draft(plan, Optional.of(record), Optional.empty(), install, before, kept, replaceFirst);
    }

    /// Adds the remedy to the failure of a start beside the old version.
    public ComponentException besideOld(ComponentException failure) {
        if (failure.kind() != ComponentException.Kind.NOT_READY || plan.stop().isEmpty()) {
            return failure;
        }
        return new ComponentException(
                failure.kind(),
                failure.getMessage() + " It started beside the old version; if both need the same port or name,"
                        + " use --order stop-first.",
                failure.getCause());
    }
}
