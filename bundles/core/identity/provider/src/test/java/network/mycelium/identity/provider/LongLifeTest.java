package network.mycelium.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.MemberStatus.State;
import network.mycelium.identity.NetworkIdentity.Invitation;
import network.mycelium.identity.Presence;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.identity.provider.health.MembershipMetrics;
import network.mycelium.identity.provider.health.MembershipProblems;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.health.HealthCheck.Problem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What happens to members over the years: expiry, revocation, copies, leaving, and quotas.
class LongLifeTest extends TestNodes {
    private static final Duration FOREVER = Duration.ofDays(36_500);

    private static List<String> problems(TestNode node) {
        return MembershipProblems.of(node.monitor.report(), node.clock.instant()).problems().stream()
                .map(Problem::problem)
                .toList();
    }

    private static State state(TestNode at, PeerId of) {
        return at.identity.memberStatuses().stream()
                .filter(one -> one.member().peer().equals(of))
                .map(MemberStatus::state)
                .findFirst()
                .orElseThrow();
    }

    private void stop(TestNode... some) {
        for (TestNode node : some) {
            node.close();
            nodes.remove(node);
        }
    }

    /// The same home, so many days from now.
    private TestNode start(TestNode stopped, int days) throws IOException {
        return node(stopped.folder.getFileName().toString(), Duration.ofDays(days));
    }

    private static void connect(TestNode from, TestNode to) throws IOException {
        from.swarm.connect(to.swarm.id(), to.swarm.addresses());
    }

    @Test
    void expiry_is_warned_of_and_listed_while_no_operator_runs() throws Exception {
        TestNode founder = founder();
        TestNode birch = joined(founder, "birch", Access.STANDARD);
        TestNode cedar = joined(founder, "cedar", Access.STANDARD);
        await().until(() -> birch.identity.members().size() == 3);
        assertThat(problems(birch)).isEmpty();
        stop(founder, birch, cedar);

        TestNode warned = start(birch, 88);
        assertThat(problems(warned))
                .singleElement()
                .asString()
                .contains("certificates expire in 1 days", "birch, cedar");
        assertThat(new MembershipMetrics(warned.monitor).read())
                .filteredOn(metric -> metric.name().equals("mycelium_certificate_expiry_timestamp_seconds"))
                .flatExtracting(metric -> metric.samples())
                .extracting(sample -> sample.labels().get("member"))
                .containsExactly("birch", "cedar");
        stop(warned);

        TestNode expired = start(birch, 100);
        assertThat(problems(expired)).singleElement().asString().startsWith("this node's certificate expired at");
        assertThat(state(expired, cedar.swarm.id())).isEqualTo(State.EXPIRED);
    }

    @Test
    @Tag("slow")
    void members_that_were_off_past_their_certificates_come_back_by_themselves() throws Exception {
        TestNode first = founder();
        TestNode birch = joined(first, "birch", Access.STANDARD);
        TestNode gone = joined(first, "gone", Access.STANDARD);
        await().until(() -> first.presence.present().size() == 3);
        gone.identity.leave();
        await().until(() -> state(first, gone.swarm.id()) == State.LEFT);
        stop(first, birch, gone);

        TestNode founder = start(first, 100);
        TestNode back = start(birch, 100);
        await().until(() -> state(founder, back.swarm.id()) == State.MEMBER);
        // Test nodes listen on another port after each start.
        connect(back, founder);

        await().untilAsserted(() -> {
            assertThat(back.presence.present()).hasSize(2);
            assertThat(founder.presence.present()).hasSize(2);
            assertThat(problems(back)).isEmpty();
            assertThat(problems(founder)).isEmpty();
            assertThat(state(back, gone.swarm.id())).isEqualTo(State.LEFT);
        });
    }

    @Test
    void a_node_that_was_revoked_while_down_is_told_even_after_it_changed_its_key() throws Exception {
        TestNode founder = founder();
        TestNode birch = joined(founder, "birch", Access.STANDARD);
        PeerId next = birch.identity.rotateKey(List.of());
        await().until(() -> founder.identity.named("birch").peer().equals(next));
        stop(birch);
        founder.identity.revoke(next);

        TestNode revoked = start(birch, 0);
        assertThatThrownBy(() -> connect(revoked, founder)).hasMessageContaining("was revoked");
        stop(revoked);

        assertThat(problems(start(birch, 0))).singleElement().asString().contains("membership was revoked at");
    }

    @Test
    void a_node_from_a_backup_with_a_replaced_key_is_told() throws Exception {
        TestNode founder = founder();
        TestNode birch = joined(founder, "birch", Access.STANDARD);
        stop(birch);
        PeerId next = Keys.envelopes(7).self();
        founder.identity.recover(birch.swarm.id(), next);

        TestNode restored = start(birch, 0);
        assertThatThrownBy(() -> connect(restored, founder)).isInstanceOf(IOException.class);

        assertThat(problems(restored)).singleElement().asString().contains("key was replaced by " + next);
    }

    @Test
    void both_copies_of_a_home_and_the_other_members_name_the_clone() throws Exception {
        TestNode founder = founder();
        TestNode before = joined(founder, "birch", Access.STANDARD);
        stop(before);
        Files.copy(temp.resolve("birch.key"), temp.resolve("copy.key"));
        Files.createDirectory(temp.resolve("copy"));
        for (String file : List.of("genesis", "documents", "issuer")) {
            Files.copy(before.folder.resolve(file), temp.resolve("copy").resolve(file));
        }

        TestNode birch = start(before, 0);
        TestNode copy = node("copy");

        await().untilAsserted(() -> {
            assertThat(problems(founder)).singleElement().asString().startsWith("birch is cloned");
            assertThat(problems(birch)).singleElement().asString().startsWith("this node is cloned");
            assertThat(problems(copy)).singleElement().asString().startsWith("this node is cloned");
        });
    }

    @Test
    void a_member_that_left_is_listed_so_and_joins_again_on_the_terms_of_its_new_ticket() throws Exception {
        TestNode founder = founder();
        TestNode birch = joined(founder, "birch", Access.STANDARD);
        PeerId peer = birch.swarm.id();
        await().until(() -> founder.presence.present().size() == 2);

        birch.identity.leave();
        await().until(() -> state(founder, peer) == State.LEFT);
        founder.restart();

        assertThat(founder.identity.members()).hasSize(1);
        assertThat(founder.presence.state(peer)).isEqualTo(Presence.State.DEAD);
        assertThat(problems(founder)).isEmpty();
        TestNode later = joined(founder, "later", Access.STANDARD);
        await().until(() -> state(later, peer) == State.LEFT);

        String ticket = founder.identity.invite(
                new Invitation(Access.READ_ONLY, List.of("edge"), Map.of("site", "bonn"), 1, Duration.ofHours(1)));
        birch.identity.join(ticket, "birch");

        await().until(() -> state(later, peer) == State.MEMBER);
        await().untilAsserted(() -> assertThat(later.identity.named("birch"))
                .extracting(Member::access, Member::roles, Member::labels)
                .containsExactly(Access.READ_ONLY, List.of("edge"), Map.of("site", "bonn")));
    }

    private static void createAndRemove(TestNode by, TestNode approver, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            for (byte[] body : List.of(new byte[] {1}, new byte[] {0x50, 1})) {
                String key = "job" + i;
                var said = by.statements.publish("directive", key, body, FOREVER);
                if (approver != null) {
                    await().pollDelay(Duration.ZERO).until(() -> approver.statements.waits("directive", key));
                    approver.statements.approve("directive", key);
                    await().pollDelay(Duration.ZERO)
                            .until(() -> by.statements
                                    .find("directive", key)
                                    .filter(said::isSame)
                                    .isPresent());
                }
            }
        }
    }

    @Test
    @Tag("slow")
    void removed_objects_are_compacted_without_a_command_and_a_member_that_was_off_drops_them() throws Exception {
        TestNode founder = founder();
        TestNode birch = joined(founder, "birch", Access.STANDARD);
        founder.statements.publish("directive", "stays", new byte[] {1}, FOREVER);
        founder.statements.publish("directive", "job0", new byte[] {1}, FOREVER);
        await().until(() -> birch.statements.of("directive").size() == 2
                && founder.presence.present().size() == 2);
        stop(birch);

        createAndRemove(founder, null, 600);
        TestNode back = start(birch, 0);

        assertThat(founder.statements.of("directive")).hasSizeLessThan(300);
        await().until(() -> back.statements.of("directive").size()
                == founder.statements.of("directive").size());
        assertThat(back.statements.find("directive", "job0")).isEmpty();
        founder.monitor.compact(false);
        founder.restart();
        assertThat(founder.statements.of("directive"))
                .singleElement()
                .matches(one -> one.key().equals("stays"));
    }

    @Test
    void operators_co_sign_a_compaction_by_themselves() throws Exception {
        TestNode founder = founder();
        TestNode bob = operator(founder, "bob");
        await().until(() -> founder.presence.present().size() == 2);
        createAndRemove(founder, bob, 2);

        assertThat(founder.monitor.compact(false))
                .singleElement()
                .matches(result -> result.removed() == 2 && result.needed() == 2);

        await().until(() -> founder.statements.of("directive").isEmpty()
                && bob.statements.of("directive").isEmpty());
        assertThat(bob.statements.proposals()).isEmpty();
    }

    @Test
    void the_former_quota_applies_until_every_member_is_known_to_be_upgraded() throws Exception {
        TestNode before = founder();
        stop(joined(before, "birch", Access.STANDARD), before);
        TestNode founder = start(before, 0);
        founder.identity.alone();
        for (int i = 0; i < Limits.FORMER_OTHERS; i++) {
            founder.statements.publish("directive", "k" + i, new byte[] {1}, FOREVER);
        }

        assertThatThrownBy(() -> founder.statements.publish("directive", "more", new byte[] {1}, FOREVER))
                .hasMessageContainingAll("Quota reached", "birch", "network compact --force");
        founder.monitor.compact(true);
        founder.statements.publish("directive", "more", new byte[] {1}, FOREVER);

        assertThat(founder.statements.of("directive")).hasSize(Limits.FORMER_OTHERS + 1);
    }
}
