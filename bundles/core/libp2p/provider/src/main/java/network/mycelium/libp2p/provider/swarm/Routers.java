package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerRouting;
import network.mycelium.libp2p.multiformats.Cid;

/// Queries all peer and content routers in parallel, each on its own thread. A failing or slow router does not delay
/// the others. Thread-safe.
public final class Routers implements ContentRouting {
    private static final Logger LOG = System.getLogger(Routers.class.getName());

    private final List<PeerRouting> ofPeers = new CopyOnWriteArrayList<>();
    private final List<ContentRouting> ofContent = new CopyOnWriteArrayList<>();

    public void add(PeerRouting router) {
        ofPeers.add(router);
    }

    public void remove(PeerRouting router) {
        ofPeers.remove(router);
    }

    public void add(ContentRouting router) {
        ofContent.add(router);
    }

    public void remove(ContentRouting router) {
        ofContent.remove(router);
    }

    private interface Question<T> {
        void ask(T router) throws IOException;
    }

    /// Questions that are being answered. Closing it interrupts those who still look.
    private static final class Round<T> implements AutoCloseable {
        private final List<Thread> threads = new ArrayList<>();
        /// For each router that is done, whether it could say anything.
        private final LinkedBlockingQueue<Boolean> done = new LinkedBlockingQueue<>();

        private Round(List<T> routers, Question<T> question) {
            for (T router : routers) {
                threads.add(Thread.ofVirtual().name("libp2p-routing").start(() -> {
                    boolean answered = false;
                    try {
                        question.ask(router);
                        answered = true;
                    } catch (IOException e) {
                        LOG.log(Level.DEBUG, "no answer of " + router, e);
                    } catch (RuntimeException | Error e) {
                        LOG.log(Level.WARNING, "a routing failed: " + router, e);
                    } finally {
                        done.add(answered);
                    }
                }));
            }
        }

        /// Waits for all.
        ///
        /// @throws Libp2pException if none of them answered
        private void await(String what) throws IOException {
            int answers = 0;
            try {
                for (int i = 0; i < threads.size(); i++) {
                    answers += done.take() ? 1 : 0;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new Libp2pException(Kind.CLOSED, "The thread was interrupted while it " + what, e);
            }
            if (answers == 0) {
                throw new Libp2pException(
                        Kind.UNREACHABLE,
                        "None of %d content routers succeeded; load a component that provides one"
                                .formatted(threads.size()));
            }
        }

        @Override
        public void close() {
            threads.forEach(Thread::interrupt);
        }
    }

    /// The first answer that names an address.
    ///
    /// @return empty if none does within the limit
    List<Multiaddr> findPeer(PeerId peer, Duration limit) {
        List<PeerRouting> routers = List.copyOf(ofPeers);
        var answers = new LinkedBlockingQueue<List<Multiaddr>>();
        long until = System.nanoTime() + limit.toNanos();
        try (var round = new Round<>(routers, router -> {
            List<Multiaddr> answer = List.of();
            try {
                answer = router.findPeer(peer);
            } finally {
                answers.add(answer);
            }
        })) {
            for (int i = 0; i < round.threads.size(); i++) {
                List<Multiaddr> answer = answers.poll(until - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (answer == null) {
                    return List.of();
                }
                if (!answer.isEmpty()) {
                    return answer;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return List.of();
    }

    @Override
    public void provide(Cid content) throws IOException {
        try (var round = new Round<>(List.copyOf(ofContent), router -> router.provide(content))) {
            round.await("announced content");
        }
    }

    @Override
    public void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) throws IOException {
        Set<PeerId> told = new HashSet<>();
        BiConsumer<PeerId, List<Multiaddr>> once = (peer, addresses) -> {
            synchronized (told) {
                if (told.add(peer)) {
                    found.accept(peer, addresses);
                }
            }
        };
        try (var round = new Round<>(List.copyOf(ofContent), router -> router.findProviders(content, once))) {
            round.await("looked up content");
        }
    }
}
