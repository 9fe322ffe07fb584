package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.images.Images;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Keeps the images unpacked that a failover to this node would need. Unpacking a large one takes longer than the
/// rest of a failover.
@Component(
        service = {},
        immediate = true)
public final class StandbyImages {
    private static final Logger LOG = System.getLogger(StandbyImages.class.getName());

    private final Engine engine;
    private final ReplicatedCopies copies;
    private final ControlLoop loop = ControlLoop.every("standby-images", Duration.ofSeconds(10), this::reconcile);
    /// By image; belongs to the loop.
    private final Map<String, Unpacked> held = new HashMap<>();

    @Activate
    public StandbyImages(@Reference Engine engine, @Reference ReplicatedCopies copies) {
        this.engine = engine;
        this.copies = copies;
    }

    @Activate
    void activate() {
        loop.start();
    }

    private void reconcile() {
        // The namespaces that use each image. One may reach a registry that is closed to another.
        Map<String, Set<String>> wanted = new HashMap<>();
        copies.copies().stream()
                .filter(copy ->
                        copy.use() == StateCopy.Use.IN_SYNC && engine.problem().isEmpty())
                .flatMap(copy -> VolumeName.parse(copy.name()).stream())
                .filter(copies::isWanted)
                .flatMap(name -> copies.nodes.signed(name).stream())
                .map(signed -> signed.deployment())
                .forEach(one -> one.images()
                        .forEach(image -> wanted.computeIfAbsent(image, _ -> new TreeSet<>())
                                .add(one.namespace())));
        List.copyOf(held.keySet()).stream()
                .filter(image -> !wanted.containsKey(image))
                .forEach(image -> held.remove(image).close());
        wanted.forEach((image, namespaces) -> namespaces.forEach(namespace -> hold(image, namespace)));
    }

    private void hold(String image, String namespace) {
        try {
            if (!held.containsKey(image) && !loop.isClosed()) {
                var reference = network.mycelium.containers.images.model.Reference.parse(image);
                Images images = engine.images(namespace);
                held.put(image, images.unpack(images.find(reference, Platform.here())));
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0} is not ready for a failover: {1}", image, e.getMessage());
        }
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        loop.cancel();
        loop.join();
        held.values().forEach(Unpacked::close);
    }
}
