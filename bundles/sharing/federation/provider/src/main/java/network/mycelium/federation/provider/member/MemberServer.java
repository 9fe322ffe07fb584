package network.mycelium.federation.provider.member;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.agreement.HomeNetwork;
import network.mycelium.federation.provider.bridge.Bridge;
import network.mycelium.federation.provider.bridge.BridgeStatus;
import network.mycelium.federation.provider.bridge.Timing;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.Closing;
import network.mycelium.federation.provider.stream.Frames;
import network.mycelium.federation.provider.stream.PlainStream;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.StreamRequest;
import network.mycelium.federation.provider.stream.UnavailableException;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.node.command.Access;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.TimedInput;

/// Serves [MemberProtocol] on a bridge. Thread-safe.
public final class MemberServer implements AutoCloseable {
    private static final int MAX_WATCHES = 4;

    private final HomeNetwork home;
    private final LocalBridge local;
    private final Timing timing;
    private final Splice splice = new Splice();
    private final Set<Stream> serving = ConcurrentHashMap.newKeySet();
    private final Map<PeerId, Integer> watches = new ConcurrentHashMap<>();
    private final AutoCloseable registration;

    public MemberServer(HomeNetwork home, Host host, LocalBridge local, Timing timing) {
        this.home = home;
        this.local = local;
        this.timing = timing;
        this.registration = host.handle(MemberProtocol.ID, this::handle);
    }

    private void handle(Stream stream) throws IOException {
        home.identity().require(stream.peer(), Access.LIMITED);
        serving.add(stream);
        try {
            MemberProtocol.Request request = Frames.read(
                    new TimedInput(stream, timing.dead(), timing.dead()),
                    MemberProtocol.MAX_REQUEST,
                    MemberProtocol.Request::parse);
            stream.timeout(timing.dead());
            if (request.open().isPresent()) {
                open(stream, request.open().get());
            } else {
                report(stream, request.watch());
            }
        } finally {
            serving.remove(stream);
        }
    }

    private void report(Stream stream, boolean watch) throws IOException {
        try {
            if (watches.merge(stream.peer(), 1, Integer::sum) > MAX_WATCHES) {
                throw new UnavailableException("the member has %d watches".formatted(MAX_WATCHES));
            }
            Optional<BridgeStatus> now = Optional.of(local.awaitStart());
            Delimited.write(stream, Reply.OK.toBytes());
            stream.idle(true);
            Optional<BridgeStatus> sent = Optional.empty();
            while (now.isPresent()) {
                Map<String, Duration> times =
                        local.get().map(Bridge::roundTrips).orElse(Map.of());
                Delimited.write(
                        stream, new MemberProtocol.Update(now.equals(sent) ? Optional.empty() : now, times).toBytes());
                sent = now;
                now = watch ? local.await(sent, MemberProtocol.REFRESH) : Optional.empty();
            }
        } catch (UnavailableException e) {
            Delimited.write(stream, Reply.of(e).toBytes());
        } finally {
            watches.computeIfPresent(stream.peer(), (_, count) -> count == 1 ? null : count - 1);
        }
    }

    /// The first reply shows at once that this bridge is alive. The second may take several attempts.
    private void open(Stream stream, StreamRequest request) throws IOException {
        Delimited.write(stream, Reply.OK.toBytes());
        BridgeStream far;
        try {
            far = local.get()
                    .orElseThrow(() -> new UnavailableException("the member is not a bridge"))
                    .open(request.network(), request.known(), request.payload());
        } catch (IOException e) {
            Delimited.write(stream, Reply.of(e).toBytes());
            return;
        }
        try {
            Delimited.write(stream, Reply.OK.toBytes());
        } catch (IOException e) {
            far.reset();
            throw e;
        }
        stream.timeout(Duration.ZERO);
        stream.trafficClass(request.known() == Operation.BLOCKS ? TrafficClass.BULK : TrafficClass.DEFAULT);
        splice.join(new PlainStream(stream), far);
    }

    @Override
    public void close() {
        serving.forEach(Stream::reset);
        Closing.close(registration);
    }
}
