package network.mycelium.updater;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.component.ComponentEvent;
import network.mycelium.component.ComponentListener;
import network.mycelium.component.ComponentProgress;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.updater.archive.ArchiveBundles;
import network.mycelium.updater.archive.PublishedArchives;
import network.mycelium.updater.slot.Disk;
import network.mycelium.updater.slot.Slots;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// The component `updater`, which the component `distribution` brings along.
@Component(immediate = true, configurationPid = UpdaterConfig.PID)
@Designate(ocd = UpdaterConfig.class)
public final class UpdaterComponent
        implements ComponentProgress, ComponentListener, CommandGroup, HealthCheck, MetricSource {
    private final Metrics metrics = new Metrics();
    private final Updater updater;
    private final ControlLoop loop;
    private final DistributionCommands commands;

    @Activate
    public UpdaterComponent(
            BundleContext context,
            UpdaterConfig config,
            @Reference RepositoryIndex indexes,
            @Reference BundleStore store)
            throws IOException {
        Path home = Path.of(context.getProperty("mycelium.home"));
        Path running = Path.of(context.getProperty("mycelium.dist"));
        Optional<Path> installed =
                Optional.ofNullable(context.getProperty("mycelium.installed")).map(Path::of);
        var disk = new Disk();
        var slots = new Slots(home, installed.orElse(running), disk);
        var archives = new PublishedArchives(indexes, store, PublishedArchives.hostPlatform(), home, disk);
        var node = new FrameworkNode(context);
        Duration window = Duration.ofSeconds(Math.clamp(config.trial_seconds(), 0, 86_400));
        var settings = new Updater.Settings(
                whyDisabled(config.enabled(), installed),
                window,
                window.plusSeconds(Math.clamp(config.start_timeout_seconds(), 1, 86_400)));
        var installer = new Installer(home, slots, disk, archives);
        updater = new Updater(installer, node, settings, slots.slotOf(running), System::nanoTime);
        loop = ControlLoop.adaptive("updater", Duration.ofSeconds(5), updater::step);
        commands = new DistributionCommands(updater, installer, node, settings, loop::wake);
        metrics.gauge(
                "mycelium_distribution_on_trial",
                "1 while the node runs a distribution that has not passed its trial.",
                () -> updater.isOnTrial() ? 1 : 0);
        metrics.gauge(
                "mycelium_distribution_failed",
                "1 while the directed distribution is rejected on this node.",
                () -> updater.failure().isPresent() ? 1 : 0);
        metrics.gauge("mycelium_distribution_info", "The running distribution; always 1.", "version", "slot")
                .with(updater.running().version(), updater.running().slot())
                .add(1);
        loop.start();
    }

    /// @param installed empty if the script `mycelium` did not start this node
    static Optional<String> whyDisabled(String enabled, Optional<Path> installed) {
        String remedy = "; `node config %s enabled=true` allows updates".formatted(UpdaterConfig.PID);
        if (installed.isEmpty()) {
            return Optional.of("the script `mycelium` of a current distribution did not start this node");
        }
        return switch (enabled) {
            case "true" -> Optional.empty();
            case "false" -> Optional.of("updates are disabled" + remedy);
            case "auto" ->
                installed
                        .filter(UpdaterComponent::isPackaged)
                        .map(directory -> "a package manager owns " + directory + remedy);
            default -> Optional.of("invalid setting enabled \"%s\": expected auto, true or false".formatted(enabled));
        };
    }

    private static boolean isPackaged(Path directory) {
        return !directory.startsWith("/usr/local")
                && Stream.of("/usr", "/nix", "/gnu", "/snap").anyMatch(directory::startsWith);
    }

    @Override
    public Optional<Pending> pending(String component, String version) {
        return component.equals(ArchiveBundles.COMPONENT) ? updater.pending(version) : Optional.empty();
    }

    @Override
    public void changed(ComponentEvent event) {
        if (event.component().equals(ArchiveBundles.COMPONENT)) {
            loop.wake();
        }
    }

    @Override
    public CommandList commands() {
        return DistributionCommands.list(() -> commands);
    }

    @Override
    public String name() {
        return "updater";
    }

    @Override
    public Finding look() {
        Optional<Problem> problem = updater.failure()
                .map(failure -> new Problem(
                        "distribution %s is rejected: %s".formatted(failure.version(), failure.reason()),
                        "fix the cause and run `distribution retry`, or direct another version"))
                .or(() -> Optional.of(updater.obstacle())
                        .filter(obstacle -> !obstacle.isEmpty())
                        .map(obstacle -> new Problem(
                                "the new distribution is not installed yet: " + obstacle,
                                "fix the cause; the node tries again by itself")));
        return new Finding(
                "%s in slot %s%s"
                        .formatted(
                                updater.running().version(),
                                updater.running().slot(),
                                updater.isOnTrial() ? ", on trial" : ""),
                problem.stream().toList());
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        loop.cancel();
        loop.join();
    }
}
