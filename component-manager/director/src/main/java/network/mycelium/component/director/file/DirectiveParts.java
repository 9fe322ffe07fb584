package network.mycelium.component.director.file;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.component.ComponentException;
import network.mycelium.component.DesiredKind;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.Preference;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Director;
import network.mycelium.component.Lifecycle;
import network.mycelium.component.director.command.NetworkCommands;
import network.mycelium.component.director.statement.DirectedSettings;
import network.mycelium.component.director.statement.DirectiveCodec;

/// Directives as parts of a file: the options of `network direct` are their fields. How versions change, in waves or at
/// once, is no part of the state: it is read when they do.
///
/// @param claimed the keys of directives that are parts of other kinds
record DirectiveParts(Director director, DirectedComponents components, Set<String> claimed) implements DesiredKind {
    private static final Set<String> MANNER = Set.of("from", "canaries", "wave", "window", "failures");
    private static final Duration ENDLESS = Duration.ofDays(50 * 365);

    @Override
    public String name() {
        return "directives";
    }

    @Override
    public String statement() {
        return DirectiveCodec.KIND;
    }

    @Override
    public String key(String part) {
        return part;
    }

    @Override
    public Map<String, Map<String, Object>> present() {
        Map<String, Map<String, Object>> all = new TreeMap<>();
        director.directives().stream()
                .filter(one -> !claimed.contains(one.key()))
                .forEach(one -> all.put(one.key(), fields(one, one.issued())));
        return all;
    }

    private Optional<Directive> find(String key) {
        return director.directives().stream()
                .filter(one -> one.key().equals(key))
                .findFirst();
    }

    @Override
    public Change change(String part, Map<String, Object> fields) {
        Optional<Directive> now = find(part);
        Directive asked = settled(directive(part, fields, MANNER, now), now);
        boolean isMoved = now.isPresent()
                && (asked.instance().isEmpty()
                        ? !asked.versions().equals(now.get().versions())
                        : !asked.settings().equals(now.get().settings()));
        Optional<Directive.Rollout> under = now.flatMap(Directive::rollout).filter(rollout -> asked.once() == Once.NO);
        Directive wanted = isMoved
                ? directive(part, fields, Set.of(), now).set(asked.settings())
                // A rollout that is in progress continues.
                : under.map(asked::with).orElse(asked);
        DirectiveCodec.checkUnqualified(wanted);
        return new Change(
                now.map(one -> fields(one, one.issued())), Optional.of(fields(wanted, Instant.now())), new Deed() {
                    @Override
                    public void run(boolean force) throws Director.RefusedException {
                        director.replace(now, wanted, force);
                    }

                    @Override
                    public Optional<Directive> directive() {
                        return Optional.of(wanted);
                    }
                });
    }

    @Override
    public Change removal(String part) {
        Optional<Directive> now = find(part);
        return new Change(
                now.map(one -> fields(one, one.issued())), Optional.empty(), force -> director.withdraw(now.get()));
    }

    private static Directive directive(
            String part, Map<String, Object> fields, Set<String> without, Optional<Directive> now) {
        Map<String, Object> said = new LinkedHashMap<>(fields);
        said.keySet().removeAll(without);
        return NetworkCommands.directive(PartWords.of(NetworkCommands.directSyntax(), part, said), key -> now);
    }

    /// With the pids of its settings: as they are directed now, else as the component's bundles say.
    private Directive settled(Directive asked, Optional<Directive> now) {
        Map<String, String> known = now.map(Directive::settings).orElse(Map.of());
        Map<String, String> named = new TreeMap<>();
        asked.settings()
                .forEach((key, value) -> named.put(
                        known.keySet().stream()
                                .filter(one -> one.equals(key) || one.endsWith("/" + key))
                                .findFirst()
                                .orElse(key),
                        value));
        if (named.equals(known) || DirectedSettings.needNoDescription(asked.count(), named)) {
            return asked.set(named);
        }
        try {
            return asked.set(components.qualified(asked.spec(), named));
        } catch (ComponentException e) {
            if (!named.keySet().stream().allMatch(key -> key.contains("/"))) {
                throw new IllegalArgumentException(
                        "set: the settings of %s cannot be checked here: %s Write PID/KEY to set one unchecked."
                                .formatted(asked.spec(), e.getMessage()),
                        e);
            }
            return asked.set(named);
        }
    }

    /// @param from when its time begins
    static Map<String, Object> fields(Directive directive, Instant from) {
        var fields = new Fields();
        Object on = directive.count() > 0 ? (Object) directive.count() : NetworkCommands.on(directive);
        Duration life = Duration.between(from, directive.expires());
        return fields.put("versions", directive.versions(), "")
                .put("on", on, directive.once() == Once.NO ? "all" : (Object) 1)
                .put("roles", directive.selector().roles(), List.of())
                .put("labels", new TreeMap<>(directive.selector().labels()), Map.of())
                .put("memory", directive.selector().least().memoryMiB(), 0L)
                .put("processors", directive.selector().least().processors(), 0)
                .put("priority", directive.priority(), 0)
                .put("hours", life.compareTo(ENDLESS) > 0 ? 0L : (life.toMinutes() + 30) / 60, 0L)
                .put("once", directive.once() != Once.NO, false)
                .put("unfenced", directive.once() == Once.UNFENCED, false)
                .put("needs", needs(directive.needs()), Map.of())
                .put("spread", spread(directive.spread()), "")
                .put(
                        "prefer",
                        directive.prefer().stream()
                                .map(DirectiveParts::preference)
                                .toList(),
                        List.of())
                .put("order", NetworkCommands.order(directive), "automatic")
                .put("check", directive.lifecycle().checks(), List.of())
                .put("check-grace", directive.lifecycle().graceSeconds(), Lifecycle.DEFAULT.graceSeconds())
                .put("set", directive.settings(), Map.of())
                .all();
    }

    private static Map<String, Object> needs(Needs needs) {
        var fields = new Fields().put("memory", needs.memoryMiB(), 0L).put("processors", needs.processors(), 0.0);
        needs.devices().forEach((device, count) -> fields.put(device, count, 0));
        return fields.all();
    }

    private static String spread(Spread spread) {
        return spread.most() == 0 ? spread.label() : "%s=%d".formatted(spread.label(), spread.most());
    }

    private static String preference(Preference one) {
        return "%s:%d".formatted(one.members(), one.weight());
    }
}
