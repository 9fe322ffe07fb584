package network.mycelium.identity.provider.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import network.mycelium.identity.core.state.Pin;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.Keys;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.node.command.Access;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.Test;

class MembershipMessagesTest {
    private static final Schema MEMBERSHIP = Schema.of("mycelium/identity/v1/membership.proto");
    private static final Schema JOIN = Schema.of("mycelium/identity/v1/join.proto");
    private static final byte[] NETWORK =
            Hash.sha256("network".getBytes(StandardCharsets.UTF_8)).bytes();
    private static final byte[] BINDING =
            Hash.sha256("binding".getBytes(StandardCharsets.UTF_8)).bytes();
    private static final Envelopes ALICE = Keys.envelopes(1);
    private static final Envelopes BOB = Keys.envelopes(2);

    private final Random random = new Random(Seeds.first());

    private static byte[] nonce(int of) {
        byte[] nonce = new byte[Hello.NONCE];
        Arrays.fill(nonce, (byte) of);
        return nonce;
    }

    @Test
    void messages_follow_their_schemas() throws Exception {
        var messages = new RandomMessages(random);
        Comparisons.check(MEMBERSHIP.message("Hello"), messages, random, Hello::parse, Hello::toBytes);
        Comparisons.check(MEMBERSHIP.message("Proof"), messages, random, Proof::parse, Proof::toBytes);
        Comparisons.check(
                MEMBERSHIP.message("InstanceRequest"),
                messages,
                random,
                CloneDetector.Request::parse,
                CloneDetector.Request::toBytes);
        Comparisons.check(JOIN.message("JoinRequest"), messages, random, JoinRequest::parse, JoinRequest::toBytes);
        // A refusal says nothing else.
        messages.where("JoinAnswer.refused", r -> "");
        Comparisons.check(JOIN.message("JoinAnswer"), messages, random, JoinAnswer::parse, JoinAnswer::toBytes);
    }

    @Test
    void an_answer_does_not_let_in_whom_it_refuses() {
        byte[] both = new ProtoWriter().text(1, "no").bytes(2, NETWORK).toBytes();
        assertThatThrownBy(() -> JoinAnswer.parse(both)).hasMessageContaining("refuses the node: no");
    }

    @Test
    void tickets_follow_their_schema() throws Exception {
        var messages = new RandomMessages(random)
                .where("Ticket.name", r -> "name" + r.nextInt(9))
                .where("Ticket.network", RandomMessages.bytes(Hash.SIZE))
                .where("Ticket.charter", RandomMessages.numbers(0, Integer.MAX_VALUE))
                .where("Ticket.charter_hash", RandomMessages.bytes(Hash.SIZE))
                // They are written in one form, whatever they were read from.
                .where("Ticket.addresses", r -> null)
                // With its terms, and these with all that they have: left out and restricted are the same.
                .where(
                        "Ticket.terms",
                        r -> new RandomMessages(r)
                                .where("CertificateTerms.labels", x -> null)
                                .next(JOIN.message("CertificateTerms")));
        Comparisons.check(
                JOIN.message("Ticket"),
                messages,
                random,
                payload -> Ticket.parse(payload, ALICE.self()),
                Ticket::toBytes);
    }

    @Test
    void a_hello_is_good_for_one_network_connection_and_side() {
        Hello hello = Hello.of(NETWORK, BINDING, true, nonce(1));
        assertThat(hello.isOf(NETWORK, BINDING, true)).isTrue();
        assertThat(hello.isOf(NETWORK, BINDING, false)).isFalse();
        assertThat(hello.isOf(NETWORK, NETWORK, true)).isFalse();
        assertThat(hello.isOf(BINDING, BINDING, true)).isFalse();
        assertThat(Hello.of(NETWORK, BINDING, true, new byte[31]).isOf(NETWORK, BINDING, true))
                .isFalse();
    }

    @Test
    void the_page_on_membership_has_these_bytes() throws Exception {
        var content = new Proof.Content(ALICE.self().bytes(), nonce(1), nonce(2), BINDING);
        Map<String, byte[]> all = new TreeMap<>();
        all.put("network", NETWORK);
        all.put("binding", BINDING);
        all.put("dialler", ALICE.self().bytes());
        all.put("listener", BOB.self().bytes());
        all.put(
                "hello-of-the-dialler",
                Hello.of(NETWORK, BINDING, true, nonce(1)).toBytes());
        all.put(
                "hello-of-the-listener",
                Hello.of(NETWORK, BINDING, false, nonce(2)).toBytes());
        all.put("content", content.toBytes());
        all.put(
                "proof",
                new Proof(ALICE.seal("mycelium-membership", new byte[0], content.toBytes()), List.of(), false)
                        .toBytes());
        VectorPage.check("membership.md", all);
    }

    @Test
    void the_page_on_joining_has_these_bytes() throws Exception {
        var terms = new CertificateTerms(Access.STANDARD, List.of("sclerotium"), Map.of("site", "cellar"));
        var ticket = new Ticket(
                "home",
                Hash.of(NETWORK),
                new Pin(0, Hash.of(BINDING)),
                "00112233445566778899aabbccddeeff",
                ALICE.self(),
                List.of(Multiaddr.parse("/ip4/192.0.2.1/tcp/4001")),
                Instant.parse("2030-01-01T00:00:00Z"),
                terms,
                new byte[0]);
        VectorPage.check(
                "join.md",
                Map.of(
                        "ticket", ticket.toBytes(),
                        "envelope", ALICE.seal("mycelium-ticket", new byte[0], ticket.toBytes()),
                        "request", new JoinRequest("mycelium2-CiQIARIg", "alder").toBytes(),
                        "refusal",
                                JoinAnswer.refusal("The ticket is used up; ask for a new one")
                                        .toBytes()));
    }
}
