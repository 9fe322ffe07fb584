package network.mycelium.identity.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.identity.Charters;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.exchange.StatementExchange;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.membership.CertificateTerms;
import network.mycelium.identity.provider.membership.NewNetwork;
import network.mycelium.identity.provider.view.CharterView;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.node.command.Access;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What comparing costs where nothing is new, which is nearly always.
@Timeout(300)
class IdleComparisonTest {
    private static final int MEMBERS = 500;

    @TempDir
    Path temp;

    private final Envelopes founder = Keys.envelopes(1);
    private final NewNetwork founded = NewNetwork.make("n", Key.of(founder.self()), Instant.now(), false);
    private final AtomicInteger compared = new AtomicInteger();

    private NetworkDocuments documents(String name) throws Exception {
        Path folder = Files.createDirectories(temp.resolve(name));
        return new NetworkDocuments(
                Document.genesis(founded.genesis()), folder, new NodeSigner(founder), InstantSource.system(), List::of);
    }

    private static List<byte[]> certificates(NetworkDocuments documents, Envelopes founder) {
        Charters.Charter charter = documents.read(holding -> CharterView.shown(holding.tip()));
        var forger = new Forger(documents.genesis().hash().toString());
        List<byte[]> items = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            Key key = new Key(Hash.sha256(("member " + i).getBytes(UTF_8)));
            byte[] body = new CertificateTerms(Access.STANDARD, List.of("hypha"), Map.of())
                    .certificate(1, key, "member-" + i)
                    .toBytes();
            Register register = Register.member(NodeSigner.peer(key).toString());
            items.add(forger.statement(register, charter, 1, 1, body, founder));
        }
        return items;
    }

    @Test
    void two_that_hold_the_same_say_so_in_a_few_bytes() throws Exception {
        NetworkDocuments one = documents("one");
        NetworkDocuments other = documents("other");
        one.takeAll(certificates(one, founder), Sender.DISK);
        try (var network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL)) {
            MemoryHost first = network.host(founder.self());
            MemoryHost second = network.host(Keys.envelopes(2).self());
            first.handle(
                    StatementExchange.PROTOCOL,
                    new StatementExchange(first, one, compared::incrementAndGet, () -> false));
            var exchange = new StatementExchange(second, other, compared::incrementAndGet, () -> false);
            Connection connection = second.connect(first.id(), List.of());
            exchange.ask(first.id());
            await().until(() -> compared.get() == 2);
            assertThat(other.digest()).isEqualTo(one.digest());
            long before = connection.bytesIn() + connection.bytesOut();
            assertThat(before).isGreaterThan(MEMBERS * 100L);

            await().until(() -> {
                exchange.ask(first.id());
                return compared.get() >= 4;
            });
            assertThat(connection.bytesIn() + connection.bytesOut() - before).isLessThan(400);
        }
    }
}
