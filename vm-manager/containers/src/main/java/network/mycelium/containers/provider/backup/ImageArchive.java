package network.mycelium.containers.provider.backup;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.store.Incoming;
import network.mycelium.containers.images.store.Named;
import network.mycelium.containers.images.store.Pin;
import network.mycelium.containers.images.store.Referrers;

/// Images as one stream: the names, then each blob with its digest and size.
record ImageArchive(ImageStore store) {
    /// Writes the imported images, and those that are in use.
    ///
    /// @param users texts that name the images in use by their digests
    void write(Collection<String> users, OutputStream out) throws IOException {
        List<Named> names = store.all().stream()
                .filter(one -> one.kept()
                        || users.stream()
                                .anyMatch(text ->
                                        text.contains(one.image().digest().hex())))
                .sorted(Comparator.comparing(one -> one.reference().toString()))
                .toList();
        var data = new DataOutputStream(out);
        data.writeInt(names.size());
        Set<Digest> blobs = new LinkedHashSet<>();
        for (Named one : names) {
            data.writeUTF(one.reference().toString());
            data.writeUTF(one.image().mediaType());
            data.writeUTF(one.image().digest().toString());
            data.writeLong(one.image().size());
            data.writeBoolean(one.kept());
            collect(one.image(), blobs);
        }
        data.writeInt(blobs.size());
        try (Pin _ = store.pin(blobs)) {
            for (Digest blob : blobs) {
                Path file = store.blob(blob).orElseThrow(() -> new IOException("an image was removed meanwhile"));
                data.writeUTF(blob.toString());
                data.writeLong(Files.size(file));
                Files.copy(file, data);
            }
        }
    }

    /// An index may name platforms that this node does not have.
    private void collect(Descriptor blob, Set<Digest> blobs) throws IOException {
        if (store.blob(blob.digest()).isPresent()
                && blobs.add(blob.digest())
                && MediaTypes.DOCUMENTS.contains(blob.mediaType())) {
            for (Descriptor part : store.document(blob).parts()) {
                collect(part, blobs);
            }
        }
    }

    /// Adds the images. It changes no name that exists.
    ///
    /// @param withTags false to name them by their digests: members believe an operator's tags, so those of another
    ///     node must not become this one's
    void read(InputStream in, boolean withTags) throws IOException {
        var data = new DataInputStream(new BufferedInputStream(in));
        List<Named> names = new ArrayList<>();
        for (int left = data.readInt(); left > 0; left--) {
            Reference name = Reference.parse(data.readUTF());
            var image = new Descriptor(data.readUTF(), Digest.parse(data.readUTF()), data.readLong());
            if (!withTags && !Referrers.isName(name)) {
                name = new Reference(name.registry(), name.repository(), "", Optional.of(image.digest()));
            }
            names.add(new Named(name, image, data.readBoolean(), Instant.EPOCH));
        }
        List<Pin> pins = new ArrayList<>();
        try {
            for (int left = data.readInt(); left > 0; left--) {
                Digest blob = Digest.parse(data.readUTF());
                pins.add(store.pin(List.of(blob)));
                add(blob, data.readLong(), data);
            }
            for (Named one : names) {
                if (store.find(one.reference()).isEmpty()) {
                    store.name(one.reference(), one.image(), one.kept());
                }
            }
        } finally {
            pins.forEach(Pin::close);
        }
    }

    private void add(Digest digest, long size, InputStream in) throws IOException {
        if (store.blob(digest).isPresent()) {
            in.skipNBytes(size);
            return;
        }
        Incoming blob = store.begin();
        try (blob) {
            blob.add(in, size);
            if (!store.keep(blob, digest)) {
                throw new IOException("the blob %s is damaged in the backup".formatted(digest));
            }
        } catch (IOException e) {
            blob.discard();
            throw e;
        }
    }
}
