package network.mycelium.containers.provider.command;

import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.remote.Reach;
import network.mycelium.containers.provider.remote.Request;
import network.mycelium.containers.provider.remote.Streams;
import network.mycelium.containers.provider.remote.Window;
import network.mycelium.containers.provider.serve.Services;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `vm:` virtual machines of the network. They are deployed, changed and ended as containers are.
@Component(service = CommandGroup.class)
public final class MachineCommands implements CommandGroup {
    private static final String YES = "--yes";
    private static final int RESTART_SECONDS = 300;

    private final Director director;
    private final Directing directing;
    private final Places places;
    private final Reach reach;
    private final Services services;
    private final Statements statements;
    private final MachineChanges changes;
    private final SnapshotOrders snapshots;
    private final DiskOrders disks;

    @Activate
    public MachineCommands(
            @Reference Engine engine,
            @Reference Director director,
            @Reference InstanceStates states,
            @Reference Places places,
            @Reference Reach reach,
            @Reference Services services,
            @Reference Statements statements,
            @Reference SealedStatements sealed) {
        this.directing = new Directing(engine.addresses(), director);
        this.director = director;
        this.places = places;
        this.reach = reach;
        this.services = services;
        this.statements = statements;
        this.changes = new MachineChanges(director, directing, states, sealed);
        this.snapshots = new SnapshotOrders(director, directing, places, reach::order);
        this.disks = new DiskOrders(
                changes,
                reach::order,
                this::sign,
                (node, deployment, disk, to) ->
                        reach.run(node, Request.machine(deployment, List.of("export", disk)), Streams.to(to)));
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "vm",
                        Stream.concat(machineCommands().stream(), diskCommands().stream())
                                .toList())
                .allow(Access.READ_ONLY, "list", "disks")
                .allow(Access.STANDARD, "snapshots")
                .usesKey("console", "snapshot", "snapshots", "restore", "delete-snapshot", "migrate")
                .usesKey("use-disk", "reset", "grow", "export", "delete-disk")
                .localOnly("export")
                .answers("{machine, snapshot, taken:time, bytes:integer, pauseMillis:integer, node}", "snapshot")
                .answers("[machine, snapshot, taken:time, bytes:integer, node]", "snapshots")
                .answers(
                        "[machine, disk, role, node, reachable, capacity:integer, written:integer, modified:time]",
                        "disks")
                .answers("{machine, disk, file, bytes:integer}", "export")
                .answers(
                        "[machine, address, memory:integer, processors:number, image, node:text?, backup:text?, status]",
                        "list");
    }

    private static List<Command> machineCommands() {
        return List.of(
                Command.of("list", "", "List VMs with their nodes and status", 0, 0),
                Command.of("console", "DEPLOYMENT", "Attach to the serial console of a VM; Ctrl-C detaches", 1, 1),
                Command.of(
                        "snapshot", "DEPLOYMENT NAME", "Save the memory, devices and disk of a VM on its node", 2, 2),
                Command.of("snapshots", "[DEPLOYMENT]", "List the snapshots on all reachable nodes", 0, 1),
                Command.of("restore", "DEPLOYMENT NAME", "Resume a VM from a snapshot; its disk is retained", 2, 2),
                Command.of("migrate", "DEPLOYMENT [NODE]", "Live-migrate a VM to another node", 1, 2),
                Command.of("delete-snapshot", "DEPLOYMENT NAME", "Delete a snapshot on its node", 2, 2));
    }

    private static List<Command> diskCommands() {
        return List.of(
                Command.of("disks", "[DEPLOYMENT]", "List the disks of VMs on all nodes", 0, 1),
                Command.of("use-disk", "DEPLOYMENT DISK [--yes]", "Restart a VM from another of its disks", 2, 2)
                        .with(List.of(YES), List.of()),
                Command.of("reset", "DEPLOYMENT [--yes]", "Restart a VM from its image; its disk is retained", 1, 1)
                        .with(List.of(YES), List.of()),
                Command.of("grow", "DEPLOYMENT GIB", "Enlarge the disk of a VM and restart it", 2, 2),
                Command.of("export", "DEPLOYMENT FILE [--disk DISK]", "Write a VM's disk to a raw image file", 2, 2)
                        .with(List.of(), List.of("--disk")),
                Command.of("delete-disk", "DEPLOYMENT DISK [--yes]", "Delete a disk that no VM runs from", 2, 2)
                        .with(List.of(YES), List.of()));
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "list" -> new MachineList(changes, places, services::of).table();
            case "console" -> {
                Places.Place place = places.of(a.word(0)).getFirst();
                reach.run(
                        place.node(),
                        Request.attach(place.container()),
                        new Streams(a.input(), out, out, new Window()));
                yield null;
            }
            case "snapshot" -> snapshots.take(a.word(0), a.word(1));
            case "snapshots" -> snapshots.list(a.word(0, ""), a.has("--json") ? null : out);
            case "restore" -> snapshots.restore(a.word(0), a.word(1));
            case "migrate" -> migrate(a, out);
            case "delete-snapshot" -> snapshots.delete(a.word(0), a.word(1));
            case "disks" -> disks.list(a.word(0, ""));
            case "use-disk" -> {
                disks.use(a.word(0), a.word(1), a.has(YES));
                yield restarted(a, "from disk " + a.word(1), out);
            }
            case "reset" -> {
                disks.reset(a.word(0), a.has(YES));
                yield restarted(a, "from a new disk", out);
            }
            case "grow" -> {
                disks.grow(a.word(0), a.word(1, MachineCommands::gibibytes));
                yield restarted(a, "with a disk of %s GiB".formatted(a.word(1)), out);
            }
            case "export" -> disks.export(a.word(0), a.option("--disk", ""), a.path(1));
            case "delete-disk" -> disks.delete(a.word(0), a.word(1), a.has(YES));
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    private static int gibibytes(String text) {
        if (!text.matches("[1-9]\\d{0,3}")) {
            throw new IllegalArgumentException("Invalid size \"%s\": expected whole GiB, such as 20.".formatted(text));
        }
        return Integer.parseInt(text);
    }

    private String restarted(Arguments a, String how, PrintStream out) throws InterruptedException {
        Directive directive = directing.named(a.word(0));
        if (directive.count() == 0) {
            return "%s is stopped, and will start %s.".formatted(a.word(0), how);
        }
        new Wait(director, services::of, a.has("--json") ? null : out, System::nanoTime)
                .until(Directing.document(directive).deployment(), directive, RESTART_SECONDS);
        return "%s runs %s.".formatted(a.word(0), how);
    }

    private String migrate(Arguments a, PrintStream out) throws Exception {
        var migration = new Migration(changes, places, reach::order, this::sign, a.has("--json") ? null : out);
        return "%s runs on %s.".formatted(a.word(0), migration.move(a.word(0), a.word(1, "")));
    }

    private void sign(MachineChanges.Change change) throws Exception {
        Directive directive = director.direct(directing.directive(changes.seal(change)), false);
        if (statements.waits("directive", directive.key())) {
            throw new IllegalStateException(statements.told("directive", directive.key())
                    + " For a migration or a disk on another node, repeat this command when that is signed.");
        }
        changes.signed(change);
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        if (kind.equals("DISK") || kind.equals("--disk")) {
            return changes.disks(before.isEmpty() ? "" : before.getFirst()).stream()
                    .map(disk -> disk.copy().name())
                    .toList();
        }
        if (kind.equals("NODE")) {
            return director.nodes().stream().map(Director.NodeReport::name).toList();
        }
        return kind.equals("DEPLOYMENT")
                ? directing.all().values().stream()
                        .map(directive -> Directing.document(directive).deployment())
                        .filter(deployment -> deployment.machine().isPresent())
                        .map(Deployment::instance)
                        .toList()
                : List.of();
    }
}
