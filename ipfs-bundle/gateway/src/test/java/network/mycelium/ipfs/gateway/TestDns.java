package network.mycelium.ipfs.gateway;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;

/// A DNS resolver on loopback that knows the TXT records it was given. It fails for names that contain `broken`.
public final class TestDns implements AutoCloseable {
    public static final int TTL = 300;

    /// The names that it was asked for, in order.
    public final List<String> asked = new CopyOnWriteArrayList<>();

    private final Map<String, List<String>> records = new ConcurrentHashMap<>();
    private ServerSocket tcp;
    private DatagramSocket udp;

    private interface Exchange {
        void serve() throws IOException;
    }

    public TestDns() throws IOException {
        while (udp == null) {
            tcp = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
            try {
                udp = new DatagramSocket(address());
            } catch (BindException e) {
                // Both protocols need the same port.
                tcp.close();
            }
        }
        repeat(() -> {
            var packet = new DatagramPacket(new byte[512], 512);
            udp.receive(packet);
            packet.setData(
                    answer(Arrays.copyOf(packet.getData(), packet.getLength())).toWire(512));
            udp.send(packet);
        });
        repeat(() -> {
            try (Socket client = tcp.accept()) {
                var in = new DataInputStream(client.getInputStream());
                byte[] wire = answer(in.readNBytes(in.readUnsignedShort())).toWire();
                var out = new DataOutputStream(client.getOutputStream());
                out.writeShort(wire.length);
                out.write(wire);
            }
        });
    }

    private void repeat(Exchange exchange) {
        Thread.ofVirtual().start(() -> {
            try {
                while (!tcp.isClosed()) {
                    exchange.serve();
                }
            } catch (IOException e) {
                if (!tcp.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        });
    }

    private Message answer(byte[] wire) throws IOException {
        var message = new Message(wire);
        var name = message.getQuestion().getName();
        String text = name.toString(true);
        asked.add(text);
        message.getHeader().setFlag(Flags.QR);
        int missing = text.contains("broken") ? Rcode.SERVFAIL : Rcode.NXDOMAIN;
        message.getHeader().setRcode(records.containsKey(text) ? Rcode.NOERROR : missing);
        for (String value : records.getOrDefault(text, List.of())) {
            message.addRecord(new TXTRecord(name, DClass.IN, TTL, value), Section.ANSWER);
        }
        return message;
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(tcp.getInetAddress(), tcp.getLocalPort());
    }

    /// Sets the TXT records of `_dnslink.DOMAIN`.
    public void set(String domain, String... values) {
        records.put("_dnslink." + domain, List.of(values));
    }

    @Override
    public void close() throws IOException {
        tcp.close();
        udp.close();
    }
}
