package network.mycelium.component.director.publish;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.member.GrantSelector;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.statement.Versions;
import network.mycelium.node.resources.NodeSelector;

/// Why a directive would do nothing now, or not what was meant: it selects nobody, no index has such a
/// version, nobody runs what it changes from. Each says what there is.
public final class Preflight {
    private static final int NAMED = 10;

    /// @param living members that are there
    /// @return empty if there is nothing against it
    public static List<String> to(Directive directive, Collection<LiveMember> living, AvailableVersions available) {
        List<String> all = new ArrayList<>();
        if (directive.count() != 0) {
            unlisted(directive.spec(), available).ifPresent(all::add);
            addUnlessSelecting(directive, living, all);
        }
        directive
                .rollout()
                .filter(rollout -> directive.instance().isEmpty())
                .ifPresent(rollout -> addUnlessRunning(directive, rollout.from(), living, available, all));
        return all;
    }

    /// Why no node could load `NAME[@VERSIONS]`; empty if an index lists it.
    static Optional<String> unlisted(String spec, AvailableVersions available) {
        String[] parts = spec.split("@", 2);
        List<String> versions = available.versions(parts[0]);
        if (versions.isEmpty()) {
            return Optional.of("No index lists %s; there are: %s."
                    .formatted(parts[0], some(available.components().keySet().stream())));
        }
        return versions.stream().anyMatch(Versions.parse(parts.length == 2 ? parts[1] : "")::includes)
                ? Optional.empty()
                : Optional.of(
                        "No index lists %s; of %s there are: %s.".formatted(spec, parts[0], some(versions.stream())));
    }

    private static void addUnlessSelecting(Directive directive, Collection<LiveMember> living, List<String> all) {
        if (living.stream().anyMatch(one -> one.isSelected(directive))) {
            return;
        }
        NodeSelector selector = directive.selector().nodes();
        Directive.Resources least = directive.selector().least();
        String what = "It selects no member that is reachable";
        if (none(living, one -> GrantSelector.selects(directive, one.state().offer()))) {
            all.add("%s: none provides the grant %2$s now. See `market why %2$s`."
                    .formatted(what, GrantSelector.grant(directive).orElseThrow()));
        } else if (none(living, one -> one.hasArchitecture(directive))) {
            all.add("%s: none has the architecture %s; there are: %s."
                    .formatted(
                            what,
                            String.join(" or ", selector.architectures()),
                            some(living.stream().map(one -> one.architecture().orElse("older versions")))));
        } else if (!selector.roles().isEmpty() && none(living, one -> selector.acceptsRoles(one.roles()))) {
            all.add("%s: none has the role %s; there are: %s."
                    .formatted(
                            what,
                            String.join(" or ", selector.roles()),
                            some(living.stream().flatMap(one -> one.roles().stream()))));
        } else if (!selector.labels().isEmpty()
                && none(living, one -> selector.acceptsLabels(one.member().labels()))) {
            all.add("%s: none has the labels %s; there are: %s."
                    .formatted(
                            what,
                            labels(selector.labels()).collect(Collectors.joining(" and ")),
                            some(living.stream()
                                    .flatMap(one -> labels(one.member().labels())))));
        } else if (none(living, one -> one.state().resources().areAtLeast(least))) {
            all.add("%s: none has %d MiB of memory and %d CPUs; there are: %s."
                    .formatted(
                            what,
                            least.memoryMiB(),
                            least.processors(),
                            some(living.stream()
                                    .map(one -> "%d MiB with %d"
                                            .formatted(
                                                    one.state().resources().memoryMiB(),
                                                    one.state().resources().processors())))));
        } else {
            all.add(what + ": no member with standard access meets all its requirements.");
        }
    }

    private static boolean none(Collection<LiveMember> living, Predicate<LiveMember> which) {
        return living.stream().noneMatch(which);
    }

    private static Stream<String> labels(Map<String, String> labels) {
        return labels.entrySet().stream().map(label -> label.getKey() + "=" + label.getValue());
    }

    private static void addUnlessRunning(
            Directive directive,
            String from,
            Collection<LiveMember> living,
            AvailableVersions available,
            List<String> all) {
        Map<String, Integer> nodes = new TreeMap<>();
        living.forEach(one -> one.state().running().stream()
                .filter(r ->
                        r.component().equals(directive.component()) && r.state().equals(NodeState.ACTIVE))
                .map(Running::version)
                .forEach(version -> nodes.merge(version, 1, Integer::sum)));
        if (nodes.isEmpty() && available.bundles().containsKey(directive.component())) {
            // Members do not report the libraries that their components use.
            return;
        }
        if (nodes.isEmpty()) {
            all.add("Nobody runs %s, so there is nothing to change from %s; direct it without --from."
                    .formatted(directive.component(), from));
        } else if (nodes.keySet().stream().noneMatch(Versions.parse(from)::includes)) {
            all.add("Nobody runs %s@%s; there run: %s."
                    .formatted(
                            directive.component(),
                            from,
                            some(nodes.entrySet().stream().map(e -> "%s on %d".formatted(e.getKey(), e.getValue())))));
        }
    }

    private static String some(Stream<String> all) {
        TreeSet<String> names = all.collect(Collectors.toCollection(TreeSet::new));
        String named = names.stream().limit(NAMED).collect(Collectors.joining(", "));
        return names.isEmpty()
                ? "none"
                : names.size() <= NAMED ? named : "%s and %d more".formatted(named, names.size() - NAMED);
    }
}
