package network.mycelium.identity.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.identity.SealedStatements.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Member;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.sealed.SealedRequests;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Who reads what is said to some members alone, and who does not.
@Timeout(300)
class SealedStatementsTest extends TestNodes {
    private static final Readers STANDARD = new Readers(Access.STANDARD, List.of(), Map.of());
    private static final byte[] FIRST = "correct horse".getBytes(UTF_8);
    private static final byte[] SECOND = "battery staple".getBytes(UTF_8);

    private static void awaitValue(TestNode node, String key, byte[] value) {
        await().until(() ->
                node.sealed.of(SECRET).stream().anyMatch(s -> s.key().equals(key)));
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(node.sealed.read(SECRET, key)).isEqualTo(value));
    }

    private static void assertRefused(TestNode node, String key, Kind kind) {
        assertThatThrownBy(() -> node.sealed.read(SECRET, key))
                .isInstanceOfSatisfying(
                        IdentityException.class, e -> assertThat(e.kind()).isEqualTo(kind));
    }

    /// What somebody answers who is asked for the key to the newest body.
    private static byte[] asked(TestNode by, TestNode reader, Statement statement) throws Exception {
        by.swarm.connect(reader.swarm.id(), reader.swarm.addresses());
        return SealedRequests.ask(
                by.swarm,
                reader.swarm.id(),
                statement.kind(),
                statement.key(),
                Hash.sha256(statement.body()).bytes());
    }

    @Test
    void readers_read_it_and_a_member_of_less_access_does_not_whatever_it_asks() throws Exception {
        TestNode founder = founder();
        TestNode reader = joined(founder, "reader", Access.STANDARD);
        TestNode lowest = joined(founder, "lowest", Access.RESTRICTED);
        founder.sealed.publish(SECRET, "db", FIRST, STANDARD);
        awaitValue(reader, "db", FIRST);
        assertThat(founder.sealed.read(SECRET, "db")).isEqualTo(FIRST);

        await().until(() -> lowest.statements.find(SECRET, "db").isPresent());
        Statement statement = lowest.statements.find(SECRET, "db").orElseThrow();
        assertRefused(lowest, "db", Kind.DENIED);
        assertThat(asked(lowest, founder, statement)).isEmpty();
        assertThat(asked(lowest, reader, statement)).isEmpty();
        assertThat(asked(reader, founder, statement)).hasSize(80);
        assertThatThrownBy(() -> lowest.sealed.publish(SECRET, "db", SECOND, STANDARD))
                .isInstanceOf(IdentityException.class);
        assertThatThrownBy(() -> reader.sealed.publish(SECRET, "db", SECOND, STANDARD))
                .isInstanceOf(IdentityException.class);
        assertThatThrownBy(() -> founder.sealed.publish("directive", "x", FIRST, STANDARD))
                .isInstanceOf(IdentityException.class);

        founder.sealed.publish(SECRET, "gpu", FIRST, new Readers(Access.STANDARD, List.of("gpu"), Map.of()));
        await().until(() -> reader.statements.find(SECRET, "gpu").isPresent());
        assertRefused(reader, "gpu", Kind.DENIED);
        for (TestNode node : nodes) {
            assertNowhere(node.folder, FIRST);
        }
    }

    private static void assertNowhere(Path folder, byte[] value) throws Exception {
        String text = new String(value, UTF_8);
        try (var files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(new String(Files.readAllBytes(file), UTF_8).contains(text))
                        .as("%s has it in clear", file)
                        .isFalse();
            }
        }
    }

    @Test
    void who_joins_later_gets_the_key_from_any_reader_and_gives_it_on() throws Exception {
        TestNode founder = founder();
        TestNode early = joined(founder, "early", Access.STANDARD);
        founder.sealed.publish(SECRET, "db", FIRST, STANDARD);
        awaitValue(early, "db", FIRST);
        TestNode late = joined(founder, "late", Access.STANDARD);
        awaitValue(late, "db", FIRST);

        // From now on without those that it was sealed for; after a start, too.
        TestNode last = joined(founder, "last", Access.STANDARD);
        last.swarm.connect(late.swarm.id(), late.swarm.addresses());
        await().until(() -> late.identity.member(last.swarm.id()).isPresent());
        late.restart();
        late.swarm.connect(last.swarm.id(), last.swarm.addresses());
        assertThat(late.sealed.read(SECRET, "db")).isEqualTo(FIRST);
        founder.close();
        early.close();
        nodes.removeAll(List.of(founder, early));
        awaitValue(last, "db", FIRST);
    }

    @Test
    void a_node_reads_on_under_another_key_though_nobody_else_can() throws Exception {
        TestNode founder = founder();
        founder.sealed.publish(SECRET, "db", FIRST, STANDARD);
        for (int i = 0; i < 2; i++) {
            founder.identity.rotateKey(codes);
            founder.restart();
            founder.identity.alone();
            assertThat(founder.sealed.read(SECRET, "db")).isEqualTo(FIRST);
        }
        founder.sealed.publish(SECRET, "db", SECOND, STANDARD);
        assertThat(founder.sealed.read(SECRET, "db")).isEqualTo(SECOND);
    }

    @Test
    void a_member_that_lost_its_key_is_given_it_again() throws Exception {
        TestNode founder = founder();
        TestNode member = joined(founder, "member", Access.STANDARD);
        founder.sealed.publish(SECRET, "db", FIRST, STANDARD);
        awaitValue(member, "db", FIRST);
        PeerId lost = member.swarm.id();
        member.close();
        nodes.remove(member);
        TestNode anew = node("anew");
        founder.identity.recover(lost, anew.swarm.id());
        anew.identity.join(founder.invite(1), "whatever");
        awaitValue(anew, "db", FIRST);
    }

    @Test
    void who_was_removed_reads_no_later_version_and_is_named() throws Exception {
        TestNode founder = founder();
        TestNode member = joined(founder, "member", Access.STANDARD);
        founder.sealed.publish(SECRET, "db", FIRST, STANDARD);
        awaitValue(member, "db", FIRST);
        Statement old = member.statements.find(SECRET, "db").orElseThrow();
        byte[] exported = member.statements.export(SECRET, "db");
        assertThat(founder.sealed.formerReaders(SECRET, "db")).isEmpty();

        founder.identity.revoke(member.swarm.id());
        assertThat(founder.sealed.formerReaders(SECRET, "db"))
                .extracting(Member::name)
                .containsExactly("member");
        founder.sealed.publish(SECRET, "db", SECOND, STANDARD);
        assertThat(founder.sealed.formerReaders(SECRET, "db")).isEmpty();

        // An old version that comes again changes nothing, and nobody gives the key to it.
        founder.statements.take(exported);
        assertThat(founder.sealed.read(SECRET, "db")).isEqualTo(SECOND);
        TestNode late = joined(founder, "late", Access.STANDARD);
        late.statements.take(exported);
        awaitValue(late, "db", SECOND);
        assertThat(asked(late, founder, old)).isEmpty();
    }

    @Test
    @Tag("slow")
    void what_was_withdrawn_is_gone_everywhere() throws Exception {
        TestNode founder = founder();
        TestNode member = joined(founder, "member", Access.STANDARD);
        founder.sealed.publish(SECRET, "db", FIRST, STANDARD);
        awaitValue(member, "db", FIRST);
        founder.sealed.withdraw(SECRET, "db");
        await().until(() -> member.sealed.of(SECRET).isEmpty());
        assertRefused(founder, "db", Kind.NOT_FOUND);
        assertRefused(member, "db", Kind.NOT_FOUND);
        founder.sealed.publish(SECRET, "db", SECOND, STANDARD);
        awaitValue(member, "db", SECOND);
        assertThatThrownBy(() ->
                        founder.sealed.publish(SECRET, "long", new byte[SealedStatements.MAX_CONTENT + 1], STANDARD))
                .isInstanceOf(IdentityException.class);
    }
}
