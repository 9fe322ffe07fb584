package network.mycelium.containers.provider.volume;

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
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.volumes.VolumeInfo;
import network.mycelium.containers.volumes.VolumeStore;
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
    private static final String YES = "--yes";
    private static final String YES_HELP = "Apply the change. Without it, the command only shows what would happen";
    private static final String VOLUME_HELP = "The volume, as DEPLOYMENT_SOURCE";
    /// How long a change takes at most to appear in the list.
    private static final Duration LISTED = Duration.ofSeconds(5);

    private final PinnedVolumes pinned;
    private final VolumeStore store;
    private final VolumeArchives archives;
    private final InstanceStates states;
    private final Director director;
    private final Statements statements;
    private final String self;

    @Activate
    public VolumeCommands(
            @Reference Volumes volumes,
            @Reference PinnedVolumes pinned,
            @Reference InstanceStates states,
            @Reference Director director,
            @Reference Statements statements,
            @Reference SealedStatements sealed,
            @Reference Host host) {
        this.pinned = pinned;
        this.store = volumes.store();
        this.archives = new VolumeArchives(store, sealed);
        this.states = states;
        this.director = director;
        this.statements = statements;
        this.self = host.id().toString();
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
                                .argument("DEPLOYMENT", "A deployment with a local volume")
                                .argument("NODE", "The node to run the replica on")
                                .option(
                                        "--replica N",
                                        integer(1).orElse(1),
                                        "The replica's number; required if there are several")
                                .option("--empty", "Start with empty volumes; existing data is retained")
                                .option(YES, YES_HELP)
                                .usesKey()
                                .example("db birch --yes")
                                .runs(this::choose),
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
                        Command.named("import", "Create a volume on this node from a tar file")
                                .argument("VOLUME", VOLUME_HELP)
                                .argument("FILE", PATH, "The tar file to read")
                                .option(YES, "Replace an existing volume, which is retained under another name")
                                .example("db_data db.tar")
                                .runs(a -> load(name(a.text("VOLUME")), a.file("FILE"), a.has(YES))),
                        removeCommand().runs(this::remove))
                .topic("Volumes");
    }

    static CommandBuilder removeCommand() {
        return Command.named("remove", "Delete a volume of this node")
                .alias("rm")
                .argument("VOLUME", VOLUME_HELP)
                .option(YES, YES_HELP)
                .example("db_data --yes");
    }

    private String export(String name, Path file) throws Exception {
        VolumeInfo volume = here(name);
        archives.export(name(name), volume.encrypted(), file);
        return "Exported %s to %s.".formatted(volume.name(), file);
    }

    private Stream<Located> copies() {
        return states.copies().stream().filter(one -> one.copy().kind().equals(PinnedVolumes.KIND));
    }

    private static String key(String instance) {
        return Directed.COMPONENT + "/" + instance;
    }

    private Table list(String instance) {
        Table table = Table.of("name", "node", "copy", "used", "size", "written", "reachable");
        copies().filter(one -> instance.isEmpty() || one.copy().key().equals(key(instance)))
                .forEach(one -> table.row(
                        one.copy().name(),
                        one.node(),
                        one.role().name().toLowerCase(Locale.ROOT),
                        size(one.copy().bytes()),
                        size(one.copy().capacity()),
                        one.copy().modified().truncatedTo(ChronoUnit.SECONDS),
                        one.reachable()));
        return table;
    }

    private static Shown size(long bytes) {
        return new Shown(Sizes.text(bytes), bytes);
    }

    private String choose(Arguments a) throws Exception {
        String instance = a.text("DEPLOYMENT");
        String target = a.text("NODE");
        Deployment deployment = pinned.deployed(instance)
                .filter(Deployment::hasLocalVolume)
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no deployment %s with a local volume. See `volume list`.".formatted(instance)));
        NodeReport node = director.nodes().stream()
                .filter(one -> one.name().equals(target) || one.peer().equals(target))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("There is no node %s. See `network nodes`.".formatted(target)));
        if (deployment.replicas() > 1 && !a.has("--replica")) {
            throw new UsageException("%s has several replicas: name one with --replica N.".formatted(instance));
        }
        int replica = a.number("--replica") - 1;
        boolean empty = a.has("--empty");
        List<Located> usable = copies().filter(one -> one.copy().key().equals(key(instance)))
                .filter(one -> one.copy().use() == StateCopy.Use.PRIMARY)
                .toList();
        List<Located> chosen =
                usable.stream().filter(one -> one.peer().equals(node.peer())).toList();
        if (!empty && chosen.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s has no volume of %s. Import one there, or add --empty.".formatted(node.name(), instance));
        }
        List<String> owners = states.bindings(key(instance)).stream()
                .filter(one -> one.replica() == replica)
                .map(StateBinding::owner)
                .toList();
        String left = described(usable.stream()
                .filter(one -> one.peer().equals(node.peer()) ? empty : owners.contains(one.peer()))
                .toList());
        String plan = (empty ? "start empty on " + node.name() : "run from " + described(chosen))
                + (left.isEmpty() ? "." : ", without what was written to %s. That copy is kept.".formatted(left));
        plan += empty ? "" : lacking(deployment, chosen);
        Confirmation.requireYes(a.has(YES), "%s would %s".formatted(instance, plan));
        states.choose(key(instance), replica, node.peer(), empty);
        return statements.waits("directive", key(instance))
                ? statements.told("directive", key(instance))
                : "%s will %s".formatted(instance, plan);
    }

    private static String lacking(Deployment deployment, List<Located> chosen) {
        return deployment.volumes().stream()
                .filter(volume -> volume.kind() == Volume.Kind.LOCAL)
                .map(volume -> new VolumeName(deployment.instance(), volume.source()).toString())
                .filter(name ->
                        chosen.stream().noneMatch(one -> one.copy().name().equals(name)))
                .map(" %s is not on that node, and starts empty."::formatted)
                .collect(Collectors.joining());
    }

    private static String described(List<Located> copies) {
        return copies.stream()
                .map(one -> "%s on %s (%s)"
                        .formatted(
                                one.copy().name(),
                                one.node(),
                                Sizes.text(one.copy().bytes())))
                .collect(Collectors.joining(", "));
    }

    private static VolumeName name(String text) {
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
                                    .formatted(name, described(elsewhere)));
        });
    }

    private String grow(String name, long bytes) throws IOException, InterruptedException {
        VolumeInfo volume = here(name);
        if (volume.cache()) {
            throw new IllegalArgumentException(
                    "%s is a network volume, which each node creates with its setting `gigabytes`.".formatted(name));
        }
        store.grow(name, bytes);
        awaitListed();
        return "Resized %s to %s.".formatted(name, Sizes.text(bytes));
    }

    private String load(VolumeName name, Path file, boolean yes) throws Exception {
        Optional<Volume> declared = pinned.deployed(name.instance()).flatMap(name::in);
        if (declared.filter(one -> one.kind() == Volume.Kind.NETWORK).isPresent()) {
            throw new IllegalArgumentException(name + " is a network volume. Only local volumes can be imported.");
        }
        Optional<VolumeInfo> old = find(name.toString());
        if (old.isPresent()) {
            requireUnused(name.toString());
            Confirmation.requireYes(
                    yes,
                    "The import would replace %s (%s), which would be kept under another name."
                            .formatted(name, Sizes.text(old.get().bytes())));
        }
        boolean encrypted = declared.map(Volume::encrypted)
                .orElse(old.filter(VolumeInfo::encrypted).isPresent());
        Optional<String> aside = archives.load(name, encrypted, old, file);
        awaitListed();
        boolean isStale = role(name.toString()).filter(Role.STALE::equals).isPresent();
        return "Imported %s.%s%s"
                .formatted(
                        name,
                        aside.map(" The old data is in %s."::formatted).orElse(""),
                        isStale ? " Another node has the current copy; `volume choose` switches to this one." : "");
    }

    private void requireUnused(String name) throws IOException {
        if (store.isUsed(name)) {
            throw new IOException(
                    "The volume %s is in use by a container. Scale its deployment to 0 first.".formatted(name));
        }
    }

    private Optional<Role> role(String name) {
        return copies().filter(
                        one -> one.peer().equals(self) && one.copy().name().equals(name))
                .map(Located::role)
                .findFirst();
    }

    String remove(Arguments a) throws Exception {
        String name = a.text("VOLUME");
        VolumeInfo volume = here(name);
        requireUnused(name);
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
        Optional<String> key = VolumeName.parse(name).map(VolumeName::key);
        boolean wasLast = key.isPresent()
                && pinned.copies().stream()
                        .noneMatch(one -> one.key().equals(key.get()) && one.use() == StateCopy.Use.PRIMARY)
                && states.copies().stream()
                        .noneMatch(one -> one.peer().equals(self)
                                && one.copy().key().equals(key.get())
                                && !one.copy().kind().equals(PinnedVolumes.KIND));
        if (wasLast
                && states.bindings(key.get()).stream()
                        .anyMatch(one -> one.owner().equals(self))) {
            states.discard(key.get());
        }
        awaitListed();
        return "Deleted volume %s.".formatted(name);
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
            case "VOLUME" -> pinned.copies().stream().map(StateCopy::name).toList();
            case "DEPLOYMENT" ->
                copies().map(one -> name(one.copy().name()).instance())
                        .distinct()
                        .toList();
            case "NODE" -> director.nodes().stream().map(NodeReport::name).toList();
            default -> List.of();
        };
    }
}
