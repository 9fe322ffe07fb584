package network.mycelium.ram.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.ram.Replica;
import network.mycelium.ram.provider.Ram;
import network.mycelium.ram.provider.session.BackupSession;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `ram:` guests that are replicated, and copies that are kept.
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
                        List.of(
                                Command.of("status", "", "Guests of this node that have a copy elsewhere", 0, 0),
                                Command.of("copies", "", "Copies of other nodes' guests", 0, 0),
                                Command.of("migrate", "GUEST", "Have a guest go on where its copy is", 1, 1),
                                Command.of("pause", "GUEST", "Have a guest go on without a copy for a while", 1, 1),
                                Command.of("resume", "GUEST", "Copy a guest again whose replication is paused", 1, 1)))
                .allow(Access.READ_ONLY, "status", "copies")
                .answers(
                        "[guest, state, backup, epochs:integer, lag ms:number, changed bytes:integer,"
                                + " pause p50 ms:number, pause p95 ms:number, held p50 ms:number, held p99 ms:number, sent bytes:integer,"
                                + " throttle:number, pages]",
                        "status")
                .answers("[guest, primary, epochs:integer]", "copies");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws IOException {
        return switch (command) {
            case "status" -> status();
            case "copies" -> copies();
            case "migrate" -> {
                replica(guest(a.word(0))).migrate();
                yield "It goes on there in a moment.";
            }
            case "pause" -> {
                ram.pause(guest(a.word(0)));
                yield "It is not protected, and what it sends is not held.";
            }
            case "resume" -> {
                ram.resume(guest(a.word(0)));
                yield "It is copied again.";
            }
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("GUEST")
                ? ram.replicas().stream().map(Replica::guest).toList()
                : List.of();
    }

    /// A VM's guest name is its deployment's name and a hash. The hash may be left out where that is unambiguous.
    private String guest(String name) {
        List<String> matching = ram.replicas().stream()
                .map(Replica::guest)
                .filter(guest -> guest.equals(name) || guest.matches(Pattern.quote(name) + "-[0-9a-f]{8}"))
                .toList();
        return matching.size() == 1 ? matching.getFirst() : name;
    }

    private Replica replica(String guest) {
        return ram.replicas().stream()
                .filter(replica -> replica.guest().equals(guest))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "No guest %s of this node has a copy elsewhere; `ram status` names those that have."
                                .formatted(guest)));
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
                "pages");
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
                    status.pages());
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
