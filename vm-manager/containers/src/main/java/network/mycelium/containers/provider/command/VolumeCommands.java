package network.mycelium.containers.provider.command;

import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.SIZE;
import static network.mycelium.node.command.ValueType.integer;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.replicated.ReplicatedCopies;
import network.mycelium.containers.provider.replicated.VolumeScrubs;
import network.mycelium.containers.provider.restore.VolumeImports;
import network.mycelium.containers.provider.volume.ArchiveSource;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.containers.provider.volume.UndeployedData;
import network.mycelium.containers.provider.volume.VolumeArchives;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.containers.provider.volume.VolumeUse;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.containers.volumes.VolumeInfo;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Host;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `volume:` lists the volumes of all nodes, and manages those of this one.
@Component(service = {CommandGroup.class, VolumeCommands.class})
public final class VolumeCommands implements CommandGroup {
    static final String YES = "--yes";
    static final String YES_HELP = "Apply the change. Without it, the command only shows what would happen";
    static final String VOLUME_HELP = "The volume, as DEPLOYMENT_SOURCE";
    static final String REPLACE_HELP = "Replace existing data, which is retained under another name";
    /// How long a change takes at most to appear in the list.
    private static final Duration LISTED = Duration.ofSeconds(5);

    private final PinnedVolumes pinned;
    private final VolumeStore store;
    private final VolumeUse use;
    private final VolumeArchives archives;
    private final InstanceStates states;
    private final Director director;
    private final VolumeChoice choice;
    private final UndeployedData undeployed;
    final ReplicatedCommands replicated;
    private final VolumeImports imports;
    private final VolumeScrubs scrubs;
    private final PathCommands paths;
    private final String self;

    @Activate
    public VolumeCommands(
            @Reference Volumes volumes,
            @Reference PinnedVolumes pinned,
            @Reference InstanceStates states,
            @Reference Director director,
            @Reference Statements statements,
            @Reference SealedStatements sealed,
            @Reference ReplicatedCopies copies,
            @Reference VolumeScrubs scrubs,
            @Reference NetworkIdentity identity,
            @Reference VolumeImports imports,
            @Reference Host host) {
        this.pinned = pinned;
        this.scrubs = scrubs;
        this.store = volumes.store();
        this.use = new VolumeUse(store, pinned);
        this.archives = new VolumeArchives(store, sealed);
        this.replicated = new ReplicatedCommands(copies, volumes, archives, use, states, identity, host.id());
        this.imports = imports;
        this.states = states;
        this.director = director;
        this.choice = new VolumeChoice(pinned, states, director, statements, replicated::requireOperator);
        this.undeployed = new UndeployedData(states, director);
        this.self = host.id().toString();
        this.paths = new PathCommands(volumes.paths(), pinned, states, self);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "volume",
                        Command.named("list", "List the volumes of all nodes, and which are current")
                                .alias("ls")
                                .argument("[DEPLOYMENT]", "List only the volumes of this deployment")
                                .access(Access.READ_ONLY)
                                .answers("[name, node, copy, used:integer, size:integer, written:time, reachable:flag]")
                                .example("db")
                                .runs(a -> list(a.option("DEPLOYMENT", ""))),
                        Command.named(
                                        "choose",
                                        "Run a replica from another node's copy of its volumes, or start it empty")
                                .details("After `undeploy`, the choice applies to the next deployment.")
                                .argument(
                                        "DEPLOYMENT", "A deployment, or one of its local volumes or written host paths")
                                .argument("NODE", "The node to run the replica on")
                                .option(
                                        "--replica N",
                                        integer(0).orElse(1),
                                        "The number in the replica's name; required if there are several")
                                .option("--empty", "Start with empty volumes; existing data is retained")
                                .option(YES, YES_HELP)
                                .usesKey()
                                .example("db birch --yes")
                                .runs(a -> choice.choose(a)),
                        Command.named("grow", "Enlarge a volume of this node")
                                .alias("expand")
                                .argument("VOLUME", VOLUME_HELP)
                                .argument("SIZE", SIZE, "The new size")
                                .example("db_data 20G")
                                .runs(a -> grow(a.text("VOLUME"), a.size("SIZE"))),
                        Command.named("export", "Write a volume of this node to a tar file")
                                .argument("VOLUME", VOLUME_HELP)
                                .argument("FILE", PATH, "The tar file to create")
                                .example("db_data db.tar")
                                .runs(a -> export(a.text("VOLUME"), a.file("FILE"))),
                        Command.named("import", "Load a tar file or a disk image into a volume")
                                .argument("VOLUME", VOLUME_HELP)
                                .argument("FILE", PATH, "The tar file, or the raw image of a VM's replicated disk")
                                .option(YES, REPLACE_HELP)
                                .details("The volume changes only after the whole file is loaded and checked.")
                                .example("db_data db.tar")
                                .runs(a -> load(name(a.text("VOLUME")), ArchiveSource.of(a.file("FILE")), a.has(YES))),
                        Command.named("force", "Run a replicated volume from a copy that is not in sync")
                                .argument("VOLUME", VOLUME_HELP)
                                .argument("NODE", "The node that has the copy")
                                .option(YES, YES_HELP)
                                .details("Writes that the copy lacks are lost. Other nodes retain their copies.")
                                .usesKey()
                                .example("db_data birch --yes")
                                .runs(a -> replicated.force(name(a.text("VOLUME")), a.text("NODE"), a.has(YES))),
                        Command.named("scrub", "Verify this node's copy of a replicated volume, and repair it")
                                .argument("VOLUME", VOLUME_HELP)
                                .details("Writes continue meanwhile. Each node also does this in the background.")
                                .example("db_data")
                                .runs(a -> scrubs.scrub(name(a.text("VOLUME")).toString())),
                        removeCommand().runs(this::remove))
                .topic("Volumes");
    }

    static CommandBuilder removeCommand() {
        return Command.named("remove", "Delete a volume of this node, or all copies of a replicated one")
                .details("For a host path, the node only forgets that deployments have written to it.")
                .alias("rm")
                .argument("VOLUME", VOLUME_HELP)
                .option(YES, YES_HELP)
                .example("db_data --yes");
    }

    private String export(String name, Path file) throws Exception {
        boolean isLive = false;
        if (find(name).isEmpty() && replicated.exists(name)) {
            replicated.export(name(name), file);
        } else {
            boolean encrypted = here(name).encrypted();
            isLive = use.isUsed(name);
            archives.export(name(name), encrypted, file);
        }
        return "Exported %s to %s.%s".formatted(name, file, isLive ? " A container still uses the volume." : "");
    }

    private Stream<Located> copies() {
        return states.copies().stream().filter(one -> one.copy().kind().equals(PinnedVolumes.KIND));
    }

    private static String key(String instance) {
        return Directed.COMPONENT + "/" + instance;
    }

    private Table list(String instance) {
        Table table = Table.of("name", "node", "copy", "used", "size", "written", "reachable");
        Optional<Deployment> deployment = pinned.deployed(instance);
        var retained = new RetainedVolumes(
                List.copyOf(new Directed().all(director.directives()).values()));
        Stream.concat(
                        copies().map(one -> new ReplicatedCommands.Row(
                                one,
                                one.role().name().toLowerCase(Locale.ROOT),
                                one.copy().bytes())),
                        replicated.rows())
                .filter(one -> instance.isEmpty()
                        || one.copy().name().equals(instance)
                        || belongs(name(one.copy().name()), instance, deployment))
                .forEach(one -> table.row(
                        one.copy().name(),
                        one.node(),
                        undeployed.isLost(one.located().peer())
                                ? PathCommands.LOST
                                : retained.shown(name(one.copy().name()), one.state()),
                        size(one.used()),
                        size(one.copy().capacity()),
                        one.copy().modified().truncatedTo(ChronoUnit.SECONDS),
                        one.reachable()));
        paths.list(instance, table, undeployed::isLost);
        return table;
    }

    /// Also the volumes of its stateful replicas, and the shared ones that it mounts.
    private static boolean belongs(VolumeName name, String instance, Optional<Deployment> deployment) {
        return name.instance().matches(Pattern.quote(instance) + "(\\.\\d+)?")
                || deployment.flatMap(name::in).isPresent();
    }

    static Shown size(long bytes) {
        return new Shown(Sizes.text(bytes), bytes);
    }

    static VolumeName name(String text) {
        return VolumeName.parse(text)
                .orElseThrow(() -> new UsageException(
                        "Invalid volume \"%s\": expected DEPLOYMENT_SOURCE, as db_data.".formatted(text)));
    }

    private Optional<VolumeInfo> find(String name) throws IOException {
        return store.describe().stream().filter(one -> one.name().equals(name)).findFirst();
    }

    private VolumeInfo here(String name) throws IOException {
        return find(name).orElseThrow(() -> {
            List<Located> elsewhere =
                    copies().filter(one -> one.copy().name().equals(name)).toList();
            return new IllegalArgumentException(
                    elsewhere.isEmpty()
                            ? "There is no volume %s. See `volume list`.".formatted(name)
                            : "This node has no volume %s. Run the command on the node that has it: %s."
                                    .formatted(name, VolumeChoice.described(elsewhere)));
        });
    }

    private String grow(String name, long bytes) throws IOException, InterruptedException {
        if (find(name).isEmpty() && replicated.exists(name)) {
            throw new IllegalArgumentException(
                    "%s is a replicated volume. Deploy it with a larger sizeGiB.".formatted(name));
        }
        VolumeInfo volume = here(name);
        if (volume.cache()) {
            throw new IllegalArgumentException(
                    "%s is a network volume, which each node creates with its setting `gigabytes`.".formatted(name));
        }
        store.grow(name, bytes);
        awaitListed();
        return "Resized %s to %s.".formatted(name, Sizes.text(bytes));
    }

    private String load(VolumeName name, ArchiveSource source, boolean yes) throws Exception {
        return loaded(name, imports.load(name, source, yes));
    }

    /// Completes the message about a volume whose data was replaced.
    String loaded(VolumeName name, String told) throws InterruptedException, IOException {
        awaitListed();
        if (pinned.deployed().stream().noneMatch(one -> name.in(one).isPresent())
                && pinned.deployed(name.instance()).isEmpty()
                && undeployed.adopt(name.toString(), OptionalInt.empty(), self, store.names())) {
            return told + " It replaces the copy of a lost node.";
        }
        boolean isStale = role(name.toString()).filter(Role.STALE::equals).isPresent();
        return told + (isStale ? " Another node has the current copy; `volume choose` switches to this one." : "");
    }

    private Optional<Role> role(String name) {
        return copies().filter(
                        one -> one.peer().equals(self) && one.copy().name().equals(name))
                .map(Located::role)
                .findFirst();
    }

    String remove(Arguments a) throws Exception {
        String name = a.text("VOLUME");
        if (name.startsWith("/")) {
            return paths.forget(name, a.has(YES));
        }
        if (find(name).isEmpty() && (replicated.exists(name) || replicated.isLost(name))) {
            return replicated.remove(name(name), a.has(YES));
        }
        VolumeInfo volume = here(name);
        use.requireUnused(name);
        String what = switch (role(name).orElse(Role.RETAINED)) {
            case CURRENT, STANDBY -> "It is the current copy.";
            case STALE -> "Another node has the current copy.";
            case RETAINED -> "No deployment uses it.";
            case CACHE -> "Its snapshots in the network are retained.";
        };
        Confirmation.requireYes(
                a.has(YES),
                "This would delete %s (%s) from this node. %s".formatted(name, Sizes.text(volume.bytes()), what));
        store.remove(name);
        for (String key : VolumeName.parse(name).map(this::users).orElse(List.of())) {
            discardIfEmpty(key, name(name));
        }
        awaitListed();
        return "Deleted volume %s.".formatted(name);
    }

    /// The keys of the instances that may start from a volume.
    private List<String> users(VolumeName name) {
        return name.sharedIn()
                .map(_ -> pinned.sharing(name).stream()
                        .map(user -> key(user.instance()))
                        .toList())
                .orElse(List.of(name.key()));
    }

    /// Lets an instance create its data again once its last volume on this node is removed.
    private void discardIfEmpty(String key, VolumeName removed) throws IOException {
        boolean wasLast = pinned.copies().stream()
                        .filter(one -> one.use() == StateCopy.Use.PRIMARY)
                        .map(one -> name(one.name()).key())
                        .noneMatch(owner -> owner.equals(key) || owner.equals(removed.key()))
                && states.copies().stream()
                        .noneMatch(one -> one.peer().equals(self)
                                && one.copy().key().equals(key)
                                && !one.copy().kind().equals(PinnedVolumes.KIND));
        if (wasLast && states.bindings(key).stream().anyMatch(one -> one.owner().equals(self))) {
            states.discard(key);
        }
    }

    /// So that the next `volume list` shows the change. It is done either way.
    private void awaitListed() throws InterruptedException {
        long until = System.nanoTime() + LISTED.toNanos();
        while (!outline(copies().filter(one -> one.peer().equals(self)).map(Located::copy))
                        .equals(outline(pinned.copies().stream()))
                && until - System.nanoTime() > 0) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private static Map<String, Long> outline(Stream<StateCopy> copies) {
        return copies.collect(Collectors.toMap(StateCopy::name, StateCopy::capacity));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "VOLUME" ->
                Stream.concat(pinned.copies().stream(), replicated.located().map(Located::copy))
                        .map(StateCopy::name)
                        .distinct()
                        .toList();
            case "DEPLOYMENT" ->
                copies().map(one -> name(one.copy().name()).instance())
                        .distinct()
                        .toList();
            case "NODE" -> director.nodes().stream().map(NodeReport::name).toList();
            default -> List.of();
        };
    }
}
