package network.mycelium.containers.network.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Exposure;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Asked by dnsjava, which knows nothing of ours.
class DnsTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private Dns dns;

    @BeforeEach
    void begin() throws IOException {
        dns = new Dns(settings(List.of()));
        var replica = new Replica(
                "web-1",
                "a",
                Optional.of(LOOPBACK),
                Optional.of(InetAddress.ofLiteral("10.96.0.17")),
                true,
                1,
                0,
                1,
                Set.of());
        dns.serve(new ServiceView(
                "web",
                "shop",
                InetAddress.ofLiteral("10.96.0.16"),
                List.of(
                        new ServicePort("http", 80, 8080, Protocol.TCP),
                        new ServicePort("quic", 443, 443, Protocol.UDP)),
                EndpointPolicy.DEFAULT,
                Access.ALL,
                1,
                List.of(replica)));
    }

    @AfterEach
    void end() throws IOException {
        dns.close();
    }

    private static DnsSettings settings(List<InetSocketAddress> resolvers) {
        return new DnsSettings(new InetSocketAddress(LOOPBACK, 0), "cluster.local", resolvers);
    }

    private static Message ask(Dns server, String name, int type, boolean tcp) throws IOException {
        var resolver = new SimpleResolver(server.address());
        resolver.setTCP(tcp);
        resolver.setTimeout(Duration.ofSeconds(10));
        return resolver.send(Message.newQuery(Record.newRecord(Name.fromString(name + "."), type, DClass.IN)));
    }

    private List<String> answers(String name, int type) throws IOException {
        Message answer = ask(dns, name, type, false);
        assertThat(answer.getRcode()).as(name).isEqualTo(Rcode.NOERROR);
        assertThat(answer.getSection(Section.ANSWER)).allMatch(record -> record.getTTL() == 5);
        return answer.getSection(Section.ANSWER).stream()
                .map(Record::rdataToString)
                .toList();
    }

    private int code(String name) throws IOException {
        return ask(dns, name, Type.A, false).getRcode();
    }

    @Test
    void an_import_has_its_whole_name_only_and_its_domain_is_not_forwarded() throws IOException {
        var imported = new ServiceView(
                "web",
                "shop.svc.acme.internal",
                InetAddress.ofLiteral("10.96.0.32"),
                List.of(new ServicePort("http", 80, 80, Protocol.TCP)),
                EndpointPolicy.DEFAULT,
                Access.ALL,
                1,
                List.of(Replica.IMPORTED));
        dns.serveOnly(List.of(imported), Set.of("svc.acme.internal"));

        assertThat(answers("web.shop.svc.acme.internal", Type.A)).containsExactly("10.96.0.32");
        assertThat(answers("_http._tcp.web.shop.svc.acme.internal", Type.SRV))
                .containsExactly("0 1 80 web.shop.svc.acme.internal.");
        assertThat(answers("32.0.96.10.in-addr.arpa", Type.PTR)).containsExactly("web.shop.svc.acme.internal.");
        assertThat(code("web")).isEqualTo(Rcode.NXDOMAIN);
        assertThat(code("db.shop.svc.acme.internal")).isEqualTo(Rcode.NXDOMAIN);
        // This server has no resolver to forward to.
        assertThat(code("db.shop.svc.other.internal")).isEqualTo(Rcode.REFUSED);
    }

    @Test
    void services_and_replicas_have_names() throws Exception {
        // The replica's container has the address that asks, so its namespace need not be named.
        for (String name : List.of("web.shop.svc.cluster.local", "WEB.shop.svc", "web.shop", "web")) {
            assertThat(answers(name, Type.A)).as(name).containsExactly("10.96.0.16");
            assertThat(answers(name, Type.AAAA)).as(name).isEmpty();
        }
        assertThat(answers("web-1.web.shop.svc.cluster.local", Type.A)).containsExactly("10.96.0.17");
        assertThat(answers("_http._tcp.web.shop.svc.cluster.local", Type.SRV))
                .containsExactly("0 1 80 web.shop.svc.cluster.local.");
        assertThat(answers("web.shop.svc.cluster.local", Type.SRV)).hasSize(2);
        assertThat(answers("17.0.96.10.in-addr.arpa", Type.PTR)).containsExactly("web-1.web.shop.svc.cluster.local.");
        assertThat(answers("shop.svc.cluster.local", Type.A)).isEmpty();
        assertThat(code("nobody.shop.svc.cluster.local")).isEqualTo(Rcode.NXDOMAIN);
        assertThat(code("nobody")).isEqualTo(Rcode.NXDOMAIN);
        dns.drop("web.shop");
        assertThat(code("web.shop.svc.cluster.local")).isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void other_names_are_refused_or_forwarded() throws Exception {
        assertThat(code("web.example")).isEqualTo(Rcode.REFUSED);
        try (var front = new Dns(settings(List.of(dns.address())))) {
            assertThat(ask(front, "web.shop", Type.A, false).getSection(Section.ANSWER))
                    .hasSize(1);
            assertThat(ask(front, "web.shop", Type.A, true).getSection(Section.ANSWER))
                    .hasSize(1);
            assertThat(ask(front, "web.example", Type.A, false).getRcode()).isEqualTo(Rcode.REFUSED);
        }
        int nobody;
        try (var socket = new DatagramSocket(0, LOOPBACK)) {
            nobody = socket.getLocalPort();
        }
        try (var front = new Dns(settings(List.of(new InetSocketAddress(LOOPBACK, nobody))))) {
            assertThat(ask(front, "web.example", Type.A, false).getRcode()).isEqualTo(Rcode.SERVFAIL);
        }
    }

    @Test
    void more_than_a_datagram_takes_comes_by_tcp() throws Exception {
        List<ServicePort> ports = java.util.stream.IntStream.range(1, 60)
                .mapToObj(i -> new ServicePort("", i, i, Protocol.TCP))
                .toList();
        dns.serve(new ServiceView("many", "shop", LOOPBACK, ports, EndpointPolicy.DEFAULT, Access.ALL, 0, List.of()));
        assertThat(answers("many.shop.svc.cluster.local", Type.SRV)).hasSize(59);
    }

    @Test
    void whatever_comes_it_answers_on() {
        byte[] question = Message.newQuery(
                        Record.newRecord(Name.fromConstantString("web.shop.svc.cluster.local."), Type.ANY, DClass.IN))
                .toWire();
        Seeds.each(3, seed -> {
            var random = new Random(seed);
            try (var socket = new DatagramSocket()) {
                for (int i = 0; i < 2_000; i++) {
                    byte[] packet = Arrays.copyOf(question, random.nextInt(question.length + 30));
                    for (int damage = random.nextInt(4); damage > 0 && packet.length > 0; damage--) {
                        packet[random.nextInt(packet.length)] = (byte) random.nextInt();
                    }
                    check(packet);
                    if (i % 100 == 0) {
                        socket.send(new DatagramPacket(packet, packet.length, dns.address()));
                    }
                }
                assertThat(answers("web.shop.svc.cluster.local", Type.A)).hasSize(1);
            } catch (IOException e) {
                throw new AssertionError(e.getMessage(), e);
            }
        });
    }

    /// It is refused, or read as dnsjava reads it and answered with what dnsjava can read.
    private void check(byte[] packet) throws IOException {
        Question question;
        try {
            question = Question.parse(packet);
        } catch (IOException e) {
            byte[] answer = Answer.malformed(packet);
            if (answer.length > 0) {
                assertThat(new Message(answer).getRcode()).isEqualTo(Rcode.FORMERR);
            }
            return;
        }
        byte[] answer = new Zone("cluster.local", List.of(), Set.of())
                .answer(question, LOOPBACK, _ -> false)
                .orElse(Answer.of(Rcode.REFUSED))
                .to(question, 512, false);
        Message read = new Message(answer);
        assertThat(read.getQuestion().getType()).isEqualTo(question.type());
        assertThat(read.getHeader().getID()).isEqualTo(question.header().getID());
    }

    @Test
    void a_name_that_is_too_long_for_dns_fails_only_its_own_query() throws Exception {
        dns.serve(new ServiceView(
                "n".repeat(64),
                "shop",
                InetAddress.ofLiteral("10.96.0.99"),
                List.of(),
                EndpointPolicy.DEFAULT,
                Access.ALL,
                0,
                List.of()));
        assertThat(ask(dns, "99.0.96.10.in-addr.arpa", Type.PTR, false).getRcode())
                .isEqualTo(Rcode.SERVFAIL);
        assertThat(answers("web.shop", Type.A)).containsExactly("10.96.0.16");
    }

    private static ServiceView named(String name, int block, Exposure exposure, Replica... replicas) {
        var address = InetAddress.ofLiteral("10.96.%d.0".formatted(block));
        var port = new ServicePort("peer", 2380, 2380, Protocol.TCP);
        return new ServiceView(
                name,
                "shop",
                address,
                List.of(port),
                EndpointPolicy.DEFAULT,
                Access.ALL,
                2,
                List.of(replicas),
                exposure);
    }

    private static Exposure external(String name) {
        return new Exposure(List.of(), Map.of(), List.of(), List.of(), false, name, Optional.of(Map.of()));
    }

    @Test
    void a_headless_service_resolves_to_its_ready_replicas_also_by_an_alias() throws Exception {
        var first = InetAddress.ofLiteral("10.96.1.1");
        var planned = Map.of("db-0", first, "db-1", InetAddress.ofLiteral("10.96.1.2"));
        var exposure = new Exposure(List.of(), planned, List.of(), List.of("my_db", "web"), true, "", Optional.empty());

        dns.serve(named("db", 1, exposure));
        assertThat(answers("db", Type.A)).as("none is ready").containsExactly("10.96.1.1", "10.96.1.2");
        assertThat(answers("_peer._tcp.db", Type.SRV))
                .containsExactly(
                        "0 1 2380 db-0.db.shop.svc.cluster.local.", "0 1 2380 db-1.db.shop.svc.cluster.local.");

        dns.serve(named(
                "db",
                1,
                exposure,
                new Replica("db-0", "b", Optional.empty(), Optional.of(first), true, 1, 0, 1, Set.of())));
        assertThat(answers("my_db.shop.svc.cluster.local", Type.A)).containsExactly("10.96.1.1");
        assertThat(answers("db-1.db", Type.A)).containsExactly("10.96.1.2");
        assertThat(answers("db-1.shop.svc.cluster.local", Type.A)).containsExactly("10.96.1.2");
        assertThat(answers("web", Type.A)).as("a name wins over an alias").containsExactly("10.96.0.16");
    }

    @Test
    void an_external_name_comes_with_the_address_of_its_target() throws Exception {
        dns.serve(named("inner", 1, external("web.shop.svc.cluster.local")));
        dns.serve(named("literal", 2, external("192.0.2.7")));
        dns.serve(named("loop", 3, external("loop.shop.svc.cluster.local")));

        assertThat(answers("inner", Type.A)).containsExactly("web.shop.svc.cluster.local.", "10.96.0.16");
        assertThat(answers("inner", Type.AAAA)).containsExactly("web.shop.svc.cluster.local.");
        assertThat(answers("literal", Type.A)).containsExactly("192.0.2.7");
        assertThat(code("loop")).isEqualTo(Rcode.SERVFAIL);
        try (var other =
                new Dns(new DnsSettings(new InetSocketAddress(LOOPBACK, 0), "other", List.of(dns.address())))) {
            other.serve(named("far", 4, external("web.shop.svc.cluster.local")));
            assertThat(ask(other, "far.shop.svc.other", Type.A, false).getSection(Section.ANSWER))
                    .extracting(Record::rdataToString)
                    .containsExactly("web.shop.svc.cluster.local.", "10.96.0.16");
        }
    }

    @Test
    void a_container_learns_whom_to_ask() {
        assertThat(settings(List.of()).resolvConf("shop"))
                .startsWith("nameserver 127.0.0.1\nsearch shop.svc.cluster.local svc.cluster.local cluster.local\n");
    }

    @Test
    void the_resolvers_follow_the_hosts_file_and_read_it_once_a_second(@TempDir Path temp) throws IOException {
        Path file = temp.resolve("resolv.conf");
        var seconds = new AtomicLong();
        var resolvers = new HostResolvers(file, LOOPBACK, () -> TimeUnit.SECONDS.toNanos(seconds.get()));
        assertThat(resolvers.get()).isEmpty();

        Files.writeString(file, "# x\nnameserver 127.0.0.1\nnameserver 9.9.9.9\nsearch y");
        assertThat(resolvers.get()).isEmpty();
        seconds.incrementAndGet();
        assertThat(resolvers.get()).containsExactly(new InetSocketAddress("9.9.9.9", 53));

        Files.writeString(file, "nameserver fe80::1%gone0\r\nnameserver 192.168.1.1# router\r\n");
        seconds.incrementAndGet();
        assertThat(resolvers.get()).containsExactly(new InetSocketAddress("192.168.1.1", 53));
    }

    @ParameterizedTest
    @CsvSource({
        "web.shop.svc.cluster.local, A, NXDOMAIN",
        "web, A, NXDOMAIN",
        "web.shop, A, REFUSED",
        "web-1.web.shop.svc.cluster.local, A, NXDOMAIN",
        "_http._tcp.web.shop.svc.cluster.local, SRV, NXDOMAIN",
        "16.0.96.10.in-addr.arpa, PTR, REFUSED",
        "17.0.96.10.in-addr.arpa, PTR, REFUSED"
    })
    void a_hidden_service_is_like_one_that_does_not_exist(String name, String type, String code) throws IOException {
        dns.hide((client, _) -> !client.equals(LOOPBACK));
        assertThat(answers(name, Type.value(type))).isNotEmpty();

        dns.hide((client, _) -> client.equals(LOOPBACK));
        assertThat(ask(dns, name, Type.value(type), false).getRcode()).isEqualTo(Rcode.value(code));
    }
}
