package network.mycelium.containers.images.fetch;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.ImageSource;
import network.mycelium.containers.images.model.OperatorTag;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.Referrers;
import network.mycelium.repository.blob.BlobSink;

/// Members of the network as an origin. Tags come from operators alone.
public record Members(ImageSource source) implements Origin {
    @Override
    public Optional<Found> find(Reference reference) throws IOException {
        Optional<Descriptor> found = reference.digest().isPresent() || Referrers.isName(reference)
                ? source.find(reference)
                : ofOperators(reference);
        return found.map(image -> new Found(image, Optional.empty()));
    }

    private Optional<Descriptor> ofOperators(Reference tag) throws IOException {
        List<OperatorTag> known = source.ofOperators(tag);
        return TagResolver.imported(tag, known)
                .or(() -> known.stream().map(OperatorTag::image).findFirst());
    }

    @Override
    public ImageSource.Download download(Descriptor blob, BlobSink sink) throws IOException {
        return source.download(blob, sink);
    }

    @Override
    public Optional<InputStream> open(Reference reference, Descriptor blob, long offset) throws IOException {
        return source.open(blob.digest(), offset);
    }

    @Override
    public String toString() {
        return "the members";
    }
}
