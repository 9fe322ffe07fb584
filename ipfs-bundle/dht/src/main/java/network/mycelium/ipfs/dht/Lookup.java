package network.mycelium.ipfs.dht;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.mycelium.ipfs.dht.DhtNetwork.Response;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// One iterative search for the [Dht#K] servers that are closest to a key.
///
/// A peer that is much slower than the others counts as absent until it responds. A lookup therefore does not wait
/// for the timeouts of peers that have left.
final class Lookup {
    /// Requests in flight, without the slow ones.
    private static final int ALPHA = 10;

    private static final int MAX_IN_FLIGHT = 2 * ALPHA;

    /// Ends a chain of invented peers.
    static final int MAX_REQUESTS = 200;

    private static final long MIN_SLOW_MILLIS = 500;
    private static final long FIRST_SLOW_MILLIS = 1_500;

    private enum State {
        NEW,
        ASKED,
        SLOW,
        RESPONDED,
        FAILED
    }

    private static final class Candidate {
        private Contact contact;
        private State state = State.NEW;
        private long asked;

        Candidate(Contact contact) {
            this.contact = contact;
        }
    }

    private final PeerId self;
    private final DhtNetwork network;
    private final Predicate<Multiaddr> accepted;
    private final DhtMessage request;
    private final Predicate<Response> visitor;
    private final Consumer<List<Contact>> done;
    private final NavigableMap<KadKey, Candidate> candidates;
    private final Map<PeerId, Candidate> byId = new HashMap<>();
    private final List<Candidate> inFlight = new ArrayList<>();
    private int requests;
    private int responses;
    private long totalMillis;
    private boolean hasTimer;
    private boolean isOver;

    /// @param accepted the addresses that may be dialled if another peer names them
    /// @param visitor receives each response, and returns whether to continue
    /// @param done receives the closest peers that responded, unless the lookup is cancelled
    Lookup(
            PeerId self,
            DhtNetwork network,
            Predicate<Multiaddr> accepted,
            DhtMessage request,
            Predicate<Response> visitor,
            Consumer<List<Contact>> done) {
        this.self = self;
        this.network = network;
        this.accepted = accepted;
        this.request = request;
        this.visitor = visitor;
        this.done = done;
        this.candidates = new TreeMap<>(KadKey.of(request.key()).byDistance());
    }

    void start(List<Contact> seeds) {
        seeds.forEach(this::add);
        advance();
    }

    void cancel() {
        isOver = true;
    }

    private void learn(Contact named) {
        Candidate known = byId.get(named.id());
        if (known == null) {
            add(named.retain(accepted));
        } else if (known.state == State.NEW && !known.contact.equals(named)) {
            // The first peer that named it may have known only old addresses.
            List<Multiaddr> both = new ArrayList<>(known.contact.addresses());
            both.addAll(named.retain(accepted).addresses());
            known.contact = new Contact(named.id(), both).retain(_ -> true);
        }
    }

    private void add(Contact contact) {
        if (!contact.id().equals(self) && contact.isDialable() && !byId.containsKey(contact.id())) {
            var candidate = new Candidate(contact);
            byId.put(contact.id(), candidate);
            candidates.put(contact.key(), candidate);
        }
    }

    private void advance() {
        int active =
                (int) inFlight.stream().filter(one -> one.state == State.ASKED).count();
        int rank = 0;
        boolean isPending = false;
        for (Iterator<Candidate> all = candidates.values().iterator(); all.hasNext() && rank < Dht.K; ) {
            Candidate candidate = all.next();
            if (candidate.state == State.NEW && requests < MAX_REQUESTS) {
                if (active < ALPHA && inFlight.size() < MAX_IN_FLIGHT) {
                    ask(candidate);
                    active++;
                }
                isPending = true;
                rank++;
            } else if (candidate.state == State.ASKED || candidate.state == State.RESPONDED) {
                isPending |= candidate.state == State.ASKED;
                rank++;
            }
        }
        if (!isPending && (rank == Dht.K || inFlight.isEmpty())) {
            finish();
        } else if (!hasTimer && active > 0) {
            hasTimer = true;
            network.after(slowMillis() / 4, this::markSlowPeers);
        }
    }

    private long slowMillis() {
        return responses == 0 ? FIRST_SLOW_MILLIS : Math.max(MIN_SLOW_MILLIS, 3 * totalMillis / responses);
    }

    private void markSlowPeers() {
        hasTimer = false;
        if (!isOver) {
            long limit = network.now() - slowMillis();
            inFlight.stream().filter(one -> one.asked <= limit).forEach(one -> one.state = State.SLOW);
            advance();
        }
    }

    private void ask(Candidate candidate) {
        candidate.state = State.ASKED;
        candidate.asked = network.now();
        inFlight.add(candidate);
        requests++;
        network.send(candidate.contact, request, response -> received(candidate, response));
    }

    private void received(Candidate candidate, Optional<Response> response) {
        if (isOver) {
            return;
        }
        inFlight.remove(candidate);
        candidate.state = response.isPresent() ? State.RESPONDED : State.FAILED;
        if (response.isPresent()) {
            responses++;
            totalMillis += network.now() - candidate.asked;
            response.get().message().closer().forEach(this::learn);
            if (!visitor.test(response.get())) {
                finish();
                return;
            }
        }
        advance();
    }

    private void finish() {
        isOver = true;
        done.accept(candidates.values().stream()
                .filter(one -> one.state == State.RESPONDED)
                .limit(Dht.K)
                .map(one -> one.contact)
                .toList());
    }
}
