package network.mycelium.ipfs.exchange;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;

/// Finds the providers of a block and connects to them. The limits are eight concurrent lookups, and ten peers and 30
/// seconds for each. Thread-safe.
final class Finder implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Finder.class.getName());
    private static final int MAX_SEARCHES = 8;
    private static final int MAX_PROVIDERS = 10;
    private static final int MAX_STORIES = 1_024;
    private static final long PATIENCE = TimeUnit.SECONDS.toNanos(30);

    private final Host host;
    private final ContentRouting routing;
    private final Consumer<PeerId> connected;
    /// Each search with the time when it began.
    private final Map<Thread, Long> searches = new ConcurrentHashMap<>();
    private final Set<PeerId> dialled = ConcurrentHashMap.newKeySet();
    /// What came of the last searches; guarded by itself.
    private final SequencedMap<Multihash, Story> stories = new LinkedHashMap<>();

    /// What the searches for a block have found so far. A later search that finds nobody does not erase it.
    private static final class Story {
        /// With the reason why the last dial failed, or an empty one.
        final SequencedMap<PeerId, String> providers = new LinkedHashMap<>();
        String end = "the provider lookup has found nobody yet";

        synchronized void note(PeerId provider, String failure) {
            providers.putLast(provider, failure);
            if (providers.size() > MAX_PROVIDERS) {
                providers.pollFirstEntry();
            }
        }

        synchronized void add(PeerId provider) {
            note(provider, providers.getOrDefault(provider, ""));
        }

        synchronized void end(String text) {
            end = text;
        }

        synchronized String text() {
            long failed = providers.values().stream()
                    .filter(Predicate.not(String::isEmpty))
                    .count();
            if (failed == 0) {
                return providers.isEmpty() ? end : "its providers are " + providers.keySet();
            }
            String reason = providers.values().stream()
                    .filter(Predicate.not(String::isEmpty))
                    .findFirst()
                    .orElseThrow();
            return providers.size() == 1
                    ? "1 provider is known, and cannot be reached: " + reason
                    : "%d providers are known, and %d cannot be reached, such as: %s"
                            .formatted(providers.size(), failed, reason);
        }
    }

    Finder(Host host, ContentRouting routing, Consumer<PeerId> connected) {
        this.host = host;
        this.routing = routing;
        this.connected = connected;
    }

    /// Does nothing if there are enough searches; the block is looked for again later.
    void find(Cid cid) {
        if (searches.size() < MAX_SEARCHES) {
            Thread search = Thread.ofVirtual().name("search for " + cid).unstarted(() -> search(cid));
            searches.put(search, System.nanoTime());
            search.start();
        }
    }

    private void search(Cid cid) {
        Set<PeerId> found = new HashSet<>();
        Story story = begin(cid.hash());
        try {
            routing.findProviders(cid, (peer, addresses) -> {
                if (!peer.equals(host.id()) && found.size() < MAX_PROVIDERS && found.add(peer)) {
                    story.add(peer);
                    reach(peer, addresses, failure -> story.note(peer, failure));
                }
            });
            story.end("no other provider is known");
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Cannot find providers of {0}: {1}", cid, e.getMessage());
            story.end("the provider lookup failed: " + e.getMessage());
        } finally {
            searches.remove(Thread.currentThread());
        }
    }

    /// Connects to a peer in the background, if necessary.
    void dial(PeerId peer) {
        if (host.connection(peer).isEmpty()) {
            reach(peer, List.of(), _ -> {});
        }
    }

    /// @param outcome receives why the peer cannot be reached, or an empty text
    private void reach(PeerId peer, List<Multiaddr> addresses, Consumer<String> outcome) {
        if (host.connection(peer).isPresent()) {
            outcome.accept("");
            connected.accept(peer);
        } else if (dialled.add(peer)) {
            Thread.ofVirtual().name("dial " + peer.brief()).start(() -> {
                try {
                    host.connect(peer, addresses);
                    outcome.accept("");
                    connected.accept(peer);
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "{0} may have a block, and cannot be reached: {1}", peer, e.getMessage());
                    outcome.accept(Objects.requireNonNullElse(e.getMessage(), e.toString()));
                } finally {
                    dialled.remove(peer);
                }
            });
        }
    }

    private Story begin(Multihash hash) {
        synchronized (stories) {
            Story story = Objects.requireNonNullElseGet(stories.get(hash), Story::new);
            stories.putLast(hash, story);
            if (stories.size() > MAX_STORIES) {
                stories.pollFirstEntry();
            }
            return story;
        }
    }

    /// What came of the last search for a block, for people.
    String story(Multihash hash) {
        synchronized (stories) {
            Story story = stories.get(hash);
            return story == null ? "" : "; " + story.text();
        }
    }

    /// Ends searches that take too long.
    void tick() {
        long now = System.nanoTime();
        searches.forEach((search, since) -> {
            if (now - since > PATIENCE) {
                search.interrupt();
            }
        });
    }

    @Override
    public void close() {
        searches.keySet().forEach(Thread::interrupt);
    }
}
