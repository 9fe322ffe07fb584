package network.mycelium.ram.provider.command;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.ram.Replica;
import network.mycelium.ram.provider.Ram;
import network.mycelium.ram.provider.session.BackupSession;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `ram:` commands on replicated VMs and their standbys.
@Component
public final class RamCommands implements CommandGroup {
    private final Ram ram;
    private final NetworkIdentity identity;

    @Activate
    public RamCommands(@Reference Ram ram, @Reference NetworkIdentity identity) {
        this.ram = ram;
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "ram",
                        Command.named("status", "List the VMs of this node that are replicated to a standby")
                                .access(Access.READ_ONLY)
                                .answers("[guest, state, backup, epochs:integer, lag ms:number, changed bytes:integer,"
                                        + " pause p50 ms:number, pause p95 ms:number, held p50 ms:number,"
                                        + " held p99 ms:number, sent bytes:integer, throttle:number,"
                                        + " pages, deployment]")
                                .runs(_ -> status()),
                        Command.named("copies", "List the standbys that this node keeps for VMs of other nodes")
                                .alias("standbys")
                                .access(Access.READ_ONLY)
                                .answers("[guest, primary, epochs:integer]")
                                .runs(_ -> copies()),
                        onGuest("migrate", "Live-migrate a VM to its standby node")
                                .runs(a -> {
                                    replica(guest(a)).migrate();
                                    return "Migration started. The VM resumes on its standby node.";
                                }),
                        onGuest("pause", "Pause the replication of a VM")
                                .details("The VM keeps running, but cannot fail over.")
                                .runs(a -> {
                                    ram.pause(guest(a));
                                    return "Replication is paused. The VM is not protected, and its output is not buffered.";
                                }),
                        onGuest("resume", "Resume the replication of a VM").runs(a -> {
                            ram.resume(guest(a));
                            return "Replication resumed.";
                        }))
                .topic("VM replication");
    }

    private static CommandBuilder onGuest(String name, String summary) {
        return Command.named(name, summary)
                .argument("GUEST", "The VM's deployment, or its name in `ram status`")
                .example("db");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("GUEST")
                ? ram.replicas().stream().map(Replica::deployment).toList()
                : List.of();
    }

    private String guest(Arguments a) {
        String name = a.text("GUEST");
        return ram.replicas().stream()
                .filter(replica -> replica.deployment().equals(name))
                .map(Replica::guest)
                .findFirst()
                .orElse(name);
    }

    private Replica replica(String guest) {
        return ram.replicas().stream()
                .filter(replica -> replica.guest().equals(guest))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "This node has no VM %s with a standby. See `ram status`.".formatted(guest)));
    }

    private Object status() {
        Table table = Table.of(
                "guest",
                "state",
                "backup",
                "epochs",
                "lag ms",
                "changed bytes",
                "pause p50 ms",
                "pause p95 ms",
                "held p50 ms",
                "held p99 ms",
                "sent bytes",
                "throttle",
                "pages",
                "deployment");
        for (Replica replica : ram.replicas()) {
            Replica.Status status = replica.status();
            table.row(
                    replica.guest(),
                    status.state(),
                    name(replica.backup()),
                    Math.max(0, status.epochs()),
                    millis(status.lag()),
                    status.dirty(),
                    millis(status.pause().p50()),
                    millis(status.pause().p95()),
                    millis(status.held().p50()),
                    millis(status.held().p99()),
                    status.bytes(),
                    status.throttle(),
                    status.pages(),
                    replica.deployment());
        }
        return table;
    }

    private Object copies() {
        Table table = Table.of("guest", "primary", "epochs");
        for (BackupSession copy : ram.copies()) {
            table.row(copy.guest(), name(copy.primary()), copy.epochs());
        }
        return table;
    }

    private static double millis(Duration time) {
        return Math.round(time.toNanos() / 1e5) / 10.0;
    }

    private String name(PeerId peer) {
        return identity.member(peer).map(Member::name).orElseGet(peer::toString);
    }
}
