package network.mycelium.identity.provider.command;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.core.state.Usage;
import network.mycelium.identity.provider.health.MembershipMonitor;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.statements.StatementCompaction.Result;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network quota` and `network compact`.
@Component(service = CommandGroup.class)
public final class QuotaCommands implements CommandGroup {
    private final NetworkIdentity identity;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile MembershipMonitor monitor;

    @Activate
    public QuotaCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        Command quota = Command.named("quota", "Show how many objects and bytes each signer uses")
                .access(Access.READ_ONLY)
                .answers("[signer, kinds, objects:integer, max objects:integer, bytes:integer, max bytes:integer]")
                .runs(a -> quota(NetworkIdentity.needed(monitor)));
        Command compact = Command.named("compact", "Free the quota that removed objects still use")
                .option("--force", "Compact even if members run an older version that does not support it")
                .usesKey()
                .answers("[kind, removed:integer, state]")
                .example("--force")
                .runs(a -> compact(NetworkIdentity.needed(monitor).compact(a.has("--force"))));
        return CommandList.of("network", quota, compact).topic("Maintenance");
    }

    private Table quota(MembershipMonitor there) {
        Table table = Table.of("signer", "kinds", "objects", "max objects", "bytes", "max bytes");
        there.usage().stream()
                .sorted(Comparator.comparing(this::signer).thenComparing(Usage::kinds))
                .forEach(one -> table.row(
                        signer(one), one.kinds(), one.objects(), one.maxObjects(), one.bytes(), one.maxBytes()));
        return table;
    }

    private String signer(Usage usage) {
        return usage.operator()
                .map(NodeSigner::peer)
                .map(peer -> identity.member(peer).map(Member::name).orElse(peer.toString()))
                .orElse("shared");
    }

    private static Table compact(List<Result> results) {
        String blocked = results.stream()
                .filter(result -> result.reachable() < result.needed())
                .map(result -> "%s requires %d signers, %d are reachable"
                        .formatted(result.kind(), result.needed(), result.reachable()))
                .collect(Collectors.joining("; "));
        if (!blocked.isEmpty()) {
            throw new IllegalStateException(
                    "Not all kinds are compacted: %s. Start their nodes (`network charter`).".formatted(blocked));
        }
        Table table = Table.of("kind", "removed", "state");
        results.forEach(
                result -> table.row(result.kind(), result.removed(), result.needed() == 1 ? "compacted" : "proposed"));
        return table;
    }
}
