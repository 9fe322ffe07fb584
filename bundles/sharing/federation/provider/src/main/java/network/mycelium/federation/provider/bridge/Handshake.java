package network.mycelium.federation.provider.bridge;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.Map;
import java.util.Optional;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.federation.core.Parsers;
import network.mycelium.federation.core.Versions;
import network.mycelium.federation.core.proto.Wire;
import network.mycelium.federation.provider.agreement.HomeNetwork;
import network.mycelium.federation.provider.stream.Frames;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.UnavailableException;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.TimedInput;

/// The start of a session: a greeting, then both proofs. A stranger learns nothing, and its work is bounded.
final class Handshake {
    static final String PROTOCOL = "/mycelium/federation/session/1";
    static final int MAX_PROOF = 2 << 20;

    private static final int MAX_GREETING = 256;
    static final String UNKNOWN = "no agreement is approved yet";

    private final HomeNetwork home;
    private final Host host;
    private final BridgeMetrics metrics;
    private final Timing timing;
    private final Map<String, PartnerLink> links;
    private final Strangers strangers;

    /// @param host the separate one, which other networks connect to
    Handshake(
            HomeNetwork home,
            Host host,
            BridgeMetrics metrics,
            Timing timing,
            Map<String, PartnerLink> links,
            Strangers strangers) {
        this.home = home;
        this.host = host;
        this.metrics = metrics;
        this.timing = timing;
        this.links = links;
        this.strangers = strangers;
    }

    /// Dials a bridge of the partner, and returns when the session has ended.
    void dial(PartnerLink link, BridgeEntry bridge) throws IOException {
        Connection connection = connect(bridge);
        Session session;
        try {
            session = greet(link, connection.open(PROTOCOL));
        } catch (SocketTimeoutException e) {
            // The next attempt would get the same broken connection.
            if (!link.uses(connection)) {
                connection.close();
            }
            throw e;
        }
        link.run(session);
    }

    /// The host's error lists every address in the order of its failure, which is too long and too unsteady for a
    /// status.
    private Connection connect(BridgeEntry bridge) throws IOException {
        try {
            return host.connect(bridge.key(), bridge.addresses());
        } catch (Libp2pException e) {
            if (e.kind() != Libp2pException.Kind.UNREACHABLE) {
                throw e;
            }
            throw new IOException("its bridge is unreachable at all addresses; `federation show` lists them", e);
        }
    }

    private Session greet(PartnerLink link, Stream stream) throws IOException {
        try {
            InputStream in = input(stream);
            byte[] proof = link.news().proof();
            var greeting = Wire.Greeting.newBuilder()
                    .setVersion(Versions.CURRENT)
                    .setFrom(home.network().id())
                    .setTo(link.network);
            Delimited.write(stream, greeting.build().toByteArray());
            Reply.expect(in);
            Delimited.write(stream, proof);
            Reply.expect(in);
            return link.join(stream, true, proof, Delimited.read(in, MAX_PROOF));
        } catch (IOException | RuntimeException e) {
            stream.reset();
            throw e;
        }
    }

    /// Serves a dialled session, and returns when it has ended.
    void answer(Stream stream) throws IOException {
        PartnerLink link;
        Session session;
        byte[] proof;
        try (Strangers.Slot _ = strangers.admit(stream.peer())) {
            InputStream in = input(stream);
            link = linkOf(Frames.read(in, MAX_GREETING, Parsers.GREETING::parse), stream.peer());
            Delimited.write(stream, Reply.OK.toBytes());
            proof = link.news().proof();
            session = link.join(stream, false, proof, Delimited.read(in, MAX_PROOF));
        } catch (RefusedException | UnavailableException e) {
            metrics.refusals.with("session").add();
            Delimited.write(stream, Reply.of(e).toBytes());
            return;
        }
        try {
            Delimited.write(stream, Reply.OK.toBytes());
            Delimited.write(stream, proof);
        } catch (IOException e) {
            link.leave(session);
            throw e;
        }
        link.run(session);
    }

    private PartnerLink linkOf(Wire.Greeting greeting, PeerId peer) throws IOException {
        try {
            Versions.require("protocol", greeting.getVersion());
        } catch (IllegalArgumentException e) {
            throw new UnavailableException(e.getMessage());
        }
        PartnerLink link = greeting.getTo().equals(home.network().id()) ? links.get(greeting.getFrom()) : null;
        if (link == null) {
            throw new RefusedException(UNKNOWN);
        }
        Optional<Reply> stop = link.stop();
        if (stop.isPresent()) {
            throw link.knows(peer) ? stop.get().failure() : new RefusedException(UNKNOWN);
        }
        return link;
    }

    private InputStream input(Stream stream) {
        return new TimedInput(stream, timing.dead(), timing.dead());
    }
}
