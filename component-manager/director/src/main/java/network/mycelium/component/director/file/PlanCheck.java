package network.mycelium.component.director.file;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.DesiredKind.Deed;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.director.file.Part.Step;
import network.mycelium.component.director.statement.RoleCodec;

/// Finds what would make a part of a file fail, before the first part is signed.
final class PlanCheck {
    private static final Set<String> WITH_COMPONENTS = Set.of(RoleCodec.ROLE, RoleCodec.TASK);
    private static final String FORCE = " --force applies it anyway.";

    private final StateFile file;
    private final List<Part> changes;
    /// Roles that members take by themselves once the file has defined them.
    private final Set<String> newRoles;

    PlanCheck(StateFile file, List<Part> parts) {
        this.file = file;
        this.changes = parts.stream()
                .filter(part -> part.step() == Step.ADD || part.step() == Step.CHANGE)
                .toList();
        this.newRoles = changes.stream()
                .filter(part -> part.kind().statement().equals(RoleCodec.ROLE))
                .filter(part -> Boolean.TRUE.equals(fields(part).get("auto")))
                .map(Part::name)
                .collect(Collectors.toSet());
    }

    private Map<String, Object> fields(Part part) {
        return file.parts(part.kind().name()).get(part.name());
    }

    /// Whether a deed selects a role that no member may have taken yet when it is run.
    boolean awaitsRole(Deed deed) {
        return !newRoles.isEmpty()
                && deed.directive()
                        .filter(directive ->
                                directive.selector().roles().stream().anyMatch(newRoles::contains))
                        .isPresent();
    }

    /// Unknown components and impossible placements, each with its line.
    List<String> faults(Director director, boolean force) {
        List<String> faults = new ArrayList<>();
        List<Directive> planned = new ArrayList<>();
        Map<String, Part> byKey = new HashMap<>();
        Set<String> specs = new HashSet<>();
        for (Part part : changes) {
            specs.addAll(components(part));
            try {
                part.deed().flatMap(Deed::directive).ifPresent(directive -> {
                    planned.add(directive);
                    if (byKey.put(directive.key(), part) != null) {
                        faults.add(fault(part, "another part of the file directs %s too".formatted(directive.key())));
                    }
                });
            } catch (IllegalArgumentException e) {
                faults.add(fault(part, e.getMessage()));
            }
        }
        director.objections(planned, newRoles, force)
                .forEach((key, why) -> faults.add(fault(byKey.get(key), String.join(" ", why) + FORCE)));
        Map<String, String> unlisted = force ? Map.of() : director.unlisted(specs);
        for (Part part : changes) {
            components(part).stream()
                    .filter(unlisted::containsKey)
                    .forEach(spec -> faults.add(fault(part, "components: " + unlisted.get(spec) + FORCE)));
        }
        return faults;
    }

    private List<String> components(Part part) {
        return WITH_COMPONENTS.contains(part.kind().statement())
                        && fields(part).get("components") instanceof List<?> all
                ? all.stream().map(String::valueOf).toList()
                : List.of();
    }

    /// Runs the steps that sign nothing, and returns those that failed.
    List<String> prepare() throws InterruptedException {
        List<String> faults = new ArrayList<>();
        for (Part part : changes) {
            prepare(part).ifPresent(faults::add);
        }
        return faults;
    }

    private Optional<String> prepare(Part part) throws InterruptedException {
        try {
            part.deed().orElseThrow().prepare();
            return Optional.empty();
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            return Optional.of(fault(part, String.valueOf(e.getMessage())));
        }
    }

    private String fault(Part part, String message) {
        return file.fault(part.kind().name(), part.name(), message).getMessage();
    }
}
