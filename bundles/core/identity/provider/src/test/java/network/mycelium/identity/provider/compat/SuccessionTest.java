package network.mycelium.identity.provider.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.core.document.Operator;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.member.Label;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.testing.Format1Fixture;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SuccessionTest {
    @TempDir
    Path temp;

    private final InstantSource clock = InstantSource.system();

    @BeforeEach
    void unpack() throws IOException {
        Format1Fixture.unpack(temp);
    }

    private Envelopes key(String node) throws IOException {
        return new NodeEnvelopes(NodeKey.parse(Files.readAllBytes(temp.resolve(node + "/state/node.key"))));
    }

    private Format1Book book(String node) throws IOException {
        return new Format1Files(temp.resolve(node + "/state/network"), key(node)).read();
    }

    private UpgradeMessage signedBy(String node) throws Exception {
        Format1Book book = book(node);
        return Succession.sign(
                book, new FirstCharter(book, new NodeSigner(key("founder")), clock.millis()).sign(), key(node));
    }

    private void verify(UpgradeMessage message, String node) throws Exception {
        Format1Book book = book(node);
        Succession.verify(message, book, book.founder(), key(node), clock);
    }

    @Test
    void only_the_founders_present_key_can_name_the_new_network() throws Exception {
        UpgradeMessage good = signedBy("founder");
        verify(good, "birch");
        assertThatThrownBy(() -> verify(signedBy("birch"), "birch")).hasMessageContaining("but the founder is");
        // Cedar has not learned that key yet.
        assertThatThrownBy(() -> verify(good, "cedar")).hasMessageContaining("but the founder is");
    }

    @Test
    void a_succession_is_good_for_one_old_and_one_new_network() throws Exception {
        UpgradeMessage good = signedBy("founder");
        UpgradeMessage other = signedBy("founder");
        assertThatThrownBy(() -> verify(good.with(good.succession(), other.genesis(), other.items()), "birch"))
                .hasMessageContaining("does not descend");
        assertThatThrownBy(() -> verify(good.with(new byte[] {1}, good.genesis(), good.items()), "birch"))
                .hasMessageContaining("damaged or forged");
        assertThatThrownBy(() -> verify(good, "dead")).isInstanceOf(IdentityException.class);

        Files.write(temp.resolve("birch/state/network/genesis"), new byte[] {56, 1}, StandardOpenOption.APPEND);
        assertThatThrownBy(() -> verify(good, "birch")).hasMessageContaining("does not descend");
    }

    private Format1Statement statement(Format1Book book, String signer, String kind, String key, byte[] body)
            throws IOException {
        Format1Statement latest =
                book.find(Register.member(key("dead").self().toString())).orElseThrow();
        byte[] payload = new ProtoWriter()
                .text(1, book.genesis().id().toString())
                .text(2, kind)
                .text(3, key)
                .varint(4, 9)
                .varint(5, latest.issued() + Duration.ofDays(1).toMillis())
                .varint(6, Long.MAX_VALUE)
                .bytes(7, body)
                .toBytes();
        byte[] envelope = key(signer)
                .seal("mycelium-statement", new byte[0], Hash.sha256(payload).bytes());
        return Format1Statement.parse(
                key(signer),
                new ProtoWriter().bytes(1, payload).bytes(2, envelope).toBytes());
    }

    @Test
    void what_was_not_in_effect_stays_so_and_what_no_longer_fits_is_named() throws Exception {
        Format1Book book = book("founder");
        String cedar = key("cedar").self().toString();
        String first = book.keys(key("cedar").self()).getLast().toString();
        byte[] odd = new ProtoWriter()
                .text(1, " a~\u0007")
                .varint(2, 3)
                .text(4, "a=b")
                .text(4, "long=" + "x".repeat(3000))
                .toBytes();
        byte[] full = new ProtoWriter().text(1, "dead").varint(2, 4).toBytes();
        book.addAll(List.of(
                statement(book, "founder", "member", cedar, odd),
                statement(book, "birch", "member", key("dead").self().toString(), full),
                statement(book, "cedar", "task", "by-a-member", new byte[0])));
        for (String signer : List.of("founder", "birch")) {
            book.addAll(List.of(
                    statement(book, signer, "directive", "core", new byte[0]),
                    statement(book, signer, "order", "1", new byte[0]),
                    statement(book, signer, "member-roles", first, new byte[0])));
        }
        var charter = new FirstCharter(book, new NodeSigner(key("founder")), clock.millis());
        Holding holding = charter.sign().holding();

        assertThat(holding.operators()).extracting(Operator::name).containsExactly("founder", "birch");
        assertThat(holding.all("task")).isEmpty();
        assertThat(holding.holds(new Register("member-roles", cedar))).isPresent();
        MemberBody member = holding.member(first).orElseThrow().member();
        assertThat(member.name()).isEqualTo("a-_");
        assertThat(member.labels()).containsExactly(new Label("a", "b"));
        assertThat(charter.leftOut())
                .extracting(reason -> reason.substring(0, reason.indexOf(':')))
                .containsExactly("label long of a-_", "directive core", "order 1", "directive greeter");
    }

    @Test
    void messages_follow_their_schema() throws Exception {
        var random = new Random(Seeds.first());
        Comparisons.check(
                Schema.of("mycelium/identity/v1/upgrade.proto").message("UpgradeMessage"),
                new RandomMessages(random),
                random,
                UpgradeMessage::parse,
                UpgradeMessage::toBytes);
    }
}
