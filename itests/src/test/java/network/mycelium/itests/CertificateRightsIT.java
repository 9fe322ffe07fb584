package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.identity.provider.HostileMember;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks the two tables of rights in docs/security.md against a node that runs every component with a protocol. A
/// guest and a member of each access level send a harmless request by each protocol.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("consensus")
@Tag("smoke")
class CertificateRightsIT {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final int JOB_LOOKUP = 3;
    private static final int JOB_RESUME = 5;
    private static final List<Access> CERTIFICATES =
            List.of(Access.RESTRICTED, Access.READ_ONLY, Access.LIMITED, Access.STANDARD);

    /// By the first protocol and the request of a row.
    private static final Map<String, Probe> PROBES = Map.ofEntries(
            entry("/mycelium/audit/1.0.0 the heads of the caller's own audit log", tell()),
            entry("/mycelium/blobs/1.0.0 signed bundles and indexes, by their hashes", tell()),
            entry("/mycelium/bft/EPOCH/1.0.0 follow the validators' decisions", tell()),
            entry("/mycelium/bft/beginning/1.0.0 the state with which an epoch began", tell(new byte[32])),
            entry("/mycelium/bft/requests/1.0.0 propose; request a fencing lease", tell()),
            entry("/mycelium/spores/1.0.0 read and watch keys", ask(message(4, new ProtoWriter()), "the access")),
            entry(
                    "/mycelium/spores/1.0.0 write keys, take locks",
                    ask(message(1, new ProtoWriter().message(1, new ProtoWriter().varint(1, 5_000))), "the access")),
            entry("/mycelium/spores/1.0.0 transfer the leadership", ask(message(5, new ProtoWriter()), "the access")),
            entry(
                    "/mycelium/raft/GROUP/1.0.0 take part in the Raft group",
                    (member, stream) ->
                            tell((member.id() + "#00000000").getBytes(UTF_8)).isServed(member, stream)),
            entry(
                    "/mycelium/latent/1.0.0 read and publish service records",
                    ask(new ProtoWriter().text(5, "any").toBytes())),
            entry("/mycelium/ipfs/replicas/1.0.0 read the list of replicas", ask(message(2, new ProtoWriter()))),
            entry("/mycelium/ipfs/replicas/1.0.0 publish own pins", ask(message(3, new ProtoWriter()))),
            entry(
                    "/mycelium/ipfs/names/1.0.0 exchange IPNS records; read and change mutable files",
                    ask(new byte[0], "standard access")),
            entry("/mycelium/ipfs/providers/1.0.0 find and announce blocks", tell()),
            entry("/ipfs/bitswap/1.2.0 hand over own blocks; only standard members are sent all", tell()),
            entry(
                    "/mycelium/tcp/1 connect to a service",
                    ask(new ProtoWriter()
                            .text(1, "none")
                            .varint(3, 80)
                            .bytes(7, new byte[4])
                            .toBytes())),
            entry("/mycelium/federation/member/1 follow a bridge; open streams to other networks", ask(new byte[0])),
            entry("/mycelium/federation/move/1 forward the ticket of a node that moves here", ask(new byte[0])),
            entry("/mycelium/packets/1 send packets to a VM", tell()),
            entry("/mycelium/market/1 offer and request capacity; broker, except for guests", ask(new byte[0])),
            entry(
                    "/mycelium/market-query/1 read the offers and the queue",
                    ask(new ProtoWriter().varint(1, 1).toBytes(), "a guest")),
            entry("/mycelium/market-query/1 read rounds and grants", ask(new byte[0], "a guest")),
            entry("/mycelium/packet/1 send and relay signed packets", tell()),
            entry(
                    "/mycelium/job/1 run a task",
                    ask(new ProtoWriter().varint(1, JOB_RESUME).toBytes())),
            entry(
                    "/mycelium/job/1 read and store cached results",
                    ask(new ProtoWriter().varint(1, JOB_LOOKUP).toBytes())),
            entry("/mycelium/capsules/1 list and download capsules", ask(new byte[0])),
            entry("/mycelium/series/1 read and replicate time series", ask(new byte[0], "Only members")),
            entry("/mycelium/alerts/1 read alerts; report the caller's own", ask(new byte[0])),
            entry(
                    "/mycelium/alert-channels/1 read the status of deliveries",
                    (_, stream) -> stream.input().read() >= 0),
            entry("/mycelium/stream/1 list and read streams", (_, stream) -> {
                Delimited.write(stream, message(1, new ProtoWriter()));
                stream.closeWrite();
                String response = new String(stream.input().readAllBytes(), ISO_8859_1);
                return !response.isEmpty() && !response.contains("read-only access");
            }),
            entry("/mycelium/images/1 download images", tell()),
            entry("/mycelium/image-blobs/1 download images in chunks", tell()),
            entry("/mycelium/volume/1 write to a copy of a replicated volume", ask(new byte[0])),
            entry("/mycelium/container/1 read a container's log", ask(container("[]"), "access, and")),
            entry(
                    "/mycelium/container/1 run a program in a container; control a VM",
                    ask(container("[\"true\"]"), "access, and")),
            entry(
                    "/mycelium/ram/1.0.0 keep a standby of a VM",
                    ask(
                            message(
                                    1,
                                    new ProtoWriter()
                                            .text(1, "none")
                                            .varint(2, 1)
                                            .bytes(5, new byte[32])),
                            "standard access")));

    @TempDir
    static Path temp;

    private final Map<Access, HostileMember> members = new EnumMap<>(Access.class);
    private HostileMember guest;
    private TestNetwork network;
    private NodeProcess founder;
    private PeerId server;

    private interface Probe {
        /// @throws IOException if the node resets the stream
        boolean isServed(HostileMember member, Stream stream) throws IOException;
    }

    /// A handler that accepts the caller reads to the end of the stream, and closes it in good order.
    private static Probe tell(byte[]... messages) {
        return (member, stream) -> {
            for (byte[] message : messages) {
                Delimited.write(stream, message);
            }
            stream.closeWrite();
            stream.input().readAllBytes();
            return true;
        };
    }

    /// A handler that accepts the caller sends a response without the text of a refusal.
    private static Probe ask(byte[] request, String refusal) {
        return (member, stream) -> {
            Delimited.write(stream, request);
            String response = new String(stream.input().readAllBytes(), ISO_8859_1);
            return !response.isEmpty() && !response.contains(refusal);
        };
    }

    /// For a handler that resets the stream to refuse.
    private static Probe ask(byte[] request) {
        return (member, stream) -> {
            Delimited.write(stream, request);
            return stream.input().read() >= 0;
        };
    }

    private static byte[] message(int field, ProtoWriter content) {
        return new ProtoWriter().message(field, content).toBytes();
    }

    private static byte[] container(String command) {
        return "{\"container\":\"none\",\"command\":%s,\"tail\":1,\"follow\":false}"
                .formatted(command)
                .getBytes(UTF_8);
    }

    @BeforeAll
    void start() throws Exception {
        network = new TestNetwork(temp);
        founder = network.founder();
        server = PeerId.parse(TestNetwork.peer(founder));
        for (Access access : CERTIFICATES) {
            var member = new HostileMember(temp.resolve(access.text()));
            members.put(access, member);
            member.join(
                    founder.send("network", "invite", "--access", access.text())
                            .ok()
                            .out()
                            .strip(),
                    access.text());
            await().atMost(SOON).until(() -> member.hears(server));
        }
        guest = new HostileMember(temp.resolve("guest"));
        guest.join(founder.send("network", "invite", "--guest").ok().out().strip(), "guest");
        await().atMost(SOON).until(() -> guest.hears(server));
        for (String name : List.of("second", "third")) {
            try (var validator = new HostileMember(temp.resolve(name))) {
                validator.join(founder.send("network", "invite").ok().out().strip(), name);
            }
        }
        network.amend(List.of(founder), "rule", "trust", "quorum", "--validators", "founder,standard,second,third");
        founder.send("node", "config", "network.mycelium.libp2p.nat", "relay=always")
                .ok();
        for (String component : List.of(
                "nat",
                "bft",
                "spores",
                "ipfs",
                "containers",
                "ram",
                "trust",
                "market",
                "federation",
                "mesh",
                "simulate",
                "jobs",
                "wasm",
                "telemetry",
                "models")) {
            founder.send("component", "load", component).ok();
        }
    }

    @AfterAll
    void stop() throws Exception {
        members.values().forEach(HostileMember::close);
        guest.close();
        network.close();
    }

    /// The cells of the table whose header begins so.
    private static List<List<String>> table(String header) throws IOException {
        return Files.readAllLines(ForeignPeers.checkout().resolve("docs/security.md")).stream()
                .dropWhile(line -> !line.startsWith(header))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> List.of(line.substring(1, line.length() - 1).split("\\|", -1)).stream()
                        .map(String::strip)
                        .toList())
                .toList();
    }

    private static List<String> code(String cell) {
        return CODE.matcher(cell).results().map(found -> found.group(1)).toList();
    }

    /// The protocols that the node offers, by the names that the page has for them.
    private Map<String, String> offered() throws IOException {
        return rows(founder, "p2p", "protocols").stream()
                .map(row -> row.getString("protocol"))
                .collect(Collectors.toMap(
                        name -> name.replaceFirst("bft/[0-9a-f]{64}", "bft/EPOCH")
                                .replaceFirst("raft/[^/]+", "raft/GROUP"),
                        name -> name));
    }

    private boolean isServed(HostileMember member, String protocol, Probe probe) throws IOException {
        try (Stream stream = member.open(server, protocol)) {
            stream.timeout(SOON);
            return probe.isServed(member, stream);
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            return false;
        }
    }

    /// What the node prints when a member runs a command there.
    private String run(HostileMember member, String command) throws IOException {
        var words = new ProtoWriter();
        List.of(command.split(" ")).forEach(word -> words.text(1, word));
        try (Stream stream = member.open(server, "/mycelium/shell/1.0.0")) {
            stream.timeout(SOON);
            Delimited.write(stream, words.toBytes());
            return new String(stream.input().readAllBytes(), ISO_8859_1);
        }
    }

    private void assertRequires(SoftAssertions softly, String command, Access least) throws IOException {
        String refusal = "%s requires %s.".formatted(command.replace(' ', ':'), least.text());
        softly.assertThat(run(guest, command + " --help"))
                .as("%s by a guest", command)
                .contains(refusal);
        for (Access certificate : CERTIFICATES) {
            // On another node a standard member has limited access.
            boolean allowed = least.compareTo(certificate) <= 0 && least.compareTo(Access.LIMITED) <= 0;
            String output = run(members.get(certificate), command + " --help");
            softly.assertThat(output)
                    .as("%s by a %s member", command, certificate.text())
                    .contains(allowed ? "Usage:" : refusal);
        }
    }

    @Test
    void each_protocol_requires_the_access_that_the_page_and_its_command_state() throws Exception {
        List<List<String>> table = table("| protocol | request |");
        List<String> listed = table.stream()
                .flatMap(row -> code(row.getFirst()).stream())
                .distinct()
                .toList();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(offered().keySet()).containsExactlyInAnyOrderElementsOf(listed));
        Map<String, String> offered = offered();
        var softly = new SoftAssertions();
        List<String> probed = new ArrayList<>();
        for (List<String> row : table) {
            Access least = Access.parse(row.get(2));
            String name = code(row.getFirst()).getFirst() + " " + row.get(1);
            Optional<Probe> probe = Optional.ofNullable(PROBES.get(name));
            softly.assertThat(probe.isPresent() || least == Access.RESTRICTED)
                    .as("a probe for " + name)
                    .isTrue();
            for (String protocol : probe.isEmpty() ? List.<String>of() : code(row.getFirst())) {
                probed.add(name);
                softly.assertThat(isServed(guest, offered.get(protocol), probe.get()))
                        .as("%s (%s) by a guest", protocol, row.get(1))
                        .isEqualTo(least == Access.RESTRICTED || row.get(4).equals("yes"));
                for (Access certificate : CERTIFICATES) {
                    softly.assertThat(isServed(members.get(certificate), offered.get(protocol), probe.get()))
                            .as("%s (%s) by a %s member", protocol, row.get(1), certificate.text())
                            .isEqualTo(certificate.compareTo(least) >= 0);
                }
            }
            for (String command : code(row.get(3))) {
                assertRequires(softly, command, least);
            }
        }
        softly.assertThat(probed).containsAll(PROBES.keySet());
        softly.assertAll();
    }

    @Test
    void each_group_of_commands_requires_the_access_that_the_page_states() throws Exception {
        List<Access> columns = List.of(Access.READ_ONLY, Access.LIMITED, Access.STANDARD, Access.FULL);
        List<List<String>> table = table("| group | read-only |");
        assertThat(table).isNotEmpty();
        var softly = new SoftAssertions();
        for (List<String> row : table) {
            for (int column = 0; column < columns.size(); column++) {
                for (String command : code(row.get(column + 1))) {
                    assertRequires(softly, code(row.getFirst()).getFirst() + " " + command, columns.get(column));
                }
            }
        }
        softly.assertAll();
    }
}
