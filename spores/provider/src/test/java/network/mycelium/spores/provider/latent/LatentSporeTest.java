package network.mycelium.spores.provider.latent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.node.health.HealthCheck.Finding;
import network.mycelium.spores.core.latent.Evidence;
import network.mycelium.spores.core.latent.LatentMessage;
import network.mycelium.spores.core.latent.LatentRecord;
import network.mycelium.spores.core.latent.LatentRecord.Opinion;
import network.mycelium.spores.core.latent.SignedRecord;
import network.mycelium.spores.core.latent.UnverifiedRecord;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Outcome;
import network.mycelium.trust.Standing;
import network.mycelium.trust.Trust;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LatentSporeTest {
    private static final Duration SOON = Duration.ofSeconds(90);

    private final SporeNetwork network = new SporeNetwork();

    @AfterEach
    void close() throws Exception {
        network.close();
    }

    private static LatentRecord record(SporeNetwork.Node at, PeerId of) {
        return at.spore.records().get(of).orElseThrow().record();
    }

    private static void awaitRecords(SporeNetwork.Node at, int count) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(at.spore.records().all()).hasSize(count));
    }

    private static void tell(SporeNetwork.Node from, SporeNetwork.Node to, byte[] message) throws IOException {
        try (Stream stream = from.host.open(to.host.id(), LatentExchange.PROTOCOL)) {
            stream.timeout(SOON);
            stream.write(message, 0, message.length);
            stream.closeWrite();
            // It ends once the other one has taken it.
            assertThat(stream.read(new byte[1], 0, 1)).isNegative();
        } catch (Libp2pException e) {
            // It was refused.
        }
    }

    @Test
    void all_know_what_each_tells_of_itself() throws IOException {
        var first = network.node();
        var second = network.node();
        network.roles.put(second.host.id(), Set.of("rhizomorph"));
        var third = network.node();
        awaitRecords(first, 3);
        awaitRecords(third, 3);
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(record(third, first.host.id()).rhizomorphs()).containsExactly(second.host.id()));
        LatentRecord told = record(third, first.host.id());
        assertThat(told.locations()).isEqualTo(first.addresses(first.host.id()));
        assertThat(told.health()).isEqualTo(100);
        assertThat(new MemberRouting(third.spore).findPeer(first.host.id())).isEqualTo(told.locations());
    }

    @Test
    void a_node_that_comes_late_learns_all_and_one_that_started_again_is_believed() throws Exception {
        byte[] seed = new byte[NodeKey.SEED_SIZE];
        var first = network.node();
        var before = network.node(seed);
        awaitRecords(first, 2);
        long number = record(first, before.host.id()).number();
        before.die();
        var again = network.node(seed);
        await().atMost(SOON)
                .until(() -> record(first, again.host.id()).number() > number
                        && record(again, again.host.id()).number() > number);
        assertThat(first.spore.records().evidence()).isEmpty();
        awaitRecords(again, 2);
    }

    @Test
    void who_tells_what_cannot_be_is_named_with_evidence_and_trusted_less() throws Exception {
        var victim = network.node();
        var liar = network.node();
        var witness = network.node();
        awaitRecords(witness, 3);
        SignedRecord good = witness.spore.records().get(victim.host.id()).orElseThrow();
        var trust = new RecordedTrust();
        new TamperWitness(witness.spore.records()).trust = trust;
        byte[] forged = good.envelope().clone();
        forged[forged.length - 1]++;
        tell(
                liar,
                witness,
                Delimited.frame(LatentMessage.of(List.of(new UnverifiedRecord(victim.host.id(), forged, 300)))
                        .toBytes()));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(witness.spore.records().evidence())
                        .singleElement()
                        .satisfies(found -> {
                            assertThat(found.evidence().kind()).isEqualTo(Evidence.Kind.SIGNATURE);
                            assertThat(found.evidence().said()).containsExactly(forged);
                        }));
        assertThat(trust.told.poll(30, TimeUnit.SECONDS))
                .startsWith(liar.host.id() + " ACCURACY WRONG latent record: it relayed a record of");
        Finding finding = new TamperCheck(witness.spore.records()).look();
        assertThat(finding.problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.problem())
                        .contains(liar.host.id().toString(), "sent 1 invalid records in the last hour"));
        assertThat(new TamperCheck(victim.spore.records()).look().problems()).isEmpty();
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(record(victim, witness.host.id()).opinions())
                                .containsExactly(new Opinion(liar.host.id(), 45)));
        assertThat(record(witness, victim.host.id())).isEqualTo(good.record());
    }

    @Test
    void streams_of_nonsense_and_of_many_at_once_harm_nobody() throws Exception {
        var attacked = network.node();
        var hostile = network.node();
        awaitRecords(attacked, 2);
        tell(hostile, attacked, "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        tell(hostile, attacked, new byte[] {(byte) 0xff, (byte) 0xff, (byte) 0xff, 0x7f});
        tell(
                hostile,
                attacked,
                Delimited.frame(new LatentMessage(new byte[3], Map.of(), List.of(), List.of(), List.of()).toBytes()));
        for (int i = 0; i < 50; i++) {
            // They are never finished; those over the bound are reset.
            Stream stream = hostile.host.open(attacked.host.id(), LatentExchange.PROTOCOL);
            try {
                stream.write(new byte[] {100}, 0, 1);
            } catch (Libp2pException e) {
                assertThat(i).isPositive();
            }
        }
        var third = network.node();
        awaitRecords(third, 3);
        awaitRecords(attacked, 3);
    }

    /// Asks until that home answers, each time for another service, so that no answer before counts.
    ///
    /// @return what the client says of its first answer
    private static String awaitAnswer(SporeNetwork.Node client, SporeNetwork.Node home) {
        return await().atMost(SOON)
                .until(
                        () -> {
                            client.spore.lookUp("service" + System.nanoTime());
                            return client.spore.source().orElseThrow();
                        },
                        source -> source.startsWith("answered by " + home.host.id()));
    }

    @Test
    void a_client_whose_home_dies_turns_to_a_member_that_the_home_named_in_its_digest() throws Exception {
        var home = network.node();
        var further = network.node();
        awaitRecords(home, 2);
        await().atMost(SOON)
                .until(() -> home.host
                        .peer(further.host.id())
                        .filter(peer -> peer.protocols().contains(LatentExchange.PROTOCOL))
                        .isPresent());
        // So the first answer is the home's, however long that takes.
        further.heard(false);
        var client = network.client();
        assertThat(awaitAnswer(client, home)).endsWith("(heard)");

        home.die();
        further.heard(true);
        assertThat(awaitAnswer(client, further)).endsWith("(latent)");
    }

    @Test
    void a_clock_that_is_hours_behind_makes_nobody_a_liar() throws Exception {
        var first = network.node();
        var behind = network.node();
        behind.ahead = Duration.ofHours(-3);
        awaitRecords(behind, 2);
        awaitRecords(first, 2);
        assertThat(behind.spore.records().evidence()).isEmpty();
    }

    private static final class RecordedTrust implements Trust {
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();

        @Override
        public Standing of(PeerId subject) {
            throw new AssertionError("nobody asks");
        }

        @Override
        public List<network.mycelium.trust.Evidence> evidence(PeerId subject) {
            return List.of();
        }

        @Override
        public List<PeerId> subjects() {
            return List.of();
        }

        @Override
        public boolean report(PeerId subject, Aspect aspect, Outcome outcome, String what) {
            return told.add("%s %s %s %s".formatted(subject, aspect, outcome, what));
        }
    }
}
