package network.mycelium.spores.provider.command;

import static network.mycelium.node.command.ValueType.ACCESS;

import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.provider.access.AccessRules;
import network.mycelium.spores.provider.client.GroupAdmin;
import network.mycelium.spores.provider.client.Pages;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:` commands on the access rules for key prefixes.
@Component
public final class AccessCommands implements CommandGroup {
    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Coordination coordination;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile GroupAdmin admin;

    /// @param identity ties the lifetime of these commands to that service
    @Activate
    public AccessCommands(@Reference NetworkIdentity identity) {}

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        Command.named("access", "List the access rules for key prefixes")
                                .access(Access.READ_ONLY)
                                .answers("[prefix, read, write]")
                                .runs(_ -> list(keys())),
                        Command.named("restrict", "Require an access level for the keys with a prefix")
                                .argument("PREFIX", KeyArguments.KEY, "The key prefix to protect")
                                .option("--read LEVEL", ACCESS.orElse("read-only"), "Lowest access level that may read")
                                .option(
                                        "--write LEVEL",
                                        ACCESS,
                                        "Lowest access level that may write. Default: standard, or --read if higher")
                                .usesKey()
                                .example("billing/ --read full")
                                .runs(a -> restrict(keys(), a.text("PREFIX"), a)),
                        Command.named("unrestrict", "Remove the access rule of a prefix")
                                .argument("PREFIX", "The prefix of the rule")
                                .usesKey()
                                .example("billing/")
                                .runs(a -> unrestrict(keys(), a.text("PREFIX"))))
                .topic("Access rules");
    }

    private Coordination keys() {
        return NetworkIdentity.needed(coordination);
    }

    private static Object list(Coordination keys) throws CoordinationException {
        Table table = Table.of("prefix", "read", "write");
        AccessRules.of(new Pages(keys, false).all(AccessRules.KEYS))
                .rules()
                .forEach(rule -> table.row(
                        rule.prefix(), rule.read().text(), rule.write().text()));
        return table;
    }

    private Object restrict(Coordination keys, String prefix, Arguments a) throws CoordinationException {
        if (!a.has("--read") && !a.has("--write")) {
            throw new UsageException("Give --read LEVEL, --write LEVEL or both.");
        }
        if (AccessRules.isExempt(Range.prefix(prefix))) {
            throw new UsageException("Every node needs the keys below %s, so no rule applies there.".formatted(prefix));
        }
        Access read = a.get("--read", Access.class);
        Access least = read.compareTo(Access.STANDARD) > 0 ? read : Access.STANDARD;
        Access write = a.has("--write") ? a.get("--write", Access.class) : least;
        if (read == Access.RESTRICTED || write.compareTo(least) < 0) {
            throw new UsageException("A rule only restricts: reading requires at least read-only, and writing %s."
                    .formatted(least.text()));
        }
        NetworkIdentity.needed(admin).state(Coordination.TIMEOUT).requireUpgraded("an access rule");
        keys.commit(Transaction.of(new AccessRules.Rule(prefix, read, write).put()));
        return "Keys that begin with \"%s\" require %s access to read and %s access to write."
                .formatted(prefix, read.text(), write.text());
    }

    private static Object unrestrict(Coordination keys, String prefix) throws CoordinationException {
        if (!keys.delete(SystemKeys.RULES + prefix)) {
            throw new IllegalArgumentException("There is no rule for \"%s\": see `spore access`.".formatted(prefix));
        }
        return "The rule for \"%s\" is removed.".formatted(prefix);
    }
}
