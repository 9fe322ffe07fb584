package network.mycelium.identity.provider.command;

import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.parsedBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Member;
import network.mycelium.identity.core.document.Operator;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.provider.compat.Format1Genesis;
import network.mycelium.identity.provider.compat.PendingUpgrade;
import network.mycelium.identity.provider.view.MemberView;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Readiness;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network:upgrade` gives a network of format 1 its first charter.
@Component(service = {CommandGroup.class, Readiness.class})
public final class UpgradeCommands implements CommandGroup, Readiness {
    static final String UPGRADE = "upgrade";

    private final Path genesis;

    // Only while the node's network is of format 1.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile PendingUpgrade pending;

    @Activate
    public UpgradeCommands(BundleContext context) {
        this.genesis = Path.of(context.getProperty("mycelium.home"), "state/network/genesis");
    }

    @Override
    public CommandList commands() {
        Command upgrade = Command.named(UPGRADE, "Upgrade a network of format 1 by creating its first charter")
                .details("Run this on the founder. The other members follow when they reach it.")
                .argument(
                        "[ADDRESS...]",
                        parsedBy(UpgradeCommands::address),
                        "Address of a member to sync with first, ending in /p2p/ID")
                .option(
                        "--recovery-file FILE",
                        PATH,
                        "Write the recovery codes to this new file; required except with --dry-run")
                .option("--dry-run", "Show what the upgraded network would have and change nothing")
                .option("--yes", "Upgrade even if statements are left out or members are unreachable")
                .usesKey()
                .localOnly()
                .example("--recovery-file codes.txt")
                .runs(this::upgrade);
        return CommandList.of("network", upgrade).topic("Maintenance");
    }

    private Object upgrade(Arguments a) throws Exception {
        PendingUpgrade upgrade = pending;
        if (upgrade == null) {
            return "This node has no network of format 1; there is nothing to upgrade.";
        }
        if (upgrade.askAll(a.all("ADDRESS").stream().map(Multiaddr::parse).toList())) {
            return "The founder has upgraded the network, and this node has followed.";
        }
        PendingUpgrade.Plan plan = upgrade.plan();
        Map<String, Object> values = describe(plan);
        if (a.has("--dry-run")) {
            return Table.single(values);
        }
        String file = a.option("--recovery-file", "");
        if (file.isEmpty()) {
            throw new UsageException("Missing option --recovery-file.");
        }
        if (!a.has("--yes") && !(plan.leftOut().isEmpty() && plan.unreached().isEmpty())) {
            throw new IdentityException(Kind.STATE, losses(plan));
        }
        // The codes are on the disk before the charter that names them.
        Path codes = NetworkArguments.ownersFile(a.path(file));
        NetworkArguments.writeCodes(codes, plan.codes());
        upgrade.create(plan);
        values.put("id", plan.store().genesis().hash().toString());
        values.put("recovery codes", "in %s; keep them off this host".formatted(codes));
        return Table.single(values);
    }

    private static Multiaddr address(String text) {
        Multiaddr address = Multiaddr.parse(text);
        if (address.peer().isEmpty()) {
            throw new IllegalArgumentException("expected %s to end in /p2p/ID.".formatted(text));
        }
        return address;
    }

    private static String losses(PendingUpgrade.Plan plan) {
        List<String> losses = new ArrayList<>(plan.leftOut());
        if (!plan.unreached().isEmpty()) {
            losses.add("statements that only these unreachable members have: " + String.join(", ", plan.unreached()));
        }
        return "The upgraded network would lack:\n  %s\nNothing was changed. Repeat with --yes to accept that; the old files are kept."
                .formatted(String.join("\n  ", losses));
    }

    private static Map<String, Object> describe(PendingUpgrade.Plan plan) {
        Holding holding = plan.store().holding();
        List<Member> members =
                MemberView.unexpired(new MemberView(holding, holding.charter().made()).statuses());
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("network", plan.store().genesis().content().name());
        values.put("operators", holding.operators().stream().map(Operator::name).toList());
        values.put("signatures needed", holding.charter().needed("directive"));
        values.put(
                "members", members.stream().filter(member -> !member.revoked()).count());
        values.put("revoked", members.stream().filter(Member::revoked).count());
        values.put("directives", holding.all("directive").size());
        values.put("left out", plan.leftOut());
        values.put("not reached", plan.unreached());
        return values;
    }

    @Override
    public boolean isNeededBy(String scope, String command) {
        return scope.equals("network") && command.equals(UPGRADE);
    }

    @Override
    public boolean isReady() {
        return pending != null || !Format1Genesis.isIn(genesis);
    }

    @Override
    public String problem() {
        return "This node has not read its network of format 1 yet. `node log --level ERROR` shows why.";
    }
}
