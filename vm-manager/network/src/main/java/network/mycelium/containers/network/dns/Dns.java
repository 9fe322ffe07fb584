package network.mycelium.containers.network.dns;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import network.mycelium.containers.network.ServiceView;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;

/// Resolves names for the containers of a node, by UDP and TCP.
///
/// | name | answer |
/// |---|---|
/// | `web.default.svc.cluster.local`, or `web`, `web.default`, `web.default.svc` | the service's address |
/// | `web-1.web.default.svc.cluster.local` | that of one replica |
/// | an alias, or the host name `web-1`, in the namespace | the same |
/// | `_http._tcp.web.default.svc.cluster.local` | its port, as SRV |
/// | `web.default.svc.acme.internal` | the local address of another network's service |
/// | an address, backwards, in `in-addr.arpa` | the name |
///
/// Threading: thread-safe.
public final class Dns implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Dns.class.getName());
    /// What each client takes by UDP.
    private static final int PACKET = 512;
    /// Connections at once; further ones wait.
    private static final int MAX_CONNECTIONS = 128;
    /// A longer chain of external names is taken for a loop.
    private static final int MAX_ALIASES = 8;
    /// Milliseconds of silence after which a connection is closed.
    private static final int IDLE = 5_000;
    /// After an error such as too many open files.
    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(50);

    private final DnsSettings settings;
    private final Forwarder forwarder;
    private final DatagramSocket datagrams;
    private final ServerSocket server;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private final Map<String, ServiceView> services = new HashMap<>();
    private Set<String> foreign = Set.of();
    private volatile Zone zone;
    private volatile BiPredicate<InetAddress, InetAddress> hidden = (_, _) -> false;

    /// @throws IOException if its address and port are another's
    public Dns(DnsSettings settings) throws IOException {
        this.settings = settings;
        forwarder = new Forwarder(settings.resolvers());
        zone = new Zone(settings.domain(), services.values(), foreign);
        server = new ServerSocket();
        try {
            server.bind(settings.address());
            datagrams =
                    new DatagramSocket(new InetSocketAddress(settings.address().getAddress(), server.getLocalPort()));
        } catch (IOException e) {
            server.close();
            throw new IOException(
                    "Cannot resolve service names: %s is already in use".formatted(settings.address()), e);
        }
        Thread.ofVirtual().name("dns-udp").start(this::receive);
        Thread.ofVirtual().name("dns-tcp").start(this::accept);
    }

    /// Where it is asked.
    public InetSocketAddress address() {
        return (InetSocketAddress) server.getLocalSocketAddress();
    }

    /// Responds to some clients as if some services did not exist.
    ///
    /// @param rule whether a client may not learn of an address; it must not block
    public void hide(BiPredicate<InetAddress, InetAddress> rule) {
        hidden = rule;
    }

    /// Knows a service from now on as it is here.
    public synchronized void serve(ServiceView service) {
        services.put(service.key(), service);
        zone = new Zone(settings.domain(), services.values(), foreign);
    }

    /// Knows these services from now on, and no others.
    public synchronized void serveOnly(Collection<ServiceView> all) {
        services.clear();
        all.forEach(service -> services.put(service.key(), service));
        zone = new Zone(settings.domain(), services.values(), foreign);
    }

    /// As [#serveOnly(Collection)], with imported services.
    ///
    /// @param domains of other networks; no name below them is forwarded
    public synchronized void serveOnly(Collection<ServiceView> all, Set<String> domains) {
        foreign = Set.copyOf(domains);
        serveOnly(all);
    }

    /// @param service its [ServiceView#key()]
    public synchronized void drop(String service) {
        services.remove(service);
        zone = new Zone(settings.domain(), services.values(), foreign);
    }

    private void receive() {
        byte[] buffer = new byte[PACKET];
        while (!datagrams.isClosed()) {
            try {
                var packet = new DatagramPacket(buffer, buffer.length);
                datagrams.receive(packet);
                SocketAddress client = packet.getSocketAddress();
                byte[] asked = Arrays.copyOf(buffer, packet.getLength());
                answer(asked, packet.getAddress(), PACKET, answer -> send(answer, client));
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "Dropped a DNS query: {0}", e.getMessage());
            }
        }
    }

    private void send(byte[] answer, SocketAddress client) {
        try {
            datagrams.send(new DatagramPacket(answer, answer.length, client));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Dropped a DNS response: {0}", e.getMessage());
        }
    }

    /// Answers at once what is known here; others are asked on a thread of its own.
    private void answer(byte[] packet, InetAddress client, int limit, Consumer<byte[]> to) {
        Question question;
        try {
            question = Question.parse(packet);
        } catch (IOException e) {
            byte[] answer = Answer.malformed(packet);
            if (answer.length > 0) {
                to.accept(answer);
            }
            return;
        }
        Optional<Answer> known = lookUp(question, client);
        boolean others = !settings.resolvers().get().isEmpty();
        Optional<Name> external = known.flatMap(answer -> answer.alias(question.type()));
        Runnable work;
        if (external.isPresent()) {
            work = () -> to.accept(follow(known.get(), question.type(), client).to(question, limit, others));
        } else if (known.isEmpty() && others) {
            work = () -> to.accept(forward(question, packet, limit));
        } else {
            to.accept(known.orElse(Answer.of(Rcode.REFUSED)).to(question, limit, others));
            return;
        }
        if (limit == PACKET) {
            Thread.ofVirtual().name("dns-forward").start(work);
        } else {
            work.run();
        }
    }

    /// Adds the records of an external name, because the resolvers of containers do not follow a CNAME.
    private Answer follow(Answer first, int type, InetAddress client) {
        Answer all = first;
        try {
            for (int step = 0; step < MAX_ALIASES; step++) {
                Optional<Name> target = all.alias(type);
                if (target.isEmpty()) {
                    return all;
                }
                byte[] query = Message.newQuery(Record.newRecord(target.get(), type, DClass.IN))
                        .toWire();
                Optional<Answer> known = lookUp(Question.parse(query), client);
                if (known.isEmpty()) {
                    return settings.resolvers().get().isEmpty() ? all : all.then(resolve(query));
                }
                all = all.then(known.get());
                if (known.get().records().isEmpty()) {
                    return all;
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot resolve an external name: {0}", e.getMessage());
        }
        return Answer.of(Rcode.SERVFAIL);
    }

    private Answer resolve(byte[] query) throws IOException {
        var response = new Message(forwarder.byUdp(query));
        if (response.getHeader().getFlag(Flags.TC)) {
            response = new Message(forwarder.byTcp(query));
        }
        return new Answer(response.getRcode(), response.getSection(Section.ANSWER), List.of());
    }

    private Optional<Answer> lookUp(Question question, InetAddress client) {
        try {
            return zone.answer(question, client, address -> hidden.test(client, address));
        } catch (TextParseException e) {
            LOG.log(Level.WARNING, "{0} refers to a name that is invalid in DNS: {1}", question.name(), e.getMessage());
            return Optional.of(Answer.of(Rcode.SERVFAIL));
        }
    }

    private byte[] forward(Question question, byte[] packet, int limit) {
        try {
            return limit == PACKET ? forwarder.byUdp(packet) : forwarder.byTcp(packet);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Nobody resolves {0}: {1}", question.name(), e.getMessage());
            return Answer.of(Rcode.SERVFAIL).to(question, limit, true);
        }
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                connections.acquire();
                Socket client = server.accept();
                Thread.ofVirtual().name("dns-client").start(() -> serve(client));
            } catch (IOException e) {
                connections.release();
                LOG.log(Level.DEBUG, "A DNS connection failed: {0}", e.getMessage());
                LockSupport.parkNanos(PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.setSoTimeout(IDLE);
            var in = new DataInputStream(client.getInputStream());
            var out = new DataOutputStream(client.getOutputStream());
            while (true) {
                byte[] asked = Forwarder.read(in);
                byte[][] answer = new byte[1][];
                answer(asked, client.getInetAddress(), 0xffff, bytes -> answer[0] = bytes);
                if (answer[0] == null) {
                    return;
                }
                Forwarder.write(out, answer[0]);
            }
        } catch (EOFException e) {
            // It has no more questions.
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "A DNS client disconnected: {0}", e.getMessage());
        } finally {
            connections.release();
        }
    }

    @Override
    public void close() throws IOException {
        datagrams.close();
        server.close();
    }
}
