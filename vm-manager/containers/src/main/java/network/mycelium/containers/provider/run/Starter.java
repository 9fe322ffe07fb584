package network.mycelium.containers.provider.run;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.images.Image;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.network.bridge.Attachment;
import network.mycelium.containers.network.dns.DnsSettings;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.secret.GivenValues;
import network.mycelium.containers.provider.secret.Handed;
import network.mycelium.containers.provider.volume.ElsewhereException;
import network.mycelium.containers.provider.volume.Held;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Mount;

/// Makes containers of deployments: room, image, volumes, secrets, a place in the network, and then the program. What
/// was taken is given back if a later step fails. Safe from any thread.
final class Starter implements Maker {
    private static final Logger LOG = System.getLogger(Starter.class.getName());
    private static final int DNS = 53;

    private final Engine engine;
    private final Claims claims;
    private final PinnedVolumes volumes;
    private final GivenValues values;
    private final MachineMaker machines;
    private boolean forgot;

    Starter(Engine engine, Claims claims, PinnedVolumes volumes, GivenValues values, MachineMaker machines) {
        this.engine = engine;
        this.claims = claims;
        this.volumes = volumes;
        this.values = values;
        this.machines = machines;
    }

    @Override
    public Running start(
            Deployment deployment, String document, int number, Consumer<Handed.Change> changed, Patience patience)
            throws Exception {
        if (deployment.machine().isPresent()) {
            return machines.start(deployment, document, patience);
        }
        Engine.Parts parts = patience.during(engine::parts);
        var ends = new CleanupStack();
        boolean done = false;
        try {
            claims.reserve(deployment, ends);
            Image image =
                    patience.during(() -> engine.images().find(Reference.parse(deployment.image()), Platform.here()));
            Unpacked unpacked = ends.add(patience.during(() -> engine.images().unpack(image)));
            String id = Specs.id(deployment, number);
            Held held = ends.add(patience.during(() -> hold(deployment, unpacked.layers())));
            Handed handed = ends.add(values.hand(deployment, id, changed));
            Attachment place = ends.add(parts.network().attach(id));
            List<Mount> mounts = new ArrayList<>(held.mounts());
            mounts.addAll(handed.mounts());
            mounts.addAll(names(deployment, number, id, place, ends));
            Container container = start(
                    parts,
                    Specs.of(
                            deployment,
                            document,
                            image.config(),
                            unpacked.layers(),
                            new Specs.Surroundings(
                                    number,
                                    place.address(),
                                    engine.node(),
                                    place.namespace(),
                                    handed.environment(),
                                    mounts,
                                    claims.fenceFile(deployment))));
            ends.add(container::remove);
            done = true;
            return new Running(container, deployment, number, place.address(), ends);
        } finally {
            if (!done) {
                ends.close();
            }
        }
    }

    private Held hold(Deployment deployment, List<Path> layers) throws IOException, UnfitException {
        try {
            return volumes.hold(deployment, layers);
        } catch (ElsewhereException e) {
            throw new UnfitException(e.getMessage(), e);
        }
    }

    /// Where it does not start, the machine may be to blame, and another node is better.
    private Container start(Engine.Parts parts, ContainerSpec spec) throws RuntimeFault, UnfitException {
        try {
            Container container = parts.runtime().start(spec);
            engine.runtimeProbe().shown();
            return container;
        } catch (RuntimeFault e) {
            String unfit = engine.runtimeProbe().ask().orElseThrow(() -> e);
            throw new UnfitException(unfit, e);
        }
    }

    @Override
    public List<Container> found(String instance) throws UnfitException, InterruptedException {
        Engine.Parts parts = engine.parts();
        forget(parts);
        List<String> left = engine.orphans();
        return parts.runtime().found().stream()
                .filter(container -> left.contains(container.id())
                        && instance.equals(container.labels().get(Specs.INSTANCE)))
                .toList();
    }

    /// Secrets of containers that ended while nobody looked. Each deployment asks for what was found before it starts
    /// anything, so none of a new one is there yet.
    private synchronized void forget(Engine.Parts parts) {
        if (!forgot) {
            forgot = true;
            try {
                values.keepOnly(
                        parts.runtime().found().stream().map(Container::id).toList());
            } catch (IOException e) {
                LOG.log(Level.WARNING, "What containers were given before is still in memory: {0}", e.getMessage());
            }
        }
    }

    @Override
    public Running adopt(Container container, Deployment deployment, Consumer<Handed.Change> changed) throws Exception {
        if (deployment.machine().isPresent()) {
            engine.adopted(container.id()).ifPresent(Unpacked::close);
            return machines.adopt(container, deployment, container.labels().getOrDefault(Specs.DOCUMENT, ""));
        }
        Engine.Parts parts = engine.parts();
        var ends = new CleanupStack();
        ends.add(container::remove);
        boolean done = false;
        try {
            Attachment place = parts.network().attachments().get(container.id());
            if (place == null) {
                throw new IOException(container.id() + " has no network any more");
            }
            ends.add(place);
            engine.adopted(container.id()).ifPresent(ends::add);
            if (container.state() == Container.State.ENDED) {
                throw new IOException(container.id() + " ended with the node's process");
            }
            ends.add(volumes.adopt(deployment));
            ends.add(values.hand(deployment, container.id(), changed));
            try {
                claims.reserve(deployment, ends);
            } catch (UnfitException e) {
                // It runs already: nothing is won by stopping it for the books.
                LOG.log(Level.WARNING, "{0} runs on: {1}", container.id(), e.getMessage());
            }
            // Removed last of all it would hold on to what is closed before: the program ends first.
            var running = new CleanupStack();
            running.add(ends);
            running.add(container::remove);
            int number = Integer.parseInt(container.labels().getOrDefault(Specs.NUMBER, "1"));
            done = true;
            return new Running(container, deployment, number, place.address(), running);
        } finally {
            if (!done) {
                ends.close();
            }
        }
    }

    @Override
    public void left(String instance) {
        machines.endophytes().drop(instance);
    }

    /// How the program finds others by their names, and itself.
    private List<Mount> names(Deployment deployment, int number, String id, Attachment place, CleanupStack ends)
            throws IOException {
        Path folder = engine.home().resolve("names").resolve(id);
        Files.createDirectories(folder);
        ends.add(() -> {
            for (String file : List.of("resolv.conf", "hosts", "hostname")) {
                Files.deleteIfExists(folder.resolve(file));
            }
            Files.deleteIfExists(folder);
        });
        String name = Running.replicaName(deployment, number);
        Map<String, String> files = new HashMap<>();
        files.put(
                "resolv.conf",
                new DnsSettings(new InetSocketAddress(place.gateway(), DNS), engine.domain(), List.of())
                        .resolvConf(deployment.namespace()));
        files.put(
                "hosts",
                "127.0.0.1 localhost\n%s %s\n".formatted(place.address().getHostAddress(), name));
        files.put("hostname", name + "\n");
        List<Mount> mounts = new ArrayList<>();
        for (var file : files.entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
            mounts.add(new Mount(folder.resolve(file.getKey()), "/etc/" + file.getKey(), true, false));
        }
        return mounts;
    }
}
