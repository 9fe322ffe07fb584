package network.mycelium.containers.machines.link;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The network of virtual machines, as this node has a part in it. Packets go between the machines here, this host
/// through a [Tun], and other nodes.
///
/// Each packet is routed to the current owner of its address, so a VM that fails over keeps its address and its
/// connections. Thread-safe.
public final class Overlay implements AutoCloseable {
    /// What streams between nodes speak (docs/protocols/packets.md).
    public static final String PROTOCOL = "/mycelium/packets/1";

    private static final Logger LOG = System.getLogger(Overlay.class.getName());

    /// Opens streams to other nodes, which give them to [Overlay#receive] there.
    public interface Streams {
        /// May take long; packets wait, and are dropped at a bound.
        OutputStream open(String node) throws IOException;
    }

    private record Machine(GuestLink link, int mtu) {}

    private final Tun host;
    private final int own;
    private final Function<InetAddress, Route> ways;
    private final Streams streams;
    private final Map<Integer, Machine> machines = new ConcurrentHashMap<>();
    private final Map<String, PacketQueue> nodes = new ConcurrentHashMap<>();
    private final AtomicLong dropped = new AtomicLong();
    private final Thread reader = Thread.ofPlatform().daemon().name("packets").unstarted(this::read);
    private volatile BiPredicate<InetAddress, InetAddress> forbidden = (_, _) -> false;

    private volatile Predicate<InetAddress> cutOff = _ -> false;

    private Overlay(Tun host, InetAddress own, Function<InetAddress, Route> ways, Streams streams) {
        this.host = host;
        this.own = Packet.number(own);
        this.ways = ways;
        this.streams = streams;
    }

    /// @param host is closed with this
    /// @param own address of this node, by which its programs speak with virtual machines
    /// @param ways is asked for each packet, so it must answer at once
    public static Overlay start(Tun host, InetAddress own, Function<InetAddress, Route> ways, Streams streams) {
        var overlay = new Overlay(host, own, ways, streams);
        overlay.reader.start();
        return overlay;
    }

    /// Connects a virtual machine. It is reached here until the link is closed.
    ///
    /// @param socket where QEMU listens, now or later
    public GuestLink connect(Path socket, Lease lease) throws IOException {
        GuestLink link = GuestLink.start(
                socket, lease, this::fromMachine, closed -> machines.values().removeIf(one -> one.link == closed));
        machines.put(Packet.number(lease.address()), new Machine(link, lease.mtu()));
        return link;
    }

    /// Routes a VM's packets as if it were not connected here, beginning with those that its link has recorded.
    public void disconnect(GuestLink link) {
        machines.values().removeIf(one -> one.link == link);
        link.divert(packet -> {
            if (!pass(packet)) {
                drop();
            }
        });
    }

    /// Packets that nobody could have, or that nobody may send.
    public long dropped() {
        return dropped.get();
    }

    private void drop() {
        dropped.incrementAndGet();
    }

    private void read() {
        ByteBuffer packet = ByteBuffer.allocateDirect(Packet.LARGEST);
        try {
            while (host.read(packet.clear())) {
                if (Packet.whole(packet)) {
                    fromHost(packet);
                }
            }
        } catch (IOException e) {
            LOG.log(Level.ERROR, "VMs are no longer reachable from this host: {0}", e.getMessage());
        }
    }

    private void fromHost(ByteBuffer packet) {
        // What is the host's own never comes back to it.
        if (!deliver(packet) && !pass(packet)) {
            drop();
        }
    }

    /// Keeps VMs from opening connections to other VMs, which the host's firewall does not see.
    ///
    /// @param rule whether a source may not reach a destination
    public void forbid(BiPredicate<InetAddress, InetAddress> rule) {
        forbidden = rule;
    }

    /// Drops all that some VMs send to or through this host.
    ///
    /// @param rule whether the host's firewall may lack the rules for a source
    public void cutOff(Predicate<InetAddress> rule) {
        cutOff = rule;
    }

    private boolean isForbidden(ByteBuffer packet) {
        return !Packet.continuesTcp(packet)
                && (machines.containsKey(Packet.destination(packet)) || !(way(packet) instanceof Route.Local))
                && forbidden.test(Packet.address(Packet.source(packet)), Packet.address(Packet.destination(packet)));
    }

    private void fromMachine(ByteBuffer packet) {
        if (isForbidden(packet)) {
            drop();
            return;
        }
        if (deliver(packet) || pass(packet)) {
            return;
        }
        if (way(packet) instanceof Route.Local) {
            toHost(packet);
        } else {
            drop();
        }
    }

    /// A virtual machine that has moved on is followed; a node that does not know yet sends its packets here.
    private void fromNode(ByteBuffer packet) {
        if (way(Packet.source(packet)) instanceof Route.Local || machines.containsKey(Packet.source(packet))) {
            drop();
        } else if (Packet.destination(packet) == own) {
            toHost(packet);
        } else if (!deliver(packet) && !(Packet.hop(packet) && pass(packet))) {
            drop();
        }
    }

    private Route way(ByteBuffer packet) {
        return way(Packet.destination(packet));
    }

    private Route way(int address) {
        return ways.apply(Packet.address(address));
    }

    private void toHost(ByteBuffer packet) {
        if (cutOff.test(Packet.address(Packet.source(packet))) || !host.write(packet)) {
            drop();
        }
    }

    /// @return whether the packet is for a virtual machine here
    private boolean deliver(ByteBuffer packet) {
        Machine machine = machines.get(Packet.destination(packet));
        if (machine == null) {
            return false;
        }
        if (packet.remaining() <= machine.mtu) {
            machine.link.deliver(packet);
        } else {
            drop();
            Packet.tooLarge(packet, machine.mtu).ifPresent(this::back);
        }
        return true;
    }

    /// Leads an error to whom it concerns.
    private void back(ByteBuffer error) {
        if (Packet.destination(error) == own) {
            toHost(error);
        } else if (!deliver(error)) {
            pass(error);
        }
    }

    /// @return whether the packet is for another node; it may find no room
    private boolean pass(ByteBuffer packet) {
        if (!(way(packet) instanceof Route.Node(String name))) {
            return false;
        }
        if (!nodes.computeIfAbsent(name, this::begin).offer(packet)) {
            drop();
        }
        return true;
    }

    private PacketQueue begin(String node) {
        var queue = new PacketQueue(node, streams);
        Thread.ofVirtual().name("packets-" + node).start(queue);
        return queue;
    }

    /// Receives packets from another node until the stream ends. The stream outlives this overlay if that is closed
    /// and replaced, because the sender does not know about it.
    ///
    /// @param current has the next packet; gives null while there is none, and packets are dropped
    /// @throws IOException if the stream breaks, or has anything else than packets
    public static void receive(InputStream stream, Supplier<Overlay> current) throws IOException {
        var data = new DataInputStream(new BufferedInputStream(stream, 1 << 16));
        byte[] packet = new byte[Packet.LARGEST];
        while (true) {
            int length;
            try {
                length = data.readUnsignedShort();
            } catch (EOFException e) {
                return;
            }
            data.readFully(packet, 0, length);
            ByteBuffer whole = ByteBuffer.wrap(packet, 0, length);
            if (!Packet.whole(whole)) {
                throw new IOException("A node sent an invalid packet");
            }
            Overlay here = current.get();
            if (here != null) {
                here.fromNode(whole);
            }
        }
    }

    /// Ends the ways to other nodes and to this host. Links of machines are closed by who made them.
    @Override
    public void close() {
        host.close();
        nodes.values().forEach(PacketQueue::close);
    }
}
