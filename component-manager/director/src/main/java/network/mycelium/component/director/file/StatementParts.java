package network.mycelium.component.director.file;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mycelium.component.DesiredKind;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.Roles.Role;
import network.mycelium.component.Roles.Rule;
import network.mycelium.component.director.command.PolicyCommands;
import network.mycelium.component.director.command.RoleCommands;
import network.mycelium.component.director.statement.DesiredState;
import network.mycelium.component.director.statement.Policy;
import network.mycelium.component.director.statement.RoleCodec;
import network.mycelium.component.director.statement.Signing;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;

/// Parts that one statement says all of, such as roles: the options of the command that says the same by hand are their
/// fields. One without fields is none.
///
/// @param command that says the same by hand
/// @param form how a statement is read and written
/// @param nothing what takes one back
record StatementParts<T>(
        String name,
        String statement,
        Statements statements,
        CommandBuilder command,
        Supplier<List<T>> all,
        Form<T> form,
        Function<String, T> nothing)
        implements DesiredKind {
    /// How parts of one kind are read and written.
    ///
    /// @param parser reads the words of the command
    record Form<T>(
            Parser<T> parser,
            Function<T, String> name,
            Function<T, Map<String, Object>> fields,
            Function<T, byte[]> body) {}

    /// Reads what the words of a command say.
    interface Parser<T> {
        T parse(Arguments arguments) throws Exception;
    }

    static List<DesiredKind> of(Statements statements, DirectedComponents components) {
        var desired = new DesiredState(statements);
        return List.of(
                new StatementParts<Policy>(
                        "policies",
                        Policy.KIND,
                        statements,
                        PolicyCommands.policySyntax(),
                        () -> desired.policies().stream()
                                .map(Policy.Held::policy)
                                .toList(),
                        new Form<>(
                                words -> PolicyCommands.policy(words, components, made(desired, words.word(0))),
                                Policy::component,
                                StatementParts::policy,
                                Policy::body),
                        part -> new Policy(
                                part,
                                Math.max(
                                        System.currentTimeMillis(),
                                        made(desired, part).orElse(0L) + 1),
                                Map.of(),
                                Map.of(),
                                "")),
                new StatementParts<Role>(
                        "roles",
                        RoleCodec.ROLE,
                        statements,
                        RoleCommands.roleSyntax(),
                        desired::roles,
                        new Form<>(RoleCommands::role, Role::name, StatementParts::role, RoleCodec::body),
                        part -> new Role(part, List.of(), Optional.empty())),
                new StatementParts<Task>(
                        "tasks",
                        RoleCodec.TASK,
                        statements,
                        RoleCommands.taskSyntax(),
                        () -> desired.tasks().entrySet().stream()
                                .map(task -> new Task(task.getKey(), task.getValue()))
                                .toList(),
                        new Form<>(
                                words -> new Task(words.word(0), words.all("COMPONENT")),
                                Task::name,
                                task -> new Fields()
                                        .put("components", task.components(), List.of())
                                        .all(),
                                task -> RoleCodec.body(task.name(), task.components())),
                        part -> new Task(part, List.of())));
    }

    private record Task(String name, List<String> components) {}

    private static Optional<Long> made(DesiredState desired, String component) {
        return desired.policies().stream()
                .map(Policy.Held::policy)
                .filter(policy -> policy.component().equals(component))
                .map(Policy::made)
                .findFirst();
    }

    private static Map<String, Object> policy(Policy policy) {
        return new Fields()
                .put("set", new TreeMap<>(policy.settings()), Map.of())
                .put("rollback", new TreeMap<>(policy.rollback()), Map.of())
                .put("reason", policy.reason(), "")
                .all();
    }

    private static Map<String, Object> role(Role role) {
        var fields = new Fields().put("components", role.components(), List.of());
        role.rule().ifPresent(rule -> rule(rule, fields.put("auto", true, false)));
        return fields.all();
    }

    private static void rule(Rule rule, Fields fields) {
        fields.put("uptime", rule.uptime().toMinutes(), 0L)
                .put("memory", rule.memoryMiB(), 0L)
                .put("processors", rule.processors(), 0)
                .put("access", rule.access().text(), Access.STANDARD.text());
    }

    @Override
    public String key(String part) {
        return part;
    }

    @Override
    public Map<String, Map<String, Object>> present() {
        Map<String, Map<String, Object>> present = new TreeMap<>();
        for (T one : all.get()) {
            Map<String, Object> fields = form.fields.apply(one);
            if (!fields.isEmpty()) {
                present.put(form.name.apply(one), fields);
            }
        }
        return present;
    }

    @Override
    public Change change(String part, Map<String, Object> fields) throws Exception {
        return to(part, form.parser.parse(PartWords.of(command, part, fields)));
    }

    @Override
    public Change removal(String part) {
        return to(part, nothing.apply(part));
    }

    private Change to(String part, T wanted) {
        Optional<Statement> read = statements.find(statement, part);
        byte[] body = form.body.apply(wanted);
        return new Change(
                Optional.ofNullable(present().get(part)),
                Optional.of(form.fields.apply(wanted)).filter(fields -> !fields.isEmpty()),
                force -> Signing.replace(statements, statement, part, () -> body, Signing.FOREVER, read));
    }
}
