package network.mycelium.containers.images.layout;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.containers.images.document.ImageDocument;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.fetch.Fetcher;
import network.mycelium.containers.images.fetch.Origin;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.store.Pin;
import network.mycelium.containers.images.unpack.LowerLayers;
import network.mycelium.containers.images.unpack.UnpackRules;
import network.mycelium.containers.images.unpack.Unpacker;

/// Brings images from files into a store. Threading: any.
public final class Imports {
    private static final int MAX_DEPTH = 3;

    private final ImageStore store;

    public Imports(ImageStore store) {
        this.store = store;
    }

    /// What an image must be, so that it gets its name.
    ///
    /// @param <T> as what it is known then
    @FunctionalInterface
    public interface Check<T> {
        /// @throws ImageFault if it is not
        T of(Descriptor image) throws IOException;
    }

    /// Of an image that is refused nothing stays.
    ///
    /// @param from a directory or archive with an OCI layout, or the output of `docker save`; it may be
    ///     compressed
    /// @param name by which it is known from now on; where there are several images, the one that is called so
    /// @throws ImageFault if there is no image as it should be
    public <T> T add(Path from, Reference name, Check<T> check) throws IOException {
        if (Files.isDirectory(from)) {
            return add(from, from.toString(), name, check);
        }
        if (!Files.isRegularFile(from)) {
            throw new ImageFault("There is no file %s.".formatted(from));
        }
        return store.scratch((folder, room) -> {
            try (InputStream in = Files.newInputStream(from)) {
                Unpacker.unpack(in, folder, LowerLayers.NONE, UnpackRules.USUAL, room);
            }
            return add(folder, from.toString(), name, check);
        });
    }

    private <T> T add(Path folder, String shown, Reference name, Check<T> check) throws IOException {
        Origin origin;
        if (OciLayout.is(folder)) {
            origin = new OciLayout(folder, shown);
        } else if (DockerArchive.is(folder)) {
            origin = new DockerArchive(folder, shown);
        } else {
            throw new ImageFault(
                    "%s is not an image: expected an OCI layout with index.json, or the output of docker save."
                            .formatted(shown));
        }
        var fetcher = new Fetcher(store, List.of(origin));
        Descriptor image = fetcher.find(name);
        try {
            add(fetcher, origin, name, image, new HashSet<>(), 0);
            T checked = check.of(image);
            store.name(name, image, true);
            return checked;
        } catch (IOException e) {
            store.discard(image);
            throw e;
        }
    }

    private void add(Fetcher fetcher, Origin origin, Reference name, Descriptor blob, Set<Digest> seen, int depth)
            throws IOException {
        if (!seen.add(blob.digest())) {
            return;
        }
        if (depth > MAX_DEPTH) {
            throw new ImageFault("The image has indexes within indexes, more than %d.".formatted(MAX_DEPTH));
        }
        try (Pin _ = store.pin(seen)) {
            fetcher.fetch(name, blob);
            if (MediaTypes.DOCUMENTS.contains(blob.mediaType())) {
                ImageDocument document = store.document(blob);
                for (Descriptor part : document.parts()) {
                    // An index may name more platforms than somebody has copied.
                    if (document instanceof ImageDocument.Manifest || has(origin, name, part)) {
                        add(fetcher, origin, name, part, seen, depth + 1);
                    }
                }
            }
        }
    }

    private static boolean has(Origin origin, Reference name, Descriptor part) throws IOException {
        var in = origin.open(name, part, 0);
        if (in.isPresent()) {
            in.get().close();
        }
        return in.isPresent();
    }
}
