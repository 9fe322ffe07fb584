package network.mycelium.mycorrhiza.core.market.context;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.support.rate.TokenBucket;
import network.mycelium.support.rate.TokenBuckets;

/// What the roles of one node share: ports, time, members and the way to send a message.
public final class NodeContext {
    /// How many members at the head of the broker order may act as brokers.
    static final int BROKERS = 3;

    /// The interval at which an unacknowledged message is sent again, in milliseconds.
    public static final long RETRY = 1_000;

    public final MarketPorts ports;
    public final Timers timers;
    public final PeerId self;

    private final Queue<Wire.MarketMessage> loopback = new ArrayDeque<>();
    private final Timers.Timer delivery;
    private final TokenBuckets<PeerId> verifications = new TokenBuckets<>(100, 5_000, TimeUnit.MILLISECONDS, 10_000);
    private Map<PeerId, MarketMember> members = Map.of();
    private List<PeerId> brokers = List.of();
    private Set<PeerId> guests = Set.of();
    private final SequencedMap<PeerId, Long> departures = new LinkedHashMap<>();

    /// @param local handles the messages that this node sends to itself
    public NodeContext(MarketPorts ports, Consumer<Wire.MarketMessage> local) {
        this.ports = ports;
        this.timers = new Timers(ports.clock());
        this.self = ports.envelopes().self();
        this.delivery = timers.timer(() -> {
            while (!loopback.isEmpty()) {
                local.accept(loopback.remove());
            }
        });
    }

    public static Wire.MarketMessage.Builder message() {
        return Wire.MarketMessage.newBuilder();
    }

    public void send(PeerId to, Wire.MarketMessage.Builder message) {
        if (to.equals(self)) {
            loopback.add(message.build());
            delivery.soon();
        } else {
            ports.transport().send(to, message.build().toByteArray());
        }
    }

    public long now() {
        return timers.now();
    }

    public void setMembers(List<MarketMember> inBrokerOrder) {
        members.keySet().forEach(member -> departures.putLast(member, now()));
        members = new LinkedHashMap<>();
        inBrokerOrder.forEach(member -> members.put(member.peer(), member));
        guests = inBrokerOrder.stream()
                .filter(MarketMember::guest)
                .map(MarketMember::peer)
                .collect(Collectors.toSet());
        brokers = members.keySet().stream()
                .filter(peer -> !isGuest(peer))
                .limit(BROKERS)
                .toList();
        members.keySet().forEach(departures::remove);
        while (departures.size() > WireValues.MAX_LIST) {
            departures.pollFirstEntry();
        }
    }

    /// The members that left after a time, and have not returned.
    public Stream<PeerId> departedSince(long time) {
        return departures.entrySet().stream()
                .filter(departure -> departure.getValue() > time)
                .map(Map.Entry::getKey);
    }

    public Map<PeerId, MarketMember> members() {
        return members;
    }

    public boolean isMember(PeerId peer) {
        return members.containsKey(peer);
    }

    public boolean isGuest(PeerId peer) {
        return guests.contains(peer);
    }

    /// The guests that a request does not name. It may be meant for a container, or trust its job's result.
    public List<PeerId> unwantedGuests(ResourceRequest request) {
        return guests.stream()
                .filter(guest -> !request.accepted().contains(guest))
                .toList();
    }

    /// The broker, followed by the members that a requester tries if the broker ignores it.
    public List<PeerId> brokers() {
        return brokers;
    }

    public boolean isFirstBroker(PeerId peer) {
        return brokers.indexOf(peer) == 0;
    }

    public String name(PeerId peer) {
        return isMember(peer) ? members.get(peer).name() : peer.brief();
    }

    /// Limits the signature checks that one member can cause. The member repeats a message that was dropped.
    public boolean mayVerify(PeerId sender, int signatures) {
        TokenBucket bucket = verifications.of(sender, now());
        if (bucket.delay(signatures, now()) > 0) {
            return false;
        }
        bucket.take(signatures, now());
        return true;
    }

    public void report(PeerId member, Misconduct kind, String detail) {
        if (!member.equals(self)) {
            ports.events().misconduct(member, kind, detail);
        }
    }
}
