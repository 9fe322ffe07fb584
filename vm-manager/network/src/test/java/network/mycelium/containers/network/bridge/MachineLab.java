package network.mycelium.containers.network.bridge;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.containers.machines.link.GuestLink;
import network.mycelium.containers.machines.link.Lease;
import network.mycelium.containers.machines.link.Overlay;
import network.mycelium.containers.machines.link.Route;
import network.mycelium.containers.machines.link.Tun;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Laboratory;

/// Nodes on hosts of their own, and one virtual machine: a further host behind a cable such as QEMU has. Its programs
/// and connections stay while the cable goes from node to node, as they do when its memory goes.
final class MachineLab implements AutoCloseable {
    static final InetAddress MACHINE = InetAddress.ofLiteral("10.96.5.16");
    private static final InetAddress ROUTER = InetAddress.ofLiteral("10.96.0.1");

    final Laboratory laboratory;
    final List<NodeNetwork> networks = new ArrayList<>();
    private final List<Overlay> overlays = new CopyOnWriteArrayList<>();
    private final Path socket;
    private final Tun card;
    private final ServerSocketChannel qemu;
    private final int mtu;
    private volatile int place;
    private GuestLink link;
    private SocketChannel cable;

    MachineLab(Path folder, int nodes, int mtu) throws IOException {
        this.mtu = mtu;
        socket = folder.resolve("net");
        laboratory = new Laboratory(folder, nodes + 1);
        for (int i = 0; i < nodes; i++) {
            add(i);
        }
        card = machine().call(() -> Tun.open("card"));
        machine().run("ip", "addr", "add", MACHINE.getHostAddress() + "/32", "dev", "card");
        machine().run("ip", "link", "set", "card", "mtu", Integer.toString(mtu), "up");
        machine().run("ip", "link", "set", "eth0", "down");
        machine().run("ip", "route", "add", "default", "dev", "card");
        qemu = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        Thread.ofPlatform().daemon().start(this::serve);
        Thread.ofPlatform().daemon().start(this::send);
        move(0);
    }

    Host machine() {
        return laboratory.hosts().getLast();
    }

    static InetAddress own(int node) {
        return NetworkSettings.NODES.address(node + 1);
    }

    private void add(int number) throws IOException {
        networks.add(new NodeNetwork(
                NetworkSettings.of("node" + number),
                new Tools(laboratory.host(number).prefix())));
        overlays.add(overlay(number));
    }

    private Overlay overlay(int number) throws IOException {
        NodeNetwork network = networks.get(number);
        Tun tun = laboratory.host(number).call(() -> Tun.open(network.machines()));
        network.machines(own(number), mtu).lead(Set.of(MACHINE));
        return Overlay.start(tun, own(number), address -> way(number, address), node -> open(node));
    }

    /// A node without the machine ends its part of the network, as when no machine is wanted, and begins anew.
    void renew(int node) throws IOException {
        overlays.get(node).close();
        overlays.set(node, overlay(node));
    }

    private Route way(int from, InetAddress address) {
        if (address.equals(MACHINE)) {
            return place == from ? Route.NOWHERE : new Route.Node(Integer.toString(place));
        }
        for (int i = 0; i < networks.size(); i++) {
            if (i != from && address.equals(own(i))) {
                return new Route.Node(Integer.toString(i));
            }
        }
        return Route.LOCAL;
    }

    private OutputStream open(String node) throws IOException {
        Pipe pipe = Pipe.open();
        Thread.ofVirtual().start(() -> {
            try (InputStream in = Channels.newInputStream(pipe.source())) {
                Overlay.receive(in, () -> overlays.get(Integer.parseInt(node)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return Channels.newOutputStream(pipe.sink());
    }

    Overlay overlayOf(int node) {
        return overlays.get(node);
    }

    /// Has the machine go on at another node.
    void move(int node) throws IOException {
        if (link != null) {
            link.close();
        }
        place = node;
        link = overlays.get(node)
                .connect(socket, new Lease("02:00:00:00:00:01", MACHINE, 16, ROUTER, ROUTER, "machine", mtu));
    }

    /// Records the machine's packets, as during its last pause on a node.
    ///
    /// @return forwards them from that node
    Runnable record() {
        GuestLink recording = link;
        Overlay overlay = overlays.get(place);
        recording.record(true);
        return () -> overlay.disconnect(recording);
    }

    /// What QEMU does with its network card and its cable: it takes one after the other.
    private void serve() {
        ByteBuffer frames = ByteBuffer.allocateDirect(1 << 18);
        while (qemu.isOpen()) {
            try (SocketChannel fresh = qemu.accept()) {
                plug(fresh);
                frames.clear();
                while (fresh.read(frames) >= 0) {
                    frames.flip();
                    while (frames.remaining() >= 4 && frames.remaining() >= 4 + frames.getInt(frames.position())) {
                        int length = frames.getInt() - 14;
                        card.write(frames.slice(frames.position() + 14, length));
                        frames.position(frames.position() + 14 + length);
                    }
                    frames.compact();
                }
            } catch (IOException e) {
                // The cable was pulled; the next one comes, unless the test has ended.
            }
        }
    }

    private synchronized void plug(SocketChannel fresh) {
        cable = fresh;
        notifyAll();
    }

    private synchronized SocketChannel cable() throws InterruptedException {
        while (cable == null || !cable.isOpen()) {
            wait();
        }
        return cable;
    }

    private void send() {
        ByteBuffer frame = ByteBuffer.allocateDirect(1 << 16);
        try {
            while (card.read(frame.clear().position(18))) {
                int length = frame.remaining() + 14;
                frame.putInt(0, length)
                        .putLong(4, 0x026d_6e6f_6465_0000L)
                        .putLong(10, 0)
                        .putShort(16, (short) 0x0800);
                while (frame.hasRemaining()) {
                    transmit(cable(), frame.position(0));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// A frame that a pulled cable did not take goes to the next one.
    private static void transmit(SocketChannel to, ByteBuffer frame) {
        try {
            while (frame.hasRemaining()) {
                to.write(frame);
            }
        } catch (IOException e) {
            frame.position(0);
        }
    }

    @Override
    public void close() throws IOException {
        link.close();
        overlays.forEach(Overlay::close);
        qemu.close();
        card.close();
        networks.forEach(NodeNetwork::close);
        laboratory.close();
    }
}
