package network.mycelium.ipfs.exchange;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import network.mycelium.ipfs.core.bitswap.Message;
import network.mycelium.ipfs.core.bitswap.MessageReader;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.wire.Delimited;

/// Speaks bitswap by hand, and as it likes.
final class HostilePeer implements AutoCloseable {
    static final String PROTOCOL = "/ipfs/bitswap/1.2.0";

    final Swarm swarm;
    private final ConcurrentMap<Connection, Stream> answers = new ConcurrentHashMap<>();

    /// @param reaction told of each message; it may [#send]
    HostilePeer(BiConsumer<HostilePeer, Message> reaction) throws IOException {
        byte[] seed = new byte[32];
        new SecureRandom().nextBytes(seed);
        swarm = new Swarm(new NodeKey(seed), Settings.DEFAULT, new PeerBook());
        swarm.handle(PROTOCOL, stream -> {
            var in = new BufferedInputStream(stream.input());
            for (int length; (length = Delimited.size(in, Message.MAX)) >= 0; ) {
                reaction.accept(this, MessageReader.read(in, length, true));
            }
        });
        swarm.start();
        swarm.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
    }

    void connect(TestPeer to) throws IOException {
        swarm.connect(to.id(), to.swarm.addresses());
    }

    /// To whoever is connected.
    void send(Message message) {
        try {
            Stream stream = open();
            for (byte[] piece : message.frame()) {
                stream.write(piece, 0, piece.length);
            }
            stream.close();
        } catch (IOException e) {
            // It was thrown out, as it should be.
            answers.clear();
        }
    }

    Stream open() throws IOException {
        return swarm.connections().getFirst().open(PROTOCOL);
    }

    @Override
    public void close() {
        swarm.close();
    }
}
