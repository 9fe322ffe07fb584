package network.mycelium.mycorrhiza.provider.mesh.info;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PubSub;
import network.mycelium.libp2p.Topic;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.core.packet.PacketCodec;
import network.mycelium.mycorrhiza.core.packet.PacketRouter;
import network.mycelium.mycorrhiza.core.packet.Reception;
import network.mycelium.mycorrhiza.core.packet.RouterCounts;
import network.mycelium.mycorrhiza.core.packet.RouterHost;
import network.mycelium.mycorrhiza.core.packet.SignedPacket;
import network.mycelium.mycorrhiza.mesh.DeliveryReport;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.provider.mesh.topology.MeshView;
import network.mycelium.node.command.Access;
import network.mycelium.support.loop.ControlLoop;

/// Runs a [PacketRouter] with the node's clocks, streams and topic. Thread-safe.
final class NodeRouter implements AutoCloseable {
    private static final Logger LOG = System.getLogger(NodeRouter.class.getName());

    private final MeshView view;
    private final NetworkIdentity identity;
    private final Predicate<Destination.Gradient> satisfies;
    private final BiPredicate<SignedPacket, List<PeerId>> inbox;
    private final PacketRouter router;
    private final PacketStreams streams;
    private final ControlLoop timer = ControlLoop.adaptive("info-timer", Duration.ofSeconds(1), this::tick);
    private final List<AutoCloseable> registrations = new ArrayList<>();
    /// Publishing calls the topic's validator, so it happens outside the lock.
    private final Queue<byte[]> unpublished = new ConcurrentLinkedQueue<>();

    private final PeerId self;
    private volatile Topic topic;
    private boolean closed;

    NodeRouter(
            Host host,
            PacketCodec codec,
            MeshView view,
            NetworkIdentity identity,
            Predicate<Destination.Gradient> satisfies,
            BiPredicate<SignedPacket, List<PeerId>> inbox) {
        this.view = view;
        this.identity = identity;
        this.satisfies = satisfies;
        this.inbox = inbox;
        self = codec.self();
        streams = new PacketStreams(host, this::written);
        router = new PacketRouter(codec, new NodeHost(), new SplittableRandom(new SecureRandom().nextLong()));
    }

    void start(Host host, PubSub pubSub, String network) {
        timer.start();
        topic = pubSub.join("mycelium/packets/1/" + network);
        registrations.add(topic);
        topic.validate(this::check);
        registrations.add(host.handle(PacketStreams.PROTOCOL, stream -> {
            identity.require(stream.peer(), Access.STANDARD);
            streams.read(stream, frame -> receive(stream.peer(), frame));
        }));
    }

    private synchronized Reception receive(PeerId from, byte[] frame) {
        return router.receive(from, frame);
    }

    private synchronized Topic.Verdict check(Topic.Message message) {
        if (message.from().equals(self)) {
            return message.via().isEmpty() ? Topic.Verdict.ACCEPT : Topic.Verdict.IGNORE;
        }
        Reception outcome = router.receiveBroadcast(message.from(), message.data());
        if (outcome == Reception.ACCEPTED) {
            return Topic.Verdict.ACCEPT;
        }
        return outcome.isFault() ? Topic.Verdict.REJECT : Topic.Verdict.IGNORE;
    }

    private void written(PeerId peer, boolean succeeded) {
        synchronized (this) {
            router.written(peer, succeeded);
        }
        view.sent(peer, succeeded);
    }

    private synchronized Duration tick() {
        router.tick();
        return ControlLoop.UNTIL_WOKEN;
    }

    boolean takesPart(PeerId peer) {
        return identity.hasAccess(peer, Access.STANDARD);
    }

    SignedPacket send(Information information) {
        SignedPacket packet;
        synchronized (this) {
            if (closed) {
                throw new IllegalStateException("The component mesh has stopped.");
            }
            packet = router.send(information);
        }
        for (byte[] envelope; (envelope = unpublished.poll()) != null; ) {
            topic.publish(envelope);
        }
        return packet;
    }

    synchronized Optional<DeliveryReport> report(String id) {
        return router.report(id);
    }

    /// Returns an unfinished report only if the component stops.
    synchronized Optional<DeliveryReport> await(String id) throws InterruptedException {
        while (!closed && router.report(id).filter(report -> !report.finished()).isPresent()) {
            wait();
        }
        return router.report(id);
    }

    synchronized RouterCounts counts() {
        return router.counts();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        timer.close();
        streams.close();
        for (AutoCloseable registration : registrations) {
            try {
                registration.close();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "the packet protocol or topic was not closed", e);
            }
        }
    }

    /// Called with the lock held.
    private final class NodeHost implements RouterHost {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public long epochMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public MeshGraph graph() {
            return view.graph();
        }

        @Override
        public List<PeerId> neighbours() {
            return view.neighbours();
        }

        @Override
        public long bandwidth() {
            return view.bandwidth();
        }

        @Override
        public boolean isMember(PeerId peer) {
            return takesPart(peer);
        }

        @Override
        public boolean satisfies(Destination.Gradient gradient) {
            return satisfies.test(gradient);
        }

        @Override
        public void write(PeerId peer, byte[] frame) {
            streams.write(peer, frame);
        }

        @Override
        public void broadcast(byte[] envelope) {
            unpublished.add(envelope);
        }

        @Override
        public boolean deliver(SignedPacket packet, List<PeerId> path) {
            return inbox.test(packet, path);
        }

        @Override
        public void finished(DeliveryReport report) {
            NodeRouter.this.notifyAll();
        }

        @Override
        public void wakeAfter(long nanos) {
            timer.wakeAfter(Duration.ofNanos(nanos));
        }
    }
}
