package network.mycelium.ipfs.dht;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import network.mycelium.ipfs.dht.DhtMessage.Type;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.rate.TokenBucket;
import network.mycelium.support.rate.TokenBuckets;

/// Responds to the requests of other peers, within rate limits. Not thread-safe.
public final class DhtServer {
    private static final int REQUESTS_PER_SECOND = 500;
    private static final int REQUESTS_PER_SECOND_OF_NETWORK = 50;
    private static final int BURST_SECONDS = 4;

    /// A signature check costs as much as this many other requests.
    private static final int PUT_COST = 5;

    private final Dht dht;
    private final Function<PeerId, List<Multiaddr>> peerStore;
    private final TokenBucket all;
    private final TokenBuckets<String> byNetwork = new TokenBuckets<>(
            REQUESTS_PER_SECOND_OF_NETWORK,
            BURST_SECONDS * REQUESTS_PER_SECOND_OF_NETWORK,
            TimeUnit.MILLISECONDS,
            1_024);

    /// @param peerStore the addresses of any known peer, so that clients can be found too
    public DhtServer(Dht dht, Function<PeerId, List<Multiaddr>> peerStore) {
        this.dht = dht;
        this.peerStore = peerStore;
        this.all = new TokenBucket(
                REQUESTS_PER_SECOND, BURST_SECONDS * REQUESTS_PER_SECOND, TimeUnit.MILLISECONDS, dht.now());
    }

    /// @param remote where the request came from
    /// @return empty for `ADD_PROVIDER`. Kubo reads no response to it, and would take one for that
    /// of its next request
    /// @throws IOException if the request is invalid or exceeds a limit; the caller resets the stream
    public Optional<DhtMessage> respond(PeerId peer, Multiaddr remote, DhtMessage request) throws IOException {
        String network = DhtAddresses.network(remote);
        charge(network, request.type() == Type.PUT_VALUE ? PUT_COST : 1);
        byte[] key = request.key();
        if (request.type() != Type.PING && (key.length == 0 || key.length > DhtMessage.MAX_KEY)) {
            throw new IOException(
                    "Invalid key of %d bytes: expected 1 to %d".formatted(key.length, DhtMessage.MAX_KEY));
        }
        KadKey point = KadKey.of(key);
        return switch (request.type()) {
            case PING -> Optional.of(DhtMessage.of(Type.PING, key));
            case FIND_NODE -> response(request, Optional.empty(), withTarget(key, closer(point, peer)), List.of());
            case GET_VALUE -> response(request, dht.records.value(point, dht.now()), closer(point, peer), List.of());
            case GET_PROVIDERS ->
                response(request, Optional.empty(), closer(point, peer), dht.records.providers(point, dht.now()));
            case PUT_VALUE -> {
                putValue(request, point, network);
                yield response(request, request.value(), List.of(), List.of());
            }
            case ADD_PROVIDER -> {
                addProvider(peer, request, point, network);
                yield Optional.empty();
            }
        };
    }

    private void charge(String network, int cost) throws IOException {
        long now = dht.now();
        TokenBucket own = byNetwork.of(network, now);
        if (own.delay(cost, now) > 0 || all.delay(cost, now) > 0) {
            throw new IOException("Too many DHT requests");
        }
        own.take(cost, now);
        all.take(cost, now);
    }

    private static Optional<DhtMessage> response(
            DhtMessage request, Optional<byte[]> value, List<Contact> closer, List<Contact> providers) {
        return Optional.of(new DhtMessage(request.type(), request.key(), value, closer, providers));
    }

    private List<Contact> closer(KadKey point, PeerId requester) {
        return dht.table.closest(point, Dht.K + 1).stream()
                .filter(contact -> !contact.id().equals(requester))
                .limit(Dht.K)
                .toList();
    }

    private List<Contact> withTarget(byte[] key, List<Contact> closer) {
        PeerId target;
        try {
            target = PeerId.parse(key);
        } catch (IllegalArgumentException e) {
            // Any key may be looked up.
            return closer;
        }
        Contact known = new Contact(target, peerStore.apply(target)).retain(dht.accepted);
        if (known.addresses().isEmpty()
                || closer.stream().anyMatch(one -> one.id().equals(target))) {
            return closer;
        }
        List<Contact> all = new ArrayList<>(closer);
        all.addFirst(known);
        return all;
    }

    private void putValue(DhtMessage request, KadKey point, String network) throws IOException {
        ValueValidator.Version version = request.value()
                .flatMap(value -> dht.validator.validate(request.key(), value))
                .orElseThrow(() -> new IOException("Invalid DHT record"));
        if (!dht.records.putValue(point, request.value().orElseThrow(), version, network, dht.now())) {
            throw new IOException("A newer record is stored, or the record store is full");
        }
    }

    private void addProvider(PeerId peer, DhtMessage request, KadKey point, String network) throws IOException {
        Contact provider = request.providers().stream()
                .filter(one -> one.id().equals(peer))
                .findFirst()
                .orElseThrow(() -> new IOException("A peer can announce only itself"));
        if (!dht.records.addProvider(point, provider.retain(dht.accepted), network, dht.now())) {
            throw new IOException("The record store is full");
        }
    }
}
