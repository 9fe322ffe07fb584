package network.mycelium.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Presence.State;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Members that watch each other over real connections.
@Timeout(300)
class SwimPresenceTest extends TestNodes {
    /// Ten a second, so that a silence has more. A machine that stands still makes none.
    private static final int LOOKS = 25;

    private static Optional<Presence.Present> seen(TestNode by, TestNode who) {
        return by.presence.present().stream()
                .filter(one -> one.peer().equals(who.swarm.id()))
                .findFirst();
    }

    @Test
    void who_ends_is_suspected_at_once_and_alive_again_when_it_is_back() throws Exception {
        TestNode founder = founder();
        TestNode member = joined(founder, "member", Access.STANDARD);
        TestNode other = joined(founder, "other", Access.STANDARD);
        await().until(() -> other.presence.present().size() == 3
                && founder.presence.present().size() == 3);
        assertThat(founder.presence.state(member.swarm.id())).isEqualTo(State.ALIVE);

        var changes = new AtomicInteger();
        founder.presence.listen(changes::incrementAndGet);
        member.close();
        var looks = new AtomicInteger();
        await().pollInterval(Duration.ofMillis(100)).until(() -> {
            looks.incrementAndGet();
            return founder.presence.state(member.swarm.id()) == State.SUSPECTED;
        });
        assertThat(looks).hasValueLessThan(LOOKS);
        assertThat(seen(founder, member)).isEmpty();
        await().until(() -> changes.get() > 0);

        member.restart();
        await().untilAsserted(() ->
                assertThat(other.presence.state(member.swarm.id())).isEqualTo(State.ALIVE));
        await().until(() -> member.presence.present().size() == 3);
    }

    @Test
    void a_node_that_had_no_memory_for_a_moment_goes_on_looking() throws Exception {
        TestNode founder = founder();
        var changes = new AtomicInteger();
        founder.presence.listen(() -> {
            if (changes.incrementAndGet() == 1) {
                throw new OutOfMemoryError("for a moment");
            }
        });
        joined(founder, "member", Access.STANDARD);
        await().until(() -> changes.get() > 0);
        joined(founder, "other", Access.STANDARD);
        await().until(() -> changes.get() > 1);
    }

    @Test
    void what_a_member_tells_of_itself_reaches_all_and_who_is_revoked_is_dead() throws Exception {
        TestNode founder = founder();
        TestNode member = joined(founder, "member", Access.STANDARD);
        TestNode other = joined(founder, "other", Access.STANDARD);
        member.presence.report(new byte[] {1, 2, 3});
        await().untilAsserted(() -> assertThat(seen(other, member)).hasValueSatisfying(one -> {
            assertThat(one.report()).containsExactly(1, 2, 3);
            assertThat(one.addresses()).isEqualTo(member.swarm.addresses());
        }));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> member.presence.report(new byte[Presence.MAX_REPORT + 1]))
                .withMessageContaining("at most");

        founder.identity.revoke(member.swarm.id());
        await().untilAsserted(() ->
                assertThat(other.presence.state(member.swarm.id())).isEqualTo(State.DEAD));
        assertThat(seen(other, member)).isEmpty();
    }

    @Test
    void a_listener_that_waits_for_the_disk_holds_up_no_message() throws Exception {
        TestNode founder = founder();
        TestNode member = joined(founder, "member", Access.STANDARD);
        var disk = new CompletableFuture<Void>();
        member.presence.listen(disk::join);
        try {
            founder.presence.report(new byte[] {1});
            await().until(() -> disk.getNumberOfDependents() > 0);

            member.presence.report(new byte[] {2});

            await().untilAsserted(() -> assertThat(seen(founder, member))
                    .hasValueSatisfying(one -> assertThat(one.report()).containsExactly(2)));
        } finally {
            disk.complete(null);
        }
    }
}
