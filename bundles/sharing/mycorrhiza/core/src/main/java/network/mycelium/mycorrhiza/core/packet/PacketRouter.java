package network.mycelium.mycorrhiza.core.packet;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.DeliveryReport;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.support.rate.TokenBucket;
import network.mycelium.support.rate.TokenBuckets;

/// Sends, verifies and forwards the packets of one node. A state machine without threads or clocks of its own: the
/// [RouterHost] supplies those. Not thread-safe.
public final class PacketRouter {
    /// The size limit of a frame in bytes.
    public static final int MAX_FRAME = Frame.MAX_BYTES;
    /// The packets that a node may send per second. It may send twice as many at once.
    public static final int SEND_RATE = 100;

    /// The frames per second that a node reads from one peer.
    static final int LINK_RATE = 2_000;

    static final int REMEMBERED = 32_768;
    private static final int REPORTS = 1_024;
    private static final int RATE_LIMITED_PEERS = 4_096;
    private static final int DEAD_END_FLOOD = 2;

    private final PacketCodec codec;
    private final RouterHost host;
    private final RandomGenerator random;
    private final PeerId self;
    private final LinkQueues queues;
    private final RouteChooser routes;
    private final ReplayGuard guard = new ReplayGuard(REMEMBERED);
    private final TokenBucket ownRate;
    private final TokenBuckets<PeerId> linkRates = rates(LINK_RATE);
    /// Twice the sender's own limit, because queues bunch packets together.
    private final TokenBuckets<PeerId> senderRates = rates(2 * SEND_RATE);

    private final Map<String, Delivery> pending = new LinkedHashMap<>();
    private final SequencedMap<String, DeliveryReport> reports = new LinkedHashMap<>();
    private final Map<Reception, Long> received = new EnumMap<>(Reception.class);
    private long unroutable;

    public PacketRouter(PacketCodec codec, RouterHost host, RandomGenerator random) {
        this.codec = codec;
        this.host = host;
        this.random = random;
        self = codec.self();
        queues = new LinkQueues(host);
        routes = new RouteChooser(self, host, random);
        ownRate = new TokenBucket(SEND_RATE, 2 * SEND_RATE, TimeUnit.NANOSECONDS, host.nanos());
    }

    private static TokenBuckets<PeerId> rates(int perSecond) {
        return new TokenBuckets<>(perSecond, 2.0 * perSecond, TimeUnit.NANOSECONDS, RATE_LIMITED_PEERS);
    }

    /// Whether a packet for all members goes over the links. Publish and subscribe cannot count hops.
    static boolean isFlood(Information information) {
        return information.destination() instanceof Destination.All
                && information.hopLimit() < Information.DEFAULT_HOP_LIMIT;
    }

    /// Signs and queues a packet.
    ///
    /// @throws IllegalStateException if this node exceeds [#SEND_RATE]
    public SignedPacket send(Information information) {
        if (!ownRate.tryTake(host.nanos())) {
            throw new IllegalStateException(
                    "This node sends more than %d packets a second. Retry later.".formatted(SEND_RATE));
        }
        SignedPacket packet = codec.sign(information, host.epochMillis(), random.nextLong());
        Destination destination = information.destination();
        boolean toAll = destination instanceof Destination.All;
        boolean needsReceivers = information.acknowledged() || !toAll;
        List<PeerId> receivers = needsReceivers ? routes.receivers(information) : List.of();
        var delivery = new Delivery(packet, information.acknowledged() ? receivers : List.of(), host.nanos());
        boolean named =
                destination instanceof Destination.Members to && to.members().contains(self);
        if (named && information.acknowledged()) {
            delivery.expect(self);
        }
        if ((toAll || named) && host.deliver(packet, List.of())) {
            delivery.acknowledge(self);
        }
        Frame frame = Frame.of(packet, List.of(self), 0);
        if (destination instanceof Destination.Gradient gradient) {
            climb(frame, gradient, Set.of()).ifPresent(delivery.tried::add);
        } else if (isFlood(information)) {
            flood(frame, information.hopLimit());
        } else if (toAll) {
            host.broadcast(packet.envelope());
        } else {
            receivers.forEach(receiver -> unicast(frame, receiver, false));
        }
        if (!information.acknowledged() || delivery.isDone()) {
            finish(delivery);
        } else {
            pending.put(packet.id(), delivery);
            host.wakeAfter(delivery.untilDue(host.nanos()));
        }
        return packet;
    }

    private void unicast(Frame frame, PeerId target, boolean preferRelays) {
        boolean direct = routes.usable(target) && !preferRelays;
        Optional<List<PeerId>> relayed = direct
                ? Optional.empty()
                : routes.relayed(target, frame.information().hopLimit());
        along(frame, relayed.orElse(List.of(target)));
    }

    private void along(Frame frame, List<PeerId> route) {
        queues.add(route.getFirst(), frame.withRoute(route.subList(1, route.size())));
    }

    private void flood(Frame frame, int links) {
        Frame copy = frame.withFlood(Math.min(links, frame.hopsLeft() + 1));
        routes.neighbours(frame.path()).forEach(neighbour -> queues.add(neighbour, copy));
    }

    /// Takes one step along a gradient, or floods at a dead end. Returns the neighbour of the step.
    private Optional<PeerId> climb(Frame frame, Destination.Gradient gradient, Set<PeerId> avoided) {
        Set<PeerId> excluded = new HashSet<>(frame.path());
        excluded.addAll(avoided);
        Optional<PeerId> next = routes.uphill(gradient, excluded, frame.hopsLeft() + 1);
        next.ifPresentOrElse(
                neighbour -> queues.add(neighbour, frame.withFlood(0)), () -> flood(frame, DEAD_END_FLOOD));
        return next;
    }

    /// Processes a frame that a peer sent on its link.
    public Reception receive(PeerId from, byte[] bytes) {
        return count(admit(from).orElseGet(() -> receiveFrame(from, bytes)));
    }

    private Optional<Reception> admit(PeerId from) {
        if (!host.isMember(from)) {
            return Optional.of(Reception.NOT_MEMBER);
        }
        long now = host.nanos();
        return linkRates.of(from, now).tryTake(now) ? Optional.empty() : Optional.of(Reception.RATE_LIMITED);
    }

    private Reception receiveFrame(PeerId from, byte[] bytes) {
        Frame frame;
        try {
            frame = Frame.decode(bytes);
        } catch (IllegalArgumentException e) {
            return Reception.MALFORMED;
        }
        return hasValidPath(frame, from) ? process(frame) : Reception.INVALID_PATH;
    }

    /// Processes an envelope that came by publish and subscribe. The host passes it on only if it is accepted.
    ///
    /// @param publisher the member that published it
    public Reception receiveBroadcast(PeerId publisher, byte[] envelope) {
        return count(admit(publisher).orElseGet(() -> {
            SignedPacket packet;
            try {
                packet = PacketCodec.decode(envelope);
            } catch (IllegalArgumentException e) {
                return Reception.MALFORMED;
            }
            Information information = packet.information();
            // An acknowledgement would pass the replay guard and the sender's rate limit.
            boolean valid = packet.sender().equals(publisher)
                    && packet.acknowledges().isEmpty()
                    && information.destination() instanceof Destination.All
                    && !isFlood(information);
            return valid ? process(Frame.of(packet, List.of(publisher), 0)) : Reception.INVALID_PATH;
        }));
    }

    private Reception count(Reception outcome) {
        received.merge(outcome, 1L, Long::sum);
        return outcome;
    }

    private boolean hasValidPath(Frame frame, PeerId from) {
        List<PeerId> path = frame.path();
        Set<PeerId> distinct = new HashSet<>(path);
        distinct.addAll(frame.route());
        distinct.add(self);
        boolean gradient = frame.information().destination() instanceof Destination.Gradient;
        int maxFlood = gradient ? DEAD_END_FLOOD : isFlood(frame.information()) ? Information.MAX_HOP_LIMIT : 0;
        return !path.isEmpty()
                && path.getFirst().equals(frame.packet().sender())
                && path.getLast().equals(from)
                && distinct.size() == path.size() + frame.route().size() + 1
                && frame.route().size() <= frame.hopsLeft()
                && frame.flood() <= (frame.route().isEmpty() ? maxFlood : 0);
    }

    private Reception process(Frame frame) {
        SignedPacket packet = frame.packet();
        if (frame.expired() || !ReplayGuard.inWindow(packet, host.epochMillis())) {
            return Reception.EXPIRED;
        }
        if (!host.isMember(packet.sender()) || !frame.route().stream().allMatch(host::isMember)) {
            return Reception.NOT_MEMBER;
        }
        Optional<ReplayGuard.Sighting> earlier = guard.find(packet);
        // Most copies of a flood end here, before the cost of a signature. A copy that came a shorter way continues.
        if (frame.flood() > 0 && earlier.isPresent() && frame.flood() <= earlier.get().flood) {
            return Reception.DUPLICATE;
        }
        try {
            codec.verify(packet);
        } catch (IllegalArgumentException e) {
            return Reception.FORGED;
        }
        if (!packet.acknowledges().isEmpty()) {
            receiveAcknowledgement(frame);
            return Reception.ACCEPTED;
        }
        if (earlier.isPresent()) {
            act(frame, earlier.get());
            return Reception.DUPLICATE;
        }
        if (guard.mayBeForgotten(packet)) {
            return Reception.DUPLICATE;
        }
        if (!senderRates.of(packet.sender(), host.nanos()).tryTake(host.nanos())) {
            return Reception.RATE_LIMITED;
        }
        act(frame, guard.add(packet, host.epochMillis()));
        return Reception.ACCEPTED;
    }

    private void act(Frame frame, ReplayGuard.Sighting sighting) {
        Destination destination = frame.information().destination();
        boolean repeated = sighting.delivered;
        if (!repeated && isAddressed(destination)) {
            sighting.delivered = host.deliver(frame.packet(), frame.path());
        }
        boolean retry = frame.route().isEmpty() && frame.flood() == 0;
        if (sighting.delivered && frame.information().acknowledged() && (!repeated || retry)) {
            acknowledge(frame);
        }
        sighting.flood = Math.max(sighting.flood, frame.flood());
        if (frame.hopsLeft() == 0 || (destination instanceof Destination.Gradient && sighting.delivered)) {
            return;
        }
        Frame onward = frame.through(self);
        if (!frame.route().isEmpty()) {
            along(onward, frame.route());
        } else if (frame.flood() > 1) {
            flood(onward, frame.flood() - 1);
        } else if (frame.flood() == 0 && destination instanceof Destination.Gradient gradient) {
            climb(onward, gradient, Set.of());
        }
    }

    private boolean isAddressed(Destination destination) {
        return switch (destination) {
            case Destination.All _ -> true;
            case Destination.Members named -> named.members().contains(self);
            case Destination.Interest interest ->
                host.graph().card(self).filter(interest::matches).isPresent();
            case Destination.Gradient gradient -> host.satisfies(gradient);
        };
    }

    /// An acknowledgement returns on the packet's path, which has just worked.
    private void acknowledge(Frame frame) {
        SignedPacket packet = frame.packet();
        var information = new Information(
                "acknowledgement",
                "{}",
                new Destination.Members(List.of(packet.sender())),
                frame.information().priority(),
                frame.information().hopLimit(),
                Duration.ofSeconds(30),
                false,
                Map.of());
        var body = new PacketBody(host.epochMillis(), information, packet.id());
        Frame response = Frame.of(codec.sign(body, 0), List.of(self), 0);
        if (frame.path().stream().allMatch(host::isMember)) {
            along(response, frame.path().reversed());
        } else {
            unicast(response, packet.sender(), false);
        }
    }

    private void receiveAcknowledgement(Frame frame) {
        Delivery delivery = pending.get(frame.packet().acknowledges());
        if (!frame.route().isEmpty()) {
            along(frame.through(self), frame.route());
        } else if (delivery != null) {
            delivery.acknowledge(frame.packet().sender());
            if (delivery.isDone()) {
                finish(delivery);
            }
        }
    }

    /// Reports the end of a [RouterHost#write]. After a failure the link's frames take other routes where they can.
    public void written(PeerId peer, boolean succeeded) {
        if (succeeded) {
            routes.succeeded(peer);
            queues.written(peer);
            return;
        }
        routes.failed(peer);
        for (Frame frame : queues.fail(peer)) {
            if (frame.flood() > 0 || !reroute(frame, peer)) {
                unroutable++;
            }
        }
    }

    private boolean reroute(Frame frame, PeerId failed) {
        if (frame.information().destination() instanceof Destination.Gradient gradient) {
            climb(frame, gradient, Set.of());
            return true;
        }
        // A relay leaves the choice of another route to the sender's retry.
        if (frame.path().size() > 1) {
            return false;
        }
        PeerId target = frame.route().isEmpty() ? failed : frame.route().getLast();
        Optional<List<PeerId>> route =
                routes.relayed(target, frame.information().hopLimit());
        route.ifPresent(found -> along(frame, found));
        return route.isPresent();
    }

    /// Sends the frames and retries that are due, and requests the next call.
    public void tick() {
        long now = host.nanos();
        for (Delivery delivery : List.copyOf(pending.values())) {
            if (delivery.untilDue(now) <= 0) {
                if (!delivery.retry(now)) {
                    finish(delivery);
                    continue;
                }
                resend(delivery, Frame.of(delivery.packet, List.of(self), delivery.ageMillis(now)));
            }
            host.wakeAfter(delivery.untilDue(now));
        }
        queues.tick();
    }

    private void resend(Delivery delivery, Frame frame) {
        if (frame.information().destination() instanceof Destination.Gradient gradient) {
            climb(frame, gradient, delivery.tried).ifPresentOrElse(delivery.tried::add, delivery.tried::clear);
            return;
        }
        for (PeerId member : List.copyOf(delivery.missing)) {
            if (!member.equals(self)) {
                unicast(frame, member, delivery.prefersRelays());
            } else if (host.deliver(delivery.packet, List.of())) {
                delivery.acknowledge(self);
            }
        }
    }

    private void finish(Delivery delivery) {
        DeliveryReport report = delivery.report(true);
        pending.remove(report.id());
        reports.put(report.id(), report);
        if (reports.size() > REPORTS) {
            reports.pollFirstEntry();
        }
        host.finished(report);
    }

    /// The state of a packet that waits for acknowledgements, or of one of the last 1,024 that finished.
    public Optional<DeliveryReport> report(String id) {
        Delivery delivery = pending.get(id);
        return delivery != null ? Optional.of(delivery.report(false)) : Optional.ofNullable(reports.get(id));
    }

    public RouterCounts counts() {
        return new RouterCounts(
                Map.copyOf(received),
                queues.sent(),
                queues.sentBytes(),
                queues.dropped() + unroutable,
                queues.bytes(),
                pending.size(),
                guard.size());
    }
}
