package network.mycelium.spores.provider.latent;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.spores.core.home.Homes;
import network.mycelium.spores.core.home.Homes.Source;
import network.mycelium.spores.core.latent.Digest;
import network.mycelium.spores.core.latent.LatentMessage;
import network.mycelium.spores.core.latent.SignedRecord;

/// Asks its homes who offers a service, on a node that keeps no records of others. While none answers it goes
/// by what was answered before. Thread-safe.
final class HomeClient implements ConnectionListener {
    /// For so many milliseconds an answer is taken as the present one.
    private static final long FRESH = 2_000;
    /// After so many it is looked again who there is, and a home is asked for further ones.
    private static final long LOOK = 30_000;
    /// The most services whose last lookup is remembered; beyond that, all are looked up again.
    private static final int MAX_ASKED = 1_000;

    private static final String RHIZOMORPH = "rhizomorph";
    private static final Logger LOG = System.getLogger(HomeClient.class.getName());

    private final PeerId self;
    private final Members members;
    private final KeptRecords records;
    private final LatentExchange exchange;
    private final Homes homes = new Homes();
    private final Map<String, Long> asked = new HashMap<>();
    /// Of the last digest that named somebody, by their places.
    private final Map<Long, Digest.Entry> named = new HashMap<>();

    private long looked;
    private long digested;
    private volatile boolean came;
    private volatile String last = "no home node was queried yet";

    HomeClient(PeerId self, Members members, KeptRecords records, LatentExchange exchange) {
        this.self = self;
        this.members = members;
        this.records = records;
        this.exchange = exchange;
        this.looked = KeptRecords.now() - LOOK;
        this.digested = looked;
    }

    /// Sends this node's record to each peer that stores records.
    @Override
    public void identified(PeerInfo peer) {
        if (exchange.isNeighbour(peer)) {
            exchange.introduce(peer.id());
        }
    }

    /// Brings the records up to date, if somebody answers; it takes three seconds at most.
    synchronized void ask(String service) {
        long now = KeptRecords.now();
        if (now - asked.getOrDefault(service, now - FRESH) < FRESH) {
            return;
        }
        if (came) {
            came = false;
            homes.connected();
            looked = now - LOOK;
        }
        if (now - looked >= LOOK) {
            look(now);
        }
        List<PeerId> next = homes.next(now);
        for (PeerId home : next) {
            if (answers(home, service)) {
                if (asked.size() >= MAX_ASKED) {
                    asked.clear();
                }
                asked.put(service, KeptRecords.now());
                return;
            }
            homes.failed(home, KeptRecords.now());
        }
        if (!next.isEmpty()) {
            homes.allFailed(KeptRecords.now());
            last = "none of %d home nodes responds, so the data may be outdated".formatted(next.size());
            looked = now - LOOK;
        }
    }

    private void look(long now) {
        looked = now;
        List<PeerId> living =
                members.living().stream().filter(peer -> !peer.equals(self)).toList();
        homes.known(
                Source.RHIZOMORPH,
                living.stream()
                        .filter(peer -> members.roles(peer).contains(RHIZOMORPH))
                        .toList());
        homes.known(
                Source.SEED,
                members.seeds().stream().filter(peer -> !peer.equals(self)).toList());
        homes.known(
                Source.LATENT,
                living.stream()
                        .filter(peer -> entry(peer).isPresent())
                        .sorted(Comparator.comparingInt(
                                peer -> -entry(peer).orElseThrow().present()))
                        .toList());
        homes.known(Source.HEARD, living);
    }

    private Optional<Digest.Entry> entry(PeerId peer) {
        return Optional.ofNullable(named.get(Digest.place(peer)));
    }

    private void learn(List<Digest.Entry> digest) {
        digested = KeptRecords.now();
        if (!digest.isEmpty()) {
            named.clear();
            digest.stream().limit(Digest.MAX_HOMES).forEach(entry -> named.put(entry.place(), entry));
            look(digested);
        }
    }

    private boolean answers(PeerId home, String service) {
        List<PeerId> known = records.all().stream()
                .filter(one -> one.record().offers().stream()
                        .anyMatch(offer -> offer.service().name().equals(service)))
                .map(SignedRecord::author)
                .toList();
        LatentMessage question = LatentMessage.ask(service, known, KeptRecords.now() - digested >= LOOK);
        List<Multiaddr> locations = entry(home).map(Digest.Entry::location).orElse(List.of());
        var asking = new FutureTask<>(() -> exchange.ask(home, locations, question));
        Thread thread = Thread.ofVirtual().name("question to " + home).start(asking);
        try {
            LatentExchange.Answer answer = asking.get(Homes.TIMEOUT, TimeUnit.MILLISECONDS);
            records.take(answer.records(), home);
            last = "answered by %s (%s)"
                    .formatted(home, homes.source(home).name().toLowerCase(Locale.ROOT));
            homes.answered(home);
            if (question.wantsDigest()) {
                learn(answer.homes());
            }
            return true;
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.DEBUG, "{0} did not respond to the lookup of {1}: {2}", home, service, e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            thread.interrupt();
        }
    }

    /// A member came: it may be worth asking at once. It never waits.
    void memberCame() {
        came = true;
    }

    /// Where its last answer came from, for people.
    String last() {
        return last;
    }
}
