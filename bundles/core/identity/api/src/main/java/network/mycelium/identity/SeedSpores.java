package network.mycelium.identity;

import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import org.osgi.annotation.versioning.ProviderType;

/// The network's seed spores: signed documents in files and on web servers. New and disconnected members use them to
/// find the others, and they decide which partition continues after a split. This service exists while the node belongs
/// to a network. Thread-safe. A read or write blocks for at most 15 seconds, and for as long again after each
/// concurrent write.
@ProviderType
public interface SeedSpores {
    /// Members that one names at most.
    int MAX_BACKBONE = 32;

    /// Where a member was when the writer last heard it.
    record Whereabouts(PeerId peer, List<Multiaddr> addresses, Instant seen) {}

    /// What members write.
    ///
    /// @param epoch how often the right to continue after a split was granted
    /// @param holder the member that got it last, for its part of the network; empty while the epoch is 0
    record Content(List<Whereabouts> backbone, long epoch, Optional<PeerId> holder) {}

    /// @param version grows with each that is written
    /// @param trusted whether the signer is a member as far as this node knows. If not, this node may have been
    ///     away for long: the addresses are worth a try, and nothing else counts
    record SeedSpore(Content content, long version, Instant made, PeerId signer, boolean trusted) {}

    /// Where the network keeps them, as its operators said; the first one that [#isShared] decides after a split.
    List<URI> places();

    /// Says for the whole network where they are kept.
    ///
    /// @throws IdentityException DENIED if this node may not say that, INVALID if one is no place
    Statement keepAt(List<URI> places) throws IdentityException;

    /// The newest that this node has seen, wherever that was.
    Optional<SeedSpore> newest();

    /// @return empty if there is none at that place yet
    /// @throws IdentityException UNREACHABLE, or INVALID if it is forged, damaged, older than one that this
    ///     node saw, or another network's
    Optional<SeedSpore> read(URI place) throws IdentityException;

    /// Replaces the stored version with the next one. After a concurrent write, it asks the caller again what to
    /// write. A change of the epoch requires a location where only one of several writers can win.
    ///
    /// @param authorization for a web server, the value of that header; empty for none
    /// @param change from the newest that is known to the next; empty to leave it. A place that lacks the newest
    ///     gets it all the same
    /// @return what is there then
    /// @throws IdentityException UNREACHABLE, or STATE if others keep writing or the place cannot decide
    Optional<SeedSpore> write(URI place, String authorization, Function<Optional<SeedSpore>, Optional<Content>> change)
            throws IdentityException;

    /// Stores a ticket beside the document, so that any reader can join. It replaces an existing ticket.
    void offer(URI place, String authorization, String ticket) throws IdentityException;

    /// Whether all nodes find one and the same text there, so that it can decide after a split: on a web server, or in
    /// a
    /// file of which an operator said so by [#shared].
    static boolean isShared(URI place) {
        return !"file".equals(place.getScheme()) || "shared".equals(place.getQuery());
    }

    /// Marks a file or directory as shared by all nodes, as on a file server: `file:/srv/home.spore?shared`.
    static URI shared(URI place) {
        return isShared(place) ? place : URI.create(place + "?shared");
    }

    /// Parses a location as users write it: a URL, or the path of a file or directory on this host.
    ///
    /// @throws IllegalArgumentException if it is neither
    static URI place(String text) {
        return text.matches("(https?|file):.*")
                ? URI.create(text)
                : Path.of(text).toAbsolutePath().toUri();
    }
}
