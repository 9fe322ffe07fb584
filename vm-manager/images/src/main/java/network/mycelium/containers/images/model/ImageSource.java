package network.mycelium.containers.images.model;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import network.mycelium.repository.blob.BlobSink;

/// Others who may have images: members of the network. What they give is verified by who asks, so they need no trust
/// for digests. For tags only operators are believed. Threading: many calls at once.
public interface ImageSource {
    /// What became of a [#download].
    enum Download {
        STORED,
        /// Nobody has the blob.
        ABSENT,
        /// It may still be available from [#open].
        INCOMPLETE
    }

    /// Completes a blob in the sink from several members at once, and commits it.
    ///
    /// @throws IOException of the sink, or if the members cannot be asked
    default Download download(Descriptor blob, BlobSink sink) throws IOException {
        return Download.INCOMPLETE;
    }

    /// A blob from one member, from a byte on.
    ///
    /// @param offset how many bytes are there already
    /// @return empty if nobody has it; the caller closes the stream
    /// @throws IOException if they cannot be asked, which is no reason to stop looking elsewhere
    Optional<InputStream> open(Digest digest, long offset) throws IOException;

    /// What a tag means on each operator's node that knows it.
    default List<OperatorTag> ofOperators(Reference tag) throws IOException {
        return List.of();
    }

    /// Names of the operators that cannot be asked now.
    default List<String> unreachableOperators() {
        return List.of();
    }

    /// What any member calls so. The caller must be able to verify it, by a digest or a signature.
    ///
    /// @return the image's first document, empty if nobody knows the name
    Optional<Descriptor> find(Reference reference) throws IOException;
}
