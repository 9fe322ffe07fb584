package network.mycelium.containers.provider.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.store.Pin;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.machine.DiskInventory;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.support.deadline.ProcessTimeout;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Keeps the image of each deployment on three of the nodes that run this component, chosen by rendezvous hashing.
/// Every node also protects the deployed images that it has anyway, and keeps those of its VM disks. It also
/// syncs unpacked layers, so that they need not be unpacked again after a reboot.
@Component(service = HealthCheck.class, immediate = true)
public final class ImageReplicator implements HealthCheck {
    private static final Logger LOG = System.getLogger(ImageReplicator.class.getName());
    private static final int COPIES = 3;
    private static final Duration PERIOD = Duration.ofSeconds(2);
    /// After which an image is checked again although nothing has changed. A failure is retried sooner.
    private static final Duration RECHECK = Duration.ofMinutes(5);
    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final Duration SYNC = Duration.ofHours(1);
    /// Failures in a row until health reports them: other nodes take a moment to load the component and to fetch.
    private static final int TOLERATED = 3;

    /// @param keepers the nodes that were to keep it when it was checked
    /// @param due by [System#nanoTime]
    private record Checked(List<String> keepers, long due, int failures) {}

    private final Engine engine;
    private final Director director;
    private final DiskInventory disks;
    private final ControlLoop loop =
            ControlLoop.every("containers-images", PERIOD, this::reconcile).aligned();
    /// By image. All but the problems belong to the thread.
    private final Map<String, Problem> problems = new ConcurrentHashMap<>();

    private final Map<String, Checked> checked = new HashMap<>();
    private final Map<String, Pin> pins = new HashMap<>();
    /// The images of each document, which need not be parsed again.
    private final Map<String, List<String>> parsed = new HashMap<>();

    private long nextSync = System.nanoTime();

    @Activate
    public ImageReplicator(@Reference Engine engine, @Reference Director director, @Reference DiskInventory disks) {
        this.disks = disks;
        this.engine = engine;
        this.director = director;
    }

    @Activate
    void activate() {
        loop.start();
    }

    private void syncLayers() {
        if (System.nanoTime() - nextSync < 0) {
            return;
        }
        try {
            engine.images()
                    .store()
                    .syncLayers(directory -> Tool.run(
                            List.of("sync", "-f", directory.toString()), new byte[0], new ProcessTimeout(SYNC)));
        } catch (IOException e) {
            nextSync = System.nanoTime() + RECHECK.toNanos();
            LOG.log(
                    loop.isClosed() ? Level.DEBUG : Level.WARNING,
                    "Unpacked layers are not synced: {0}",
                    e.getMessage());
        }
    }

    private void reconcile() {
        syncLayers();
        Set<String> deployed = deployed();
        Set<String> images = new HashSet<>(deployed);
        images.addAll(disks.images());
        Set.copyOf(pins.keySet()).stream()
                .filter(image -> !images.contains(image))
                .forEach(this::release);
        checked.keySet().retainAll(images);
        problems.keySet().retainAll(deployed);
        List<String> nodes = images.isEmpty() ? List.of() : nodes();
        for (String image : images) {
            List<String> keepers = deployed.contains(image) ? keepers(image, nodes) : List.of(engine.node());
            Checked last = checked.get(image);
            boolean isDue = last == null || !last.keepers().equals(keepers) || System.nanoTime() - last.due() >= 0;
            if (isDue && !loop.isClosed()) {
                Optional<Problem> problem = check(image, keepers.contains(engine.node()));
                int failures = problem.isEmpty() ? 0 : 1 + (last == null ? 0 : last.failures());
                long due = System.nanoTime() + (failures == 0 ? RECHECK : RETRY).toNanos();
                checked.put(image, new Checked(keepers, due, failures));
                problem.filter(any -> failures > TOLERATED && deployed.contains(image))
                        .ifPresentOrElse(found -> problems.put(image, found), () -> problems.remove(image));
            }
        }
    }

    private void release(String image) {
        pins.remove(image).close();
        try {
            engine.images().copies().release(ImageHolders.reference(image));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0} stays until space is needed: {1}", image, e.getMessage());
        }
    }

    /// With those that a rollout could return to.
    private Set<String> deployed() {
        Set<String> documents = new HashSet<>();
        director.directives()
                .forEach(directive -> Directed.document(directive).ifPresent(document -> {
                    documents.add(document);
                    directive
                            .rollout()
                            .map(rollout -> rollout.before().get(Directed.setting(directive.instance())))
                            .ifPresent(documents::add);
                }));
        parsed.keySet().retainAll(documents);
        return documents.stream()
                .flatMap(document -> parsed.computeIfAbsent(document, ImageReplicator::images).stream())
                .collect(Collectors.toSet());
    }

    private static List<String> images(String document) {
        try {
            Deployment deployment = Document.parse(document).deployment();
            return deployment.images().stream()
                    .filter(image -> deployment.driver().isBuiltIn()
                            && ImageHolders.reference(image).digest().isPresent())
                    .toList();
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "A deployment that cannot be read has no image to keep", e);
            return List.of();
        }
    }

    private List<String> nodes() {
        Set<String> nodes = new HashSet<>(Set.of(engine.node()));
        director.liveNodesRunning(Directed.COMPONENT).forEach(node -> nodes.add(node.peer()));
        return new ArrayList<>(nodes);
    }

    /// Not the order of `Rendezvous`, because nodes of earlier releases must choose the same keepers.
    static List<String> keepers(String image, List<String> nodes) {
        return nodes.stream()
                .map(node -> Map.entry(
                        node, Digest.of((node + image).getBytes(UTF_8)).hex()))
                .sorted(Comparator.comparing(Map.Entry::getValue))
                .limit(COPIES)
                .map(Map.Entry::getKey)
                .toList();
    }

    private Optional<Problem> check(String image, boolean isKeeper) {
        var reference = ImageHolders.reference(image);
        try {
            try {
                if (isKeeper) {
                    engine.images().copies().fetch(reference);
                }
            } finally {
                Optional.ofNullable(pins.put(image, engine.images().copies().protect(reference)))
                        .ifPresent(Pin::close);
            }
            List<Descriptor> blobs = engine.images().copies().stored(reference);
            var holders = new ImageHolders(engine, director);
            return blobs.isEmpty() || !holders.hasOtherNodes() || holders.isElsewhere(blobs)
                    ? Optional.empty()
                    : Optional.of(new Problem(
                            "the deployed image %s is only on this node".formatted(image),
                            "run `node health` on the other nodes; they need the component containers, and space"));
        } catch (IOException e) {
            return Optional.of(new Problem(
                    "no copy of the deployed image %s can be stored here: %s".formatted(image, e.getMessage()),
                    "run `container pull` or `container import` on any node, or raise the setting images.gigabytes"));
        }
    }

    @Override
    public String name() {
        return "images";
    }

    @Override
    public Finding look() {
        return new Finding("copies of deployed images", List.copyOf(problems.values()));
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        loop.cancel();
        loop.join();
        pins.values().forEach(Pin::close);
    }
}
