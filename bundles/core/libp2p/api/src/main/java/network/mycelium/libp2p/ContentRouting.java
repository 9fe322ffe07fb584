package network.mycelium.libp2p;

import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import network.mycelium.libp2p.multiformats.Cid;
import org.osgi.annotation.versioning.ConsumerType;

/// Tells who has which content. Who knows a way to do so registers it as a service. Who looks for content uses the
/// service with the property [#ALL], which asks all others.
@ConsumerType
public interface ContentRouting {
    /// Selects the one that asks all others, as the target of a reference.
    String ALL = "(libp2p.routing=all)";

    /// Lets others know that this node has it. That is forgotten after a while, so call it again now and then.
    ///
    /// @throws IOException if nobody took it
    void provide(Cid content) throws IOException;

    /// Looks for peers who have it until all were asked; interrupt the thread to end that sooner.
    ///
    /// @param found told of each peer as soon as it is found, with its addresses if they are known. One call after
    ///     the other, on any thread
    /// @throws IOException if nobody could be asked
    void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) throws IOException;
}
