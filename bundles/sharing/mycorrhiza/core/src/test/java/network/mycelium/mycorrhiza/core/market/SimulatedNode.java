package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.GrantEvent;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.mycorrhiza.core.market.context.MarketPorts;
import network.mycelium.mycorrhiza.core.market.context.Misconduct;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.simulation.Machine;

/// A [MarketNode] with simulated ports, which assert that no capacity is granted or released twice.
public final class SimulatedNode implements MarketPorts.Inventory, MarketPorts.Store, MarketPorts.Events {
    public record Report(PeerId member, Misconduct kind) {}

    public interface Call {
        void on(MarketNode node) throws MarketException;
    }

    public final int number;
    public final FakeEnvelopes envelopes;
    public final PeerId peer;
    final Machine machine;
    final Map<String, Amounts> reservations = new LinkedHashMap<>();
    public final Map<String, byte[]> stored = new HashMap<>();
    final List<GrantEvent> events = new ArrayList<>();
    public final List<Report> reports = new ArrayList<>();

    MarketNode core;
    PeerId group;
    boolean guest;
    Amounts capacity = Amounts.of(64, 65_536);
    public Duration clockAhead = Duration.ZERO;
    long sentBytes;

    /// Changes an outgoing message, or drops it by returning null.
    UnaryOperator<Wire.MarketMessage> outgoing = message -> message;

    BiPredicate<PeerId, Wire.MarketMessage> ignores = (_, _) -> false;
    Runnable onReserve = () -> {};

    private final SimulatedMarket market;
    private final String name;
    private final Map<String, String> heldGrants = new HashMap<>();
    private List<MarketMember> members = List.of();
    private long wakeAt;

    SimulatedNode(SimulatedMarket market, int number) {
        this.market = market;
        this.number = number;
        this.name = "node" + number;
        this.envelopes = FakeEnvelopes.of(number);
        this.peer = envelopes.self();
        this.group = peer;
        this.machine = new Machine(market.simulation, number, this::boot, reservations::clear);
    }

    private void boot() {
        heldGrants.clear();
        members = List.of();
        wakeAt = Long.MAX_VALUE;
        core = new MarketNode(
                new MarketPorts(this::now, market.simulation.random(), envelopes, this::send, this, this, this));
        schedule();
    }

    public Instant now() {
        return SimulatedMarket.START.plus(clockAhead).plusMillis(market.simulation.nowMillis());
    }

    public void call(Call call) {
        try {
            call.on(core);
        } catch (MarketException e) {
            throw new AssertionError(e);
        }
        schedule();
    }

    void share(OfferTerms terms) {
        call(node -> node.share(terms));
    }

    String request(ResourceRequest request) {
        return request(request, Optional.empty());
    }

    String request(ResourceRequest request, Optional<Job> job) {
        List<String> id = new ArrayList<>();
        call(node -> id.add(node.request(request, job).id()));
        return id.getFirst();
    }

    RequestStatus status(String request) {
        return core.find(request).orElseThrow();
    }

    RequestStatus.State state(String request) {
        return status(request).state();
    }

    boolean isGrantedBy(String request, SimulatedNode provider) {
        RequestStatus status = status(request);
        return status.state() == RequestStatus.State.GRANTED
                && status.grant().orElseThrow().provider().equals(provider.peer);
    }

    public BrokerView view() {
        return core.brokerView().orElseThrow();
    }

    void drops(Wire.MarketMessage.BodyCase body) {
        outgoing = message -> message.getBodyCase() == body ? null : message;
    }

    /// Returns a list that receives all further messages of this node.
    List<Wire.MarketMessage> recordMessages() {
        List<Wire.MarketMessage> sent = new ArrayList<>();
        outgoing = message -> {
            sent.add(message);
            return message;
        };
        return sent;
    }

    public MarketMember asMember() {
        return new MarketMember(peer, name, group, guest);
    }

    public void restart() {
        machine.crash();
        machine.start();
    }

    public void setMembers(List<MarketMember> current) {
        if (!current.equals(members)) {
            members = current;
            call(node -> node.setMembers(current));
        }
    }

    public void receive(PeerId from, Wire.MarketMessage.Builder message) {
        call(node -> node.receive(from, message.build().toByteArray()));
    }

    private void schedule() {
        core.nextDeadline().ifPresent(deadline -> {
            long delay = Math.max(0, Duration.between(now(), deadline).toMillis());
            long at = market.simulation.nowMillis() + delay;
            if (at < wakeAt) {
                wakeAt = at;
                machine.after(delay * 1000, () -> {
                    if (wakeAt == at) {
                        wakeAt = Long.MAX_VALUE;
                        call(MarketNode::tick);
                    }
                });
            }
        });
    }

    private void send(PeerId to, byte[] bytes) {
        assertThat(bytes.length).isLessThanOrEqualTo(MarketNode.MAX_MESSAGE_BYTES);
        Wire.MarketMessage message = outgoing.apply(WireValues.MESSAGES.parse(bytes));
        SimulatedNode target = market.node(to);
        sentBytes += bytes.length;
        market.simulation.record(Arrays.hashCode(bytes));
        if (message != null && target != null && !target.ignores.test(peer, message)) {
            market.links.send(
                    number,
                    target.number,
                    bytes.length,
                    () -> target.machine.receive(() -> target.receive(peer, message.toBuilder())));
        }
    }

    @Override
    public Amounts free() {
        return reservations.values().stream().reduce(capacity, Amounts::minus);
    }

    @Override
    public Optional<String> reserve(String grant, PeerId requester, Amounts amounts) {
        onReserve.run();
        if (!amounts.withSlots(0).fitsIn(free())) {
            return Optional.of("only " + free() + " is free");
        }
        assertThat(reservations.put(grant, amounts))
                .as("an earlier reservation of the grant")
                .isNull();
        Amounts granted = reservations.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("g-"))
                .map(Map.Entry::getValue)
                .reduce(Amounts.NONE, Amounts::plus);
        assertThat(granted.fitsIn(core.status().offer().orElseThrow().terms().amounts()))
                .isTrue();
        return Optional.empty();
    }

    @Override
    public void release(String grant) {
        assertThat(reservations.remove(grant)).as("the released reservation").isNotNull();
    }

    @Override
    public Map<String, byte[]> load() {
        return stored;
    }

    @Override
    public void put(String key, byte[] value) {
        stored.put(key, value);
    }

    @Override
    public void remove(String key) {
        stored.remove(key);
    }

    @Override
    public void requestChanged(RequestStatus request) {
        assertThat(heldGrants.containsKey(request.id())).isEqualTo(request.state() == RequestStatus.State.GRANTED);
    }

    @Override
    public void grantChanged(GrantEvent event) {
        Grant grant = event.grant();
        events.add(event);
        if (event.side() == GrantEvent.Side.PROVIDER) {
            assertThat(reservations).containsKey(grant.id());
        } else if (grant.state() == Grant.State.ACTIVE) {
            assertThat(heldGrants.put(grant.request(), grant.id()))
                    .as("another grant of the request")
                    .isNull();
        } else {
            assertThat(heldGrants.remove(grant.request())).isEqualTo(grant.id());
        }
    }

    @Override
    public void misconduct(PeerId member, Misconduct kind, String detail) {
        reports.add(new Report(member, kind));
    }
}
