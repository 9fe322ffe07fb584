package network.mycelium.federation.provider.bridge;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.provider.stream.Frames;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.UnavailableException;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.TimedInput;

/// Lists services for a network without an agreement, which the isolation mode `permissive` allows.
public final class Discovery {
    static final String PROTOCOL = "/mycelium/federation/discover/1";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private Discovery() {}

    /// Asks another network's bridge.
    ///
    /// @param host a separate one, because the node's own connects only to members
    public static List<ServiceListing> ask(Host host, Multiaddr bridge) throws IOException {
        try (Stream stream = host.connect(bridge).open(PROTOCOL)) {
            var in = new TimedInput(stream, TIMEOUT, TIMEOUT);
            Reply.expect(in);
            return Frames.read(in, Session.MAX_MESSAGE, ServiceListing::parseAll);
        }
    }

    /// @param services empty unless the mode is `permissive`
    static void answer(Stream stream, Strangers strangers, Optional<List<ServiceListing>> services) throws IOException {
        stream.timeout(TIMEOUT);
        try (Strangers.Slot _ = strangers.admit(stream.peer())) {
            List<ServiceListing> listed =
                    services.orElseThrow(() -> new RefusedException("the network's isolation mode is not permissive"));
            Delimited.write(stream, Reply.OK.toBytes());
            Delimited.write(stream, ServiceListing.toWire(listed).toByteArray());
        } catch (RefusedException | UnavailableException e) {
            Delimited.write(stream, Reply.of(e).toBytes());
        }
    }
}
