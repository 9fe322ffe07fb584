package network.mycelium.component.director.statement;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.component.Directive;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.Roles.Role;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import org.osgi.service.component.annotations.Component;

/// Describes directives, policies, roles and tasks.
@Component
public final class DirectorStatementDescriber implements StatementDescriber {
    @Override
    public Optional<List<String>> describe(Statement statement) {
        List<String> facts = new ArrayList<>();
        switch (statement.kind()) {
            case DirectiveCodec.KIND ->
                DirectiveCodec.directive(statement)
                        .ifPresentOrElse(directive -> directive(directive, facts), () -> facts.add("withdraw"));
            case Policy.KIND -> policy(Policy.of(statement), facts);
            case Policy.Rollback.KIND ->
                facts.add("roll back, reason: " + Policy.Rollback.of(statement).reason());
            case RoleCodec.ROLE -> role(RoleCodec.role(statement), facts);
            case RoleCodec.TASK -> components(RoleCodec.components(statement), facts);
            case RoleCodec.DECISIONS ->
                RoleCodec.decisions(statement).forEach((role, decision) -> facts.add(role + " " + lower(decision)));
            case AppliedPart.KIND ->
                AppliedPart.of(statement).forEach(part -> facts.add(part.kind() + " " + part.name()));
            default -> {
                return Optional.empty();
            }
        }
        return Optional.of(facts);
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static void directive(Directive directive, List<String> facts) {
        facts.add("versions " + (directive.versions().isEmpty() ? "any" : directive.versions()));
        facts.add(
                switch (directive.count()) {
                    case Directive.ALL -> "on all";
                    case Directive.ON_DEMAND -> "on demand";
                    case 0 -> "on none";
                    default -> "on " + directive.count();
                });
        placement(directive, facts);
        pairs("set ", directive.settings(), facts);
        directive.rollout().ifPresent(rollout -> {
            facts.add("rollout%s with %d canaries and waves of %d%% every %d s; %d failures allowed%s"
                    .formatted(
                            rollout.from().isEmpty() ? "" : " from " + rollout.from(),
                            rollout.canaries(),
                            rollout.wavePercent(),
                            rollout.windowSeconds(),
                            rollout.failures(),
                            rollout.paused() ? "; paused" : ""));
            pairs("after a rollback ", rollout.before(), facts);
        });
        directive
                .state()
                .homes()
                .forEach(home -> facts.add(
                        "data of replica %d on %s (%s)".formatted(home.replica(), home.peer(), lower(home.start()))));
    }

    private static void placement(Directive directive, List<String> facts) {
        directive.selector().roles().forEach(role -> facts.add("role " + role));
        pairs("label ", directive.selector().labels(), facts);
        Directive.Resources least = directive.selector().least();
        if (!least.equals(Directive.Resources.NONE)) {
            facts.add("hosts with %d MiB and %d CPUs".formatted(least.memoryMiB(), least.processors()));
        }
        if (directive.priority() != 0) {
            facts.add("priority " + directive.priority());
        }
        if (directive.once() != Directive.Once.NO) {
            facts.add("once " + lower(directive.once()));
        }
        Directive.Needs needs = directive.needs();
        if (!needs.equals(Directive.Needs.NONE)) {
            facts.add("needs %d MiB and %s CPUs".formatted(needs.memoryMiB(), needs.processors()));
            pairs("needs ", needs.devices(), facts);
        }
        Directive.Spread spread = directive.spread();
        if (!spread.label().isEmpty() || spread.most() != 0) {
            facts.add("spread %s=%d".formatted(spread.label(), spread.most()));
        }
        if (spread.perNode() > 1) {
            facts.add(spread.perNode() == Integer.MAX_VALUE ? "several per node" : spread.perNode() + " per node");
        }
        if (spread.layout() != ReplicaLayout.SPREAD) {
            facts.add("layout " + spread.layout().name().toLowerCase(Locale.ROOT));
        }
        directive.prefer().forEach(one -> facts.add("prefer %s:%d".formatted(one.members(), one.weight())));
    }

    private static void policy(Policy policy, List<String> facts) {
        if (policy.settings().isEmpty()) {
            facts.add("withdraw");
        }
        pairs("set ", policy.settings(), facts);
        pairs("after a rollback ", policy.rollback(), facts);
        if (!policy.reason().isEmpty()) {
            facts.add("reason: " + policy.reason());
        }
    }

    private static void role(Role role, List<String> facts) {
        components(role.components(), facts);
        role.rule()
                .ifPresent(rule -> facts.add("automatic with %s access, %d minutes of uptime, %d MiB and %d CPUs"
                        .formatted(
                                rule.access().text(), rule.uptime().toMinutes(), rule.memoryMiB(), rule.processors())));
    }

    private static void components(List<String> components, List<String> facts) {
        facts.add(components.isEmpty() ? "no components" : "components " + String.join(" ", components));
    }

    private static void pairs(String prefix, Map<String, ?> pairs, List<String> facts) {
        new TreeMap<String, Object>(pairs).forEach((key, value) -> facts.add(prefix + key + "=" + value));
    }
}
