package network.mycelium.identity.provider.presence;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Codec;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.RingPosition;
import network.mycelium.identity.provider.documents.DocumentFile;
import network.mycelium.libp2p.PeerId;

/// The signed last words of the members that left. They are stored, so that they survive a restart of all nodes and
/// still reach a member that was down. Thread-safe.
final class Departures {
    private static final Logger LOG = System.getLogger(Departures.class.getName());

    private final Path path;
    private final DocumentFile file;
    /// By place. Their signatures were verified before they were stored.
    private final Map<Long, Alive> words = new ConcurrentHashMap<>();

    Departures(Path path) throws IOException {
        this.path = path;
        this.file = new DocumentFile(path, Codec.MAX_SIZE);
        for (byte[] stored : file.read()) {
            try {
                if (Codec.decode(stored) instanceof Message.News news) {
                    news.alive().forEach(word -> words.put(word.place(), word));
                }
            } catch (IllegalArgumentException e) {
                LOG.log(Level.WARNING, "an entry of {0} is skipped: {1}", path, e.getMessage());
            }
        }
    }

    Collection<Alive> words() {
        return words.values();
    }

    boolean contains(PeerId peer) {
        return !words.isEmpty() && words.containsKey(RingPosition.of(peer));
    }

    /// @param left whether the member's latest word says that it has left
    /// @return whether that is news
    synchronized boolean note(Alive word, boolean left) {
        if (left == words.containsKey(word.place())) {
            return false;
        }
        words.compute(word.place(), (place, before) -> left ? word : null);
        save();
        return left;
    }

    /// Forgets all other members.
    synchronized void retain(Set<Long> places) {
        if (words.keySet().retainAll(places)) {
            save();
        }
    }

    private void save() {
        try {
            file.rewrite(words.values().stream()
                    .map(word -> Codec.encode(new Message.News(List.of(word), List.of())))
                    .toList());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0} cannot be written: {1}", path, e.getMessage());
        }
    }
}
