package network.mycelium.component.director.file;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.DesiredKind;
import network.mycelium.component.Director;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.component.director.file.Part.Step;
import network.mycelium.component.director.statement.AppliedPart;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Table;

/// What it takes to have a network as a file says, part by part.
final class StatePlan {
    private static final String DONE = "done";

    private final StateFile file;
    private final List<DesiredKind> kinds;
    private final Statements statements;
    private final AppliedFiles applied;
    private final List<Part> parts = new ArrayList<>();
    /// Parts that came by this file and stay in its care, though it does not have them any more.
    private final Set<AppliedPart> kept = new HashSet<>();

    private PlanCheck check;

    private StatePlan(StateFile file, List<DesiredKind> kinds, Statements statements) {
        this.file = file;
        this.kinds = kinds;
        this.statements = statements;
        this.applied = new AppliedFiles(statements);
    }

    /// @param kinds in the order in which their parts are done
    /// @param prune whether parts go that came by this file and are not in it any more
    /// @param force whether parts that would do nothing now are accepted
    /// @throws IllegalArgumentException if the file makes no sense, with all that is wrong, and where
    static StatePlan of(
            StateFile file,
            List<DesiredKind> kinds,
            Statements statements,
            Director director,
            boolean prune,
            boolean force)
            throws InterruptedException {
        var plan = new StatePlan(file, kinds, statements);
        List<String> faults = plan.want();
        plan.check = new PlanCheck(file, plan.parts);
        faults.addAll(plan.check.faults(director, force));
        refuse(faults);
        plan.forget(prune);
        return plan;
    }

    private static void refuse(List<String> faults) {
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", faults) + "\nNothing was changed.");
        }
    }

    /// @return what is wrong in the file
    private List<String> want() throws InterruptedException {
        List<String> faults = new ArrayList<>();
        Set<String> known = kinds.stream().map(DesiredKind::name).collect(Collectors.toSet());
        file.kinds().keySet().stream()
                .filter(name -> !known.contains(name))
                .forEach(name -> faults.add(file.fault(
                                name,
                                "unknown kind; expected one of %s. If a component provides it, load that first: `component load NAME`"
                                        .formatted(kinds.stream()
                                                .map(DesiredKind::name)
                                                .collect(Collectors.joining(", "))))
                        .getMessage()));
        for (DesiredKind kind : kinds) {
            for (var part : file.parts(kind.name()).entrySet()) {
                try {
                    parts.add(wanted(kind, part.getKey(), part.getValue()));
                } catch (InterruptedException e) {
                    throw e;
                } catch (Exception e) {
                    faults.add(file.fault(kind.name(), part.getKey(), String.valueOf(e.getMessage()))
                            .getMessage());
                }
            }
        }
        return faults;
    }

    private Part wanted(DesiredKind kind, String name, Map<String, Object> fields) throws Exception {
        Part part = Part.of(kind, name, kind.change(name, fields));
        return part.step() != Step.SAME && statements.waits(kind.statement(), kind.key(name))
                ? part.ended(Step.LEAVE, "a change needs more signatures; `network proposals` lists it")
                : part;
    }

    /// What came by this file before, and is not in it any more.
    private void forget(boolean prune) throws InterruptedException {
        List<Part> gone = new ArrayList<>();
        for (AppliedPart old : applied.of(file.name())) {
            Optional<DesiredKind> kind =
                    kinds.stream().filter(one -> one.name().equals(old.kind())).findFirst();
            if (kind.isEmpty()) {
                kept.add(old);
            } else if (!file.parts(old.kind()).containsKey(old.name())) {
                forgotten(kind.get(), old, prune).ifPresent(gone::add);
            }
        }
        parts.addAll(gone.reversed());
    }

    private Optional<Part> forgotten(DesiredKind kind, AppliedPart old, boolean prune) throws InterruptedException {
        Part part;
        try {
            part = Part.of(kind, old.name(), kind.removal(old.name()));
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            kept.add(old);
            return Optional.of(new Part(
                    kind, old.name(), Step.FAILED, List.of(), Optional.empty(), String.valueOf(e.getMessage())));
        }
        if (part.step() == Step.SAME) {
            return Optional.empty();
        }
        if (!applied.holds(kind, old)) {
            return Optional.of(part.ended(Step.LEAVE, "was changed by hand since this file was applied, and is kept"));
        }
        Optional<String> other = applied.other(file.name(), old);
        if (other.isPresent()) {
            return Optional.of(
                    part.ended(Step.LEAVE, "also belongs to the file %s, and is kept".formatted(other.get())));
        }
        kept.add(old);
        return Optional.of(prune ? part : part.ended(Step.LEAVE, "is no longer in the file; --prune removes it"));
    }

    boolean isDone() {
        return parts.stream().allMatch(part -> part.deed().isEmpty());
    }

    long failed() {
        return parts.stream().filter(part -> part.step() == Step.FAILED).count();
    }

    /// Prepares all parts, then signs each by itself: whatever fails then stops no other.
    ///
    /// @throws IllegalArgumentException if a part cannot be prepared; nothing is signed then
    /// @throws RefusedException if the network does not remember what came by this file; all else is done then
    void run(boolean force) throws RefusedException, InterruptedException {
        refuse(check.prepare());
        for (int i = 0; i < parts.size(); i++) {
            parts.set(i, done(parts.get(i), force));
        }
        keep();
    }

    private Part done(Part part, boolean force) throws InterruptedException {
        if (part.deed().isEmpty()) {
            return part;
        }
        try {
            part.deed().get().run(force || check.awaitsRole(part.deed().get()));
            String statement = part.kind().statement();
            String key = part.kind().key(part.name());
            return part.ended(part.step(), statements.waits(statement, key) ? statements.told(statement, key) : DONE);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            return part.ended(Step.FAILED, String.valueOf(e.getMessage()));
        }
    }

    private void keep() throws RefusedException {
        List<AppliedPart> before = applied.of(file.name());
        List<AppliedPart> now = new ArrayList<>();
        for (Part part : parts) {
            Optional<AppliedPart> old = before.stream()
                    .filter(one ->
                            one.kind().equals(part.kind().name()) && one.name().equals(part.name()))
                    .findFirst();
            switch (part.step()) {
                case SAME -> applied.now(part.kind(), part.name()).ifPresent(now::add);
                case ADD, CHANGE ->
                    applied.proposed(part.kind(), part.name())
                            .or(() -> applied.now(part.kind(), part.name()))
                            .ifPresent(now::add);
                case REMOVE -> {}
                case LEAVE, FAILED ->
                    old.filter(one -> kept.contains(one) || isInFile(part)).ifPresent(now::add);
            }
        }
        kept.stream()
                .filter(one -> kinds.stream().noneMatch(kind -> kind.name().equals(one.kind())))
                .forEach(now::add);
        applied.keep(file.name(), now);
    }

    private boolean isInFile(Part part) {
        return file.parts(part.kind().name()).containsKey(part.name());
    }

    /// @param whole with the differences
    String text(boolean whole) {
        List<String> lines = parts.stream()
                .filter(part -> part.step() != Step.SAME)
                .map(part -> part.text(whole))
                .collect(Collectors.toCollection(ArrayList::new));
        long same = parts.stream().filter(part -> part.step() == Step.SAME).count();
        if (same > 0 || lines.isEmpty()) {
            lines.add("%d %s unchanged.".formatted(same, same == 1 ? "part is" : "parts are"));
        }
        return String.join("\n", lines);
    }

    Table table() {
        Table table = Table.of("kind", "name", "step", "differences", "outcome");
        parts.forEach(part -> table.row(
                part.kind().name(),
                part.name(),
                part.step().name().toLowerCase(Locale.ROOT),
                part.differences(),
                part.outcome()));
        return table;
    }
}
