package network.mycelium.containers.network.endpoint;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import network.mycelium.containers.network.pump.TransparentSockets;

/// Serves the ports of services and replicas that have no listener of their own. The kernel diverts their traffic here,
/// and keeps its destination (TPROXY).
///
/// Threading: thread-safe.
final class AnyPort implements AutoCloseable {
    private static final Logger LOG = System.getLogger(AnyPort.class.getName());
    /// Each has a buffer of 64 KiB.
    private static final int MAX_UDP_PORTS = 1_024;

    private final Common common;
    private final Entrance.Lookup entrances;
    private final TcpListener connections;
    private final TransparentSockets.Receiver datagrams;
    /// Replies must come from the address that the client sent to, so each destination in use has a socket.
    private final Map<InetSocketAddress, UdpListener> ports = new HashMap<>();

    AnyPort(Common common, InetAddress address, Entrance.Lookup entrances) throws IOException {
        this.common = common;
        this.entrances = entrances;
        connections = new TcpListener(common, new InetSocketAddress(address, 0), entrances);
        try {
            TransparentSockets.acceptAnyDestination(connections.address());
            datagrams = new TransparentSockets.Receiver(address, this::receive);
        } catch (IOException e) {
            connections.close();
            throw e;
        }
    }

    Endpoints.Diversion diversion() {
        return new Endpoints.Diversion(connections.address().getPort(), datagrams.port());
    }

    private synchronized void receive(InetSocketAddress from, InetSocketAddress to, byte[] datagram) {
        try {
            UdpListener listener = ports.get(to);
            if (listener == null) {
                if (ports.size() >= MAX_UDP_PORTS) {
                    throw new IOException("%d undeclared UDP ports are in use".formatted(MAX_UDP_PORTS));
                }
                entrances.at(to);
                listener = new UdpListener(common, to, entrances);
                ports.put(to, listener);
            }
            listener.offer(from, datagram);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Dropped a datagram to {0}: {1}", to, e.getMessage());
        }
    }

    /// Frees a UDP port that has been declared.
    synchronized void release(InetSocketAddress address) {
        UdpListener listener = ports.remove(address);
        if (listener != null) {
            listener.close();
        }
    }

    /// Closes the UDP ports that have no client.
    synchronized void expire() {
        ports.values().removeIf(listener -> {
            boolean idle = listener.isIdle();
            if (idle) {
                listener.close();
            }
            return idle;
        });
    }

    @Override
    public void close() {
        connections.close();
        datagrams.close();
        synchronized (this) {
            ports.values().forEach(UdpListener::close);
            ports.clear();
        }
    }
}
