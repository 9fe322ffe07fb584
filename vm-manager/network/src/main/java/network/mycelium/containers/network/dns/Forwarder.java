package network.mycelium.containers.network.dns;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.xbill.DNS.Header;

/// Asks the machine's resolvers what is not known here, and hands their answers on as they are.
final class Forwarder {
    /// Questions that wait for an answer at once; further ones fail.
    private static final int MAX = 256;
    /// Milliseconds for each resolver: a client asks again after five seconds.
    private static final int LIMIT = 2_000;
    /// What resolvers send by UDP, at most.
    private static final int PACKET = 4 << 10;

    private final Supplier<List<InetSocketAddress>> resolvers;
    private final Semaphore slots = new Semaphore(MAX);

    Forwarder(Supplier<List<InetSocketAddress>> resolvers) {
        this.resolvers = resolvers;
    }

    /// One way to ask a resolver.
    private interface Transport {
        byte[] ask(InetSocketAddress resolver, byte[] packet) throws IOException;
    }

    byte[] byUdp(byte[] packet) throws IOException {
        return ask(packet, Forwarder::udp);
    }

    byte[] byTcp(byte[] packet) throws IOException {
        return ask(packet, Forwarder::tcp);
    }

    /// @throws IOException if nobody answers
    private byte[] ask(byte[] packet, Transport way) throws IOException {
        if (!slots.tryAcquire()) {
            throw new IOException("More than %d concurrent DNS queries".formatted(MAX));
        }
        try {
            IOException last = new IOException("This host has no DNS resolvers");
            for (InetSocketAddress resolver : resolvers.get()) {
                try {
                    return way.ask(resolver, packet);
                } catch (IOException e) {
                    last = e;
                }
            }
            throw last;
        } finally {
            slots.release();
        }
    }

    /// A port of its own for each question, and only that resolver is heard: nobody else can easily answer.
    private static byte[] udp(InetSocketAddress resolver, byte[] packet) throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(resolver);
            socket.setSoTimeout(LIMIT);
            socket.send(new DatagramPacket(packet, packet.length));
            var answer = new DatagramPacket(new byte[PACKET], PACKET);
            do {
                socket.receive(answer);
            } while (answer.getLength() < Header.LENGTH || !Arrays.equals(answer.getData(), 0, 2, packet, 0, 2));
            return Arrays.copyOf(answer.getData(), answer.getLength());
        }
    }

    private static byte[] tcp(InetSocketAddress resolver, byte[] packet) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(resolver, LIMIT);
            socket.setSoTimeout(LIMIT);
            write(new DataOutputStream(socket.getOutputStream()), packet);
            return read(new DataInputStream(socket.getInputStream()));
        }
    }

    /// A message on TCP, after its length.
    static void write(DataOutputStream out, byte[] message) throws IOException {
        byte[] framed = new byte[2 + message.length];
        framed[0] = (byte) (message.length >>> Byte.SIZE);
        framed[1] = (byte) message.length;
        System.arraycopy(message, 0, framed, 2, message.length);
        out.write(framed);
    }

    /// @throws java.io.EOFException if there is none
    static byte[] read(DataInputStream in) throws IOException {
        byte[] message = new byte[in.readUnsignedShort()];
        in.readFully(message);
        return message;
    }
}
