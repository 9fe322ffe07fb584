package network.mycelium.containers.provider.service;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager;
import network.mycelium.containers.ContainerImages;
import network.mycelium.containers.images.Image;
import network.mycelium.containers.images.Images;
import network.mycelium.containers.images.Resolved;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.image.ImportHold;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The images of this node, for the `container` commands and for other bundles. Thread-safe.
@Component
public final class ImageService implements ContainerImages {
    private record Tag(String reference, String digest, Instant lastUsed, boolean isPinned) implements StoredImage {}

    private final Images images;
    private final ComponentManager manager;

    @Activate
    public ImageService(@Reference Engine engine, @Reference ComponentManager manager) {
        this.images = engine.images();
        this.manager = manager;
    }

    private static network.mycelium.containers.images.model.Reference parse(String reference) {
        return network.mycelium.containers.images.model.Reference.parse(reference);
    }

    @Override
    public List<StoredImage> list() {
        return images.store().all().stream()
                .<StoredImage>map(each -> new Tag(
                        each.reference().familiar(), each.image().digest().toString(), each.used(), each.kept()))
                .toList();
    }

    @Override
    public String pull(String reference, Consumer<String> warnings) throws IOException {
        Resolved found = images.renew(parse(reference), Platform.here());
        images.unpack(found.image()).close();
        found.warning().ifPresent(warnings);
        return found.image().reference().familiar();
    }

    @Override
    public String importFrom(Path file, String reference) throws IOException {
        Image image = images.importFrom(file, parse(reference));
        try {
            ImportHold.take(manager);
        } catch (ComponentException e) {
            throw new IOException(e.getMessage(), e);
        }
        return image.reference().familiar();
    }

    @Override
    public boolean remove(String reference) throws IOException {
        if (!images.store().remove(parse(reference))) {
            return false;
        }
        images.store().collect();
        return true;
    }
}
