package network.mycelium.ipfs.gateway.dns;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Asks recursive resolvers for TXT records, on the calling thread. The resolvers of dnsjava are not used, because
/// their selector thread would outlive the bundle. Thread-safe.
final class DnsClient {
    private static final int PORT = 53;
    private static final int MAX_DATAGRAM = 4_096;
    private static final int ATTEMPTS = 2;
    private static final Duration MAX_WAIT = Duration.ofSeconds(3);
    private static final Path HOST_RESOLVERS = Path.of("/etc/resolv.conf");

    private final List<InetSocketAddress> configured;

    /// @param resolvers empty for those of the host
    DnsClient(List<InetSocketAddress> resolvers) {
        this.configured = List.copyOf(resolvers);
    }

    /// Read for each lookup, since the host's resolvers change with its network.
    private List<InetSocketAddress> resolvers() throws IOException {
        if (!configured.isEmpty() || !Files.exists(HOST_RESOLVERS)) {
            return configured;
        }
        try {
            return Files.readAllLines(HOST_RESOLVERS).stream()
                    .map(line -> line.strip().split("\\s+"))
                    .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                    .map(words -> new InetSocketAddress(InetAddress.ofLiteral(words[1]), PORT))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new IOException("%s has an invalid nameserver: %s".formatted(HOST_RESOLVERS, e.getMessage()), e);
        }
    }

    /// Returns the answer section, which includes any CNAME records. It is empty if the name does not exist.
    ///
    /// @throws IOException if no resolver answered
    List<Record> txt(Name name, Duration timeout) throws IOException {
        List<InetSocketAddress> resolvers = resolvers();
        if (resolvers.isEmpty()) {
            throw new IOException("this host has no DNS resolver; set dnslink.resolvers");
        }
        int tries = ATTEMPTS * resolvers.size();
        int millis = Math.clamp(timeout.toMillis() / tries, 1, (int) MAX_WAIT.toMillis());
        List<String> failures = new ArrayList<>();
        for (int i = 0; i < tries; i++) {
            InetSocketAddress resolver = resolvers.get(i % resolvers.size());
            try {
                return ask(resolver, Message.newQuery(Record.newRecord(name, Type.TXT, DClass.IN)), millis);
            } catch (IOException e) {
                failures.add(e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage());
            }
        }
        throw new IOException("the DNS lookup of %s failed: %s"
                .formatted(name, String.join("; ", failures.stream().distinct().toList())));
    }

    private static List<Record> ask(InetSocketAddress resolver, Message query, int millis) throws IOException {
        Message answer = overUdp(resolver, query, millis);
        if (answer.getHeader().getFlag(Flags.TC)) {
            answer = overTcp(resolver, query, millis);
        }
        if (answer.getRcode() != Rcode.NOERROR && answer.getRcode() != Rcode.NXDOMAIN) {
            throw new IOException("the resolver answered " + Rcode.string(answer.getRcode()));
        }
        return answer.getSection(Section.ANSWER);
    }

    private static boolean isAnswer(Message answer, Message query) {
        return answer.getHeader().getID() == query.getHeader().getID()
                && answer.getHeader().getFlag(Flags.QR)
                && query.getQuestion().equals(answer.getQuestion());
    }

    private static Message overUdp(InetSocketAddress resolver, Message query, int millis) throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(resolver);
            byte[] wire = query.toWire();
            socket.send(new DatagramPacket(wire, wire.length));
            long end = System.nanoTime() + Duration.ofMillis(millis).toNanos();
            for (long left = millis;
                    left > 0;
                    left = Duration.ofNanos(end - System.nanoTime()).toMillis()) {
                socket.setSoTimeout((int) left);
                var packet = new DatagramPacket(new byte[MAX_DATAGRAM], MAX_DATAGRAM);
                socket.receive(packet);
                var answer = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
                if (isAnswer(answer, query)) {
                    return answer;
                }
            }
            throw new SocketTimeoutException("the resolver did not answer in time");
        }
    }

    private static Message overTcp(InetSocketAddress resolver, Message query, int millis) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(resolver, millis);
            socket.setSoTimeout(millis);
            byte[] wire = query.toWire();
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(2 + wire.length)
                            .putShort((short) wire.length)
                            .put(wire)
                            .array());
            var in = new DataInputStream(socket.getInputStream());
            var answer = new Message(in.readNBytes(in.readUnsignedShort()));
            if (!isAnswer(answer, query)) {
                throw new IOException("the resolver answered another question");
            }
            return answer;
        }
    }
}
