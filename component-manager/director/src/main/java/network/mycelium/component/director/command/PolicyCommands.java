package network.mycelium.component.director.command;

import static network.mycelium.node.command.ValueType.KEY_VALUE;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.ComponentException;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.director.statement.DesiredState;
import network.mycelium.component.director.statement.Policy;
import network.mycelium.component.director.statement.Signing;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The `network` commands for policies: settings that override directives.
@Component(service = CommandGroup.class, reference = @Reference(name = "identity", service = NetworkIdentity.class))
public final class PolicyCommands implements CommandGroup {
    private final DirectedComponents components;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Statements statements;

    @Activate
    public PolicyCommands(@Reference DirectedComponents components) {
        this.components = components;
    }

    @Override
    public CommandList commands() {
        Command rollback = Command.named(
                        "rollback-policy", "Replace the settings of a policy with its rollback settings")
                .argument("COMPONENT", "The component of the policy")
                .argument("REASON", "The reason, which is signed with the decision")
                .usesKey()
                .example("ipfs 'disks are filling up'")
                .runs(a -> rollBack(NetworkIdentity.needed(statements), a.text("COMPONENT"), a.text("REASON")));
        Command policies = Command.named(
                        "policies", "List the active and proposed policies with their rollback settings")
                .access(Access.READ_ONLY)
                .answers(
                        "[component, state, made:time, settings:texts, after a rollback:texts, rolled back:text?, reason]")
                .runs(a -> policies(NetworkIdentity.needed(statements)));
        return CommandList.of(
                        "network",
                        policySyntax().runs(a -> decide(NetworkIdentity.needed(statements), a)),
                        rollback,
                        policies)
                .topic("Policies");
    }

    /// The declaration of `network policy`. Its options are also the fields of a policy in an apply file.
    public static CommandBuilder policySyntax() {
        return Command.named("policy", "Set or remove a policy: settings that override a component's directive")
                .argument("COMPONENT", "The component to configure")
                .option(
                        "--set [PID/]KEY=VALUE...",
                        KEY_VALUE,
                        "A setting to enforce. Without any, the policy is removed")
                .option(
                        "--rollback [PID/]KEY=VALUE...",
                        KEY_VALUE,
                        "A setting that applies after `network rollback-policy`")
                .option("--reason TEXT", "The reason, which is signed with the policy")
                .usesKey()
                .example("ipfs --set quota=20G --rollback quota=10G --reason 'more photos'");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        Statements said = statements;
        return kind.equals("COMPONENT") && said != null
                ? new DesiredState(said)
                        .policies().stream()
                                .map(held -> held.policy().component())
                                .toList()
                : List.of();
    }

    private static Optional<Policy.Held> find(Statements said, String component) {
        return new DesiredState(said)
                .policies().stream()
                        .filter(held -> held.policy().component().equals(component))
                        .findFirst();
    }

    private Object decide(Statements said, Arguments a) throws Exception {
        Policy policy = policy(
                a,
                components,
                find(said, a.text("COMPONENT")).map(held -> held.policy().made()));
        Signing.publish(said, Policy.KIND, policy.component(), policy::body, Signing.FOREVER);
        return said.told(Policy.KIND, policy.component());
    }

    /// The policy that the arguments of `network policy` describe.
    ///
    /// @param before when the policy that holds was made
    /// @throws IllegalArgumentException if they are invalid
    public static Policy policy(Arguments a, DirectedComponents components, Optional<Long> before)
            throws ComponentException {
        String component = a.text("COMPONENT");
        Map<String, String> settings = qualified(components, component, a.all("--set"));
        Map<String, String> rollback = qualified(components, component, a.all("--rollback"));
        if (settings.isEmpty() && !rollback.isEmpty()) {
            throw new UsageException("Option --rollback requires --set. Omit both to remove the policy.");
        }
        return new Policy(
                component,
                Math.max(Instant.now().toEpochMilli(), before.orElse(0L) + 1),
                settings,
                rollback,
                a.option("--reason", ""));
    }

    private static Map<String, String> qualified(DirectedComponents components, String component, List<String> words)
            throws ComponentException {
        Map<String, String> settings = NetworkCommands.settings(words);
        return settings.isEmpty() ? settings : components.qualified(component, settings);
    }

    private static Object rollBack(Statements said, String component, String reason) throws Exception {
        Policy policy = find(said, component)
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no policy for %s; `network policies` lists them.".formatted(component)))
                .policy();
        var rollback = new Policy.Rollback(policy.made(), reason);
        Signing.publish(said, Policy.Rollback.KIND, component, rollback::body, Signing.FOREVER);
        return said.told(Policy.Rollback.KIND, component);
    }

    private static Object policies(Statements said) {
        Table table = Table.of("component", "state", "made", "settings", "after a rollback", "rolled back", "reason");
        var desired = new DesiredState(said);
        desired.policies().forEach(held -> row(table, held, "holds"));
        // Validators see here what they vote on.
        desired.proposedPolicies().forEach(one -> row(table, new Policy.Held(one, Optional.empty()), "proposed"));
        return table;
    }

    private static void row(Table table, Policy.Held held, String state) {
        Policy policy = held.policy();
        table.row(
                policy.component(),
                state,
                Instant.ofEpochMilli(policy.made()),
                NetworkReports.settings(policy.settings()),
                NetworkReports.settings(policy.rollback()),
                held.rolledBack(),
                policy.reason());
    }
}
