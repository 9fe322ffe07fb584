package network.mycelium.containers.provider.command;

import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.SIZE_GIB;

import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.deploy.DiskOrders;
import network.mycelium.containers.provider.deploy.MachineChanges;
import network.mycelium.containers.provider.deploy.ReplicaLocator;
import network.mycelium.containers.provider.deploy.RolloutWait;
import network.mycelium.containers.provider.deploy.SnapshotOrders;
import network.mycelium.containers.provider.deploy.VmMigration;
import network.mycelium.containers.provider.deploy.VmPower;
import network.mycelium.containers.provider.directive.NodeSelection;
import network.mycelium.containers.provider.machine.MachineNetwork;
import network.mycelium.containers.provider.remote.ContainerRequest;
import network.mycelium.containers.provider.remote.Reach;
import network.mycelium.containers.provider.remote.Streams;
import network.mycelium.containers.provider.remote.Window;
import network.mycelium.containers.provider.serve.Services;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `vm:` commands. VMs are created, updated and removed with the `container` commands.
@Component(service = CommandGroup.class)
public final class MachineCommands implements CommandGroup {
    private static final String VM = "DEPLOYMENT";
    private static final String YES = "--yes";
    private static final int RESTART_SECONDS = 300;

    private final Director director;
    private final DeploymentDirectives directing;
    private final ReplicaLocator places;
    private final Reach reach;
    private final Services services;
    private final Statements statements;
    private final MachineChanges changes;
    private final SnapshotOrders snapshots;
    private final DiskOrders disks;
    private final VmPower power;
    private final MachineNetwork network;
    private final NodeSelection selection;

    @Activate
    public MachineCommands(
            @Reference Engine engine,
            @Reference Director director,
            @Reference InstanceStates states,
            @Reference ReplicaLocator places,
            @Reference Reach reach,
            @Reference Services services,
            @Reference Statements statements,
            @Reference SealedStatements sealed,
            @Reference MachineNetwork network) {
        this.network = network;
        this.selection = engine.selection(director);
        this.directing = new DeploymentDirectives(engine.addresses(), director);
        this.director = director;
        this.places = places;
        this.reach = reach;
        this.services = services;
        this.statements = statements;
        this.changes = new MachineChanges(director, directing, states, sealed);
        this.power = new VmPower(changes, reach::order, this::direct);
        this.snapshots = new SnapshotOrders(director, directing, places, reach::order);
        this.disks = new DiskOrders(
                changes,
                reach::order,
                this::sign,
                (node, deployment, disk, to) ->
                        reach.run(node, ContainerRequest.machine(deployment, List.of("export", disk)), Streams.to(to)));
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "vm",
                Stream.of(machineCommands(), powerCommands(), snapshotCommands(), diskCommands())
                        .flatMap(List::stream)
                        .toList());
    }

    private static CommandBuilder onVm(String name, String summary, String topic) {
        return Command.named(name, summary)
                .topic(topic)
                .argument(VM, "The VM's deployment")
                .usesKey();
    }

    private List<Command> machineCommands() {
        return List.of(
                Command.named("list", "List VMs with their nodes and status")
                        .alias("ls")
                        .topic("VMs")
                        .details("Create a VM with `container deploy NAME --vm IMAGE`.")
                        .access(Access.READ_ONLY)
                        .answers("[machine, address, memory:integer, processors:number, image, node:text?, "
                                + "backup:text?, status, cpu:text?, hypervisor:text?]")
                        .runs(_ -> new MachineList(changes, places, services::of, network::hypervisor).table()),
                onVm("console", "Attach to the serial console of a VM", "VMs")
                        .details("Ctrl-C detaches.")
                        .example("db")
                        .runs(this::console),
                onVm("migrate", "Live-migrate a VM to another node", "VMs")
                        .argument(
                                "[NODE]",
                                "The target. Default: the VM's standby, or the node with the fewest workloads")
                        .example("db birch")
                        .runs(this::migrate));
    }

    private List<Command> powerCommands() {
        return List.of(
                onVm("stop", "Stop a VM", "VMs")
                        .details("The VM keeps its disks and address. It is killed after `stopSeconds`, 10 by default.")
                        .example("db")
                        .runs(a -> {
                            power.stop(a.text(VM));
                            return "%s is stopped.".formatted(a.text(VM));
                        }),
                onVm("start", "Start a stopped VM", "VMs").example("db").runs((a, out) -> {
                    power.start(a.text(VM));
                    return restarted(a, "from its disk", out);
                }),
                onVm("reboot", "Restart a VM", "VMs")
                        .alias("restart")
                        .example("db")
                        .runs((a, out) -> {
                            power.reboot(a.text(VM));
                            return restarted(a, "again", out);
                        }));
    }

    private List<Command> snapshotCommands() {
        return List.of(
                onVm("snapshot", "Save the memory, devices and disk of a VM on its node", "Snapshots")
                        .argument("NAME", "A name for the snapshot")
                        .answers("{machine, snapshot, taken:time, bytes:integer, pauseMillis:integer, node}")
                        .example("db before-update")
                        .runs(a -> snapshots.take(a.text(VM), a.text("NAME"))),
                Command.named("snapshots", "List the snapshots on all reachable nodes")
                        .topic("Snapshots")
                        .argument("[DEPLOYMENT]", "List only the snapshots of this VM")
                        .access(Access.STANDARD)
                        .usesKey()
                        .answers("[machine, snapshot, taken:time, bytes:integer, node]")
                        .example("db")
                        .runs((a, out) -> snapshots.list(a.option(VM, ""), a.has("--json") ? null : out)),
                onVm("restore", "Resume a VM from a snapshot", "Snapshots")
                        .details("The current disk is retained.")
                        .argument("NAME", "The snapshot to restore")
                        .example("db before-update")
                        .runs(a -> snapshots.restore(a.text(VM), a.text("NAME"))),
                onVm("delete-snapshot", "Delete a snapshot", "Snapshots")
                        .argument("NAME", "The snapshot to delete")
                        .example("db before-update")
                        .runs(a -> snapshots.delete(a.text(VM), a.text("NAME"))));
    }

    private List<Command> diskCommands() {
        String confirm = "Apply the change. Without it, the command only shows what would happen";
        return List.of(
                Command.named("disks", "List the disks of VMs on all nodes")
                        .topic("Disks")
                        .argument("[DEPLOYMENT]", "List only the disks of this VM")
                        .access(Access.READ_ONLY)
                        .answers("[machine, disk, role, node, reachable, capacity:integer, written:integer, "
                                + "modified:time]")
                        .example("db")
                        .runs(a -> disks.list(a.option(VM, ""))),
                onVm("use-disk", "Restart a VM from another of its disks", "Disks")
                        .argument("DISK", "The disk's ID, from `vm disks`")
                        .option(YES, confirm)
                        .example("db DISK --yes")
                        .runs((a, out) -> {
                            disks.use(a.text(VM), a.text("DISK"), a.has(YES));
                            return restarted(a, "from disk " + a.text("DISK"), out);
                        }),
                onVm("reset", "Restart a VM from a new disk of its image", "Disks")
                        .details("The current disk is retained.")
                        .option(YES, confirm)
                        .example("db --yes")
                        .runs((a, out) -> {
                            disks.reset(a.text(VM), a.has(YES));
                            return restarted(a, "from a new disk", out);
                        }),
                onVm("grow", "Enlarge the disk of a VM and restart it", "Disks")
                        .alias("expand")
                        .argument("SIZE", SIZE_GIB.between("1G", "512G"), "The new size")
                        .example("db 20G")
                        .runs((a, out) -> {
                            disks.grow(a.text(VM), a.number("SIZE"));
                            return restarted(a, "with a disk of %d GiB".formatted(a.number("SIZE")), out);
                        }),
                onVm("export", "Write a VM's disk to a raw image file", "Disks")
                        .argument("FILE", PATH, "The file to create")
                        .option("--disk DISK", "The disk's ID. Default: the current disk")
                        .option("--data-disk NAME", "Export this data disk instead of the boot disk")
                        .answers("{machine, disk, file, bytes:integer}")
                        .example("db db.img")
                        .runs(a -> disks.export(
                                a.text(VM), a.option("--disk", ""), a.option("--data-disk", ""), a.file("FILE"))),
                onVm("delete-disk", "Delete a disk that no VM runs from", "Disks")
                        .argument("DISK", "The disk's ID, from `vm disks`")
                        .option(YES, confirm)
                        .example("db DISK --yes")
                        .runs(a -> disks.delete(a.text(VM), a.text("DISK"), a.has(YES))));
    }

    private Object console(Arguments a, PrintStream out) throws Exception {
        ReplicaLocator.Place place = places.of(a.text(VM)).getFirst();
        var lines = new WithoutCarriageReturns(out);
        reach.run(
                place.node(),
                ContainerRequest.attach(place.container()),
                new Streams(a.input(), lines, lines, new Window()));
        return null;
    }

    private String restarted(Arguments a, String how, PrintStream out) throws InterruptedException {
        Directive directive = directing.named(a.text(VM));
        if (directive.count() == 0) {
            return "%s is stopped, and will start %s.".formatted(a.text(VM), how);
        }
        new RolloutWait(director, services::of, selection::excludes, DeployCommands.progress(a, out), System::nanoTime)
                .until(DeploymentDirectives.document(directive).deployment(), directive, RESTART_SECONDS);
        return "%s runs %s.".formatted(a.text(VM), how);
    }

    private String migrate(Arguments a, PrintStream out) throws Exception {
        var migration = new VmMigration(
                changes, places, selection::excludes, reach::order, this::sign, a.has("--json") ? null : out);
        return "%s runs on %s.".formatted(a.text(VM), migration.move(a.text(VM), a.option("NODE", "")));
    }

    private void direct(Directive wanted) throws Exception {
        Directive directive = director.direct(wanted, false);
        if (statements.waits("directive", directive.key())) {
            throw new IllegalStateException(statements.told("directive", directive.key()));
        }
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
        return kind.equals(VM)
                ? directing.all().values().stream()
                        .map(directive ->
                                DeploymentDirectives.document(directive).deployment())
                        .filter(deployment -> deployment.machine().isPresent())
                        .map(Deployment::instance)
                        .toList()
                : List.of();
    }
}
