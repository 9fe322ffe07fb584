package network.mycelium.component.director.statement;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.Ignored;
import network.mycelium.component.Ordinals;
import network.mycelium.component.Roles.Decision;
import network.mycelium.component.Roles.Role;
import network.mycelium.identity.Member;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;

/// What the network said about directives, roles and tasks. A statement that makes no sense is left out, with
/// why; it keeps nothing from what the others say.
public final class DesiredState {
    /// The most that are named.
    public static final int MAX_IGNORED = 256;

    private final Statements statements;

    public DesiredState(Statements statements) {
        this.statements = statements;
    }

    /// @param given those that can be followed
    /// @param withdrawn components of which nothing is directed any more
    /// @param ignored those that cannot be followed
    public record Directives(List<Directive> given, Set<String> withdrawn, List<Ignored> ignored) {
        public boolean expireBefore(Instant time) {
            return given.stream().anyMatch(one -> one.expires().isBefore(time));
        }

        /// Those of components as a whole.
        public Directives ofComponents() {
            return new Directives(
                    given.stream().filter(one -> one.instance().isEmpty()).toList(),
                    withdrawn.stream().filter(key -> !isInstance(key)).collect(Collectors.toSet()),
                    ignored.stream().filter(one -> !isInstance(one.key())).toList());
        }

        /// Those of instances. Of a component that is to run nowhere none does.
        public List<Directive> ofInstances() {
            Set<String> nowhere = given.stream()
                    .filter(one -> one.instance().isEmpty() && one.count() == 0)
                    .map(Directive::component)
                    .collect(Collectors.toSet());
            return given.stream()
                    .filter(one -> !one.instance().isEmpty() && !nowhere.contains(one.component()))
                    .toList();
        }

        /// The same with ordinals in place of the directives that have them. A signed directive wins a key.
        public Directives expanded() {
            Set<String> signed = given.stream().map(Directive::key).collect(Collectors.toSet());
            List<Directive> all = given.stream()
                    .flatMap(one -> Ordinals.expand(one).stream()
                            .filter(derived -> derived.key().equals(one.key()) || !signed.contains(derived.key())))
                    .toList();
            return new Directives(all, withdrawn, ignored);
        }

        /// The same with each directive replaced.
        public Directives map(UnaryOperator<Directive> change) {
            return new Directives(given.stream().map(change).toList(), withdrawn, ignored);
        }

        private static boolean isInstance(String key) {
            return key.indexOf('/') > 0;
        }
    }

    public Directives directives() {
        List<Directive> given = new ArrayList<>();
        Set<String> withdrawn = new TreeSet<>();
        List<Ignored> ignored = new ArrayList<>();
        for (Statement statement : statements.of(DirectiveCodec.KIND)) {
            read(statement, DirectiveCodec::directive, ignored).ifPresent(read -> {
                read.ifPresent(given::add);
                if (read.isEmpty()) {
                    withdrawn.add(statement.key());
                }
            });
        }
        return new Directives(given, withdrawn, ignored);
    }

    public List<Role> roles() {
        return roles(new ArrayList<>());
    }

    private List<Role> roles(List<Ignored> ignored) {
        return statements.of(RoleCodec.ROLE).stream()
                .flatMap(s -> read(s, RoleCodec::role, ignored).stream())
                .toList();
    }

    /// Components by task.
    public Map<String, List<String>> tasks() {
        return tasks(new ArrayList<>());
    }

    private Map<String, List<String>> tasks(List<Ignored> ignored) {
        Map<String, List<String>> all = new TreeMap<>();
        for (Statement statement : statements.of(RoleCodec.TASK)) {
            read(statement, RoleCodec::components, ignored)
                    .filter(components -> !components.isEmpty())
                    .ifPresent(components -> all.put(statement.key(), components));
        }
        return all;
    }

    /// Policies that hold, or their rollback plans.
    public List<Policy.Held> policies() {
        return policies(new ArrayList<>());
    }

    /// Those that still lack signatures or votes.
    public List<Policy> proposedPolicies() {
        return statements.proposals().stream()
                .filter(statement -> statement.kind().equals(Policy.KIND))
                .flatMap(statement -> read(statement, Policy::of, new ArrayList<>()).stream())
                .toList();
    }

    private List<Policy.Held> policies(List<Ignored> ignored) {
        Map<String, Policy.Rollback> rollbacks = new TreeMap<>();
        for (Statement statement : statements.of(Policy.Rollback.KIND)) {
            read(statement, Policy.Rollback::of, ignored).ifPresent(one -> rollbacks.put(statement.key(), one));
        }
        return statements.of(Policy.KIND).stream()
                .flatMap(statement -> read(statement, Policy::of, ignored).stream())
                .filter(policy -> !policy.settings().isEmpty())
                .map(policy -> new Policy.Held(
                        policy,
                        Optional.ofNullable(rollbacks.get(policy.component()))
                                .filter(rollback -> rollback.made() == policy.made())
                                .map(Policy.Rollback::reason)))
                .toList();
    }

    /// What was decided last for a member, by whichever key it had then.
    public Map<String, Decision> decisions(Member member) {
        return member.keys()
                .flatMap(key -> statements.find(RoleCodec.DECISIONS, key.toString()).stream())
                .findFirst()
                .flatMap(statement -> read(statement, RoleCodec::decisions, new ArrayList<>()))
                .orElse(Map.of());
    }

    /// All statements of these kinds that are not followed.
    public List<Ignored> ignored() {
        List<Ignored> ignored = directives().ignored();
        roles(ignored);
        tasks(ignored);
        policies(ignored);
        statements.of(RoleCodec.DECISIONS).forEach(s -> read(s, RoleCodec::decisions, ignored));
        return ignored;
    }

    /// The keys of directives that cannot be followed: what runs of those stays as it is.
    public static Set<String> unreadable(Directives directives) {
        Set<String> keys = new HashSet<>();
        directives.ignored().forEach(one -> keys.add(one.key()));
        return keys;
    }

    private static <T> Optional<T> read(Statement statement, Function<Statement, T> parser, List<Ignored> ignored) {
        try {
            return Optional.of(parser.apply(statement));
        } catch (IllegalArgumentException e) {
            if (ignored.size() < MAX_IGNORED) {
                ignored.add(new Ignored(
                        statement.kind(),
                        Texts.shown(statement.key(), 128),
                        statement.signers().stream().map(Object::toString).toList(),
                        e.getMessage()));
            }
            return Optional.empty();
        }
    }

    /// At most [#MAX_IGNORED] entries. The last entry of a full list says that it is cut.
    public static List<Ignored> bounded(List<Ignored> all) {
        if (all.size() < MAX_IGNORED) {
            return List.copyOf(all);
        }
        List<Ignored> shown = new ArrayList<>(all.subList(0, MAX_IGNORED - 1));
        shown.add(new Ignored("directive", "(more)", List.of(), "this list is cut; fix these entries to see the rest"));
        return List.copyOf(shown);
    }
}
