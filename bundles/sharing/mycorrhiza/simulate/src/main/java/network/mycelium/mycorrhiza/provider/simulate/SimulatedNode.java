package network.mycelium.mycorrhiza.provider.simulate;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.MarketNode;
import network.mycelium.mycorrhiza.core.market.context.GrantEvent;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.mycorrhiza.core.market.context.MarketPorts;
import network.mycelium.mycorrhiza.core.market.context.Misconduct;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.simulation.Machine;
import network.mycelium.simulation.Simulation;

/// The node's own market state machine on a simulated host. A failed node never restarts, so nothing is stored.
final class SimulatedNode implements MarketPorts.Inventory, MarketPorts.Store, MarketPorts.Events {
    static final Amounts CAPACITY = Amounts.of(8, 16_384);

    final PeerId peer;
    final Machine machine;

    private final Simulation simulation;
    private final MarketNode market;
    private final Consumer<RequestStatus> listener;
    private final Map<String, Amounts> reserved = new HashMap<>();
    private long wakeAtMillis = Long.MAX_VALUE;

    SimulatedNode(
            Simulation simulation,
            int number,
            PeerId peer,
            MarketPorts.Transport transport,
            Consumer<RequestStatus> listener) {
        this.simulation = simulation;
        this.peer = peer;
        this.listener = listener;
        machine = new Machine(simulation, number, () -> {});
        market = new MarketNode(new MarketPorts(
                () -> Instant.ofEpochMilli(simulation.nowMillis()),
                simulation.random(),
                new UnsignedEnvelopes(peer),
                transport,
                this,
                this,
                this));
    }

    void start(List<MarketMember> members) {
        machine.start();
        setMembers(members);
        call(() -> market.share(OfferTerms.of(CAPACITY)));
    }

    void setMembers(List<MarketMember> members) {
        call(() -> market.setMembers(members));
    }

    void receive(PeerId from, byte[] message) {
        call(() -> market.receive(from, message));
    }

    void request(ResourceRequest request) {
        call(() -> market.request(request, Optional.empty()));
    }

    private interface MarketCall {
        void run() throws MarketException;
    }

    /// Calls the market unless the host has failed, and schedules the market's next deadline.
    private void call(MarketCall call) {
        if (!machine.isUp()) {
            return;
        }
        try {
            call.run();
        } catch (MarketException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
        long due = market.nextDeadline().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        if (due < wakeAtMillis) {
            wakeAtMillis = due;
            machine.after(due * 1000 - simulation.nowMicros(), () -> wake(due));
        }
    }

    private void wake(long due) {
        if (due == wakeAtMillis) {
            wakeAtMillis = Long.MAX_VALUE;
            call(market::tick);
        }
    }

    @Override
    public Amounts free() {
        return CAPACITY.minus(reserved.values().stream().reduce(Amounts.NONE, Amounts::plus));
    }

    @Override
    public Optional<String> reserve(String grant, PeerId requester, Amounts amounts) {
        if (!amounts.fitsIn(free())) {
            return Optional.of("The capacity is in use.");
        }
        reserved.put(grant, amounts);
        return Optional.empty();
    }

    @Override
    public void release(String grant) {
        reserved.remove(grant);
    }

    @Override
    public Map<String, byte[]> load() {
        return Map.of();
    }

    @Override
    public void put(String key, byte[] value) {}

    @Override
    public void remove(String key) {}

    @Override
    public void requestChanged(RequestStatus request) {
        listener.accept(request);
    }

    @Override
    public void grantChanged(GrantEvent event) {}

    @Override
    public void misconduct(PeerId member, Misconduct kind, String detail) {}
}
