package network.mycelium.libp2p.provider.tcp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.libp2p.provider.channel.RawWire;

/// Connects by TCP. With [TcpListener], all of this bundle that knows sockets.
public final class Tcp {
    private Tcp() {}

    /// Dials from a new port.
    ///
    /// @param address one of [Multiaddr#isTcp]; each address of a name in it is tried in turn
    /// @param limit how long each address may take to answer
    public static RawWire dial(Multiaddr address, Duration limit) throws IOException {
        IOException failure = null;
        for (InetSocketAddress target : resolve(address)) {
            try {
                return dial(Optional.empty(), target, limit);
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    /// @param source a listening socket whose port the connection shares; empty for a new port
    /// @throws BindException if the port cannot be shared, as when it is connected to that target already
    public static RawWire dial(Optional<InetSocketAddress> source, InetSocketAddress target, Duration limit)
            throws IOException {
        var socket = new Socket(Proxy.NO_PROXY);
        boolean done = false;
        try {
            if (source.isPresent()) {
                socket.setReuseAddress(true);
                if (socket.supportedOptions().contains(StandardSocketOptions.SO_REUSEPORT)) {
                    socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
                }
                socket.bind(source.get());
            }
            socket.connect(target, Math.clamp(limit.toMillis(), 1, Integer.MAX_VALUE));
            var wire = new SocketWire(socket);
            done = true;
            return wire;
        } finally {
            if (!done) {
                socket.close();
            }
        }
    }

    static void sharePort(ServerSocket server) throws IOException {
        if (server.supportedOptions().contains(StandardSocketOptions.SO_REUSEPORT)) {
            server.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        }
    }

    static int port(Multiaddr address) {
        return Integer.parseInt(address.value(Protocol.TCP).orElseThrow());
    }

    /// Looks up the name in a TCP address, if it has one.
    ///
    /// @return at least one address
    public static List<InetSocketAddress> resolve(Multiaddr address) throws UnknownHostException {
        String name = address.parts().getFirst().value();
        Protocol protocol = address.parts().getFirst().protocol();
        List<InetSocketAddress> all = new ArrayList<>();
        for (InetAddress found : InetAddress.getAllByName(name)) {
            int size = found.getAddress().length;
            if (!(protocol == Protocol.DNS4 && size != 4) && !(protocol == Protocol.DNS6 && size != 16)) {
                all.add(new InetSocketAddress(found, port(address)));
            }
        }
        if (all.isEmpty()) {
            throw new UnknownHostException(name + " has no address for " + protocol.label());
        }
        return all;
    }
}
