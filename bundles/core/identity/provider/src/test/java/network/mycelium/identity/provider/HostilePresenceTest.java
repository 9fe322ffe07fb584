package network.mycelium.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.Presence;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Codec;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.RingPosition;
import network.mycelium.identity.core.swim.message.Suspicion;
import network.mycelium.identity.core.swim.message.Version;
import network.mycelium.identity.provider.presence.SwimStreams;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a member tells others of who lives that no honest node tells, on a stream of its own.
@Timeout(300)
class HostilePresenceTest extends TestNodes {
    private static final byte[] TYPE = {};

    private TestNode founder;
    private TestNode victim;
    private TestNode hostile;
    private HostilePresence liar;

    @BeforeEach
    void begin() throws Exception {
        founder = founder();
        victim = joined(founder, "victim", Access.STANDARD);
        hostile = joined(founder, "hostile", Access.RESTRICTED);
        await().until(() -> founder.presence.present().size() == 3);
        liar = new HostilePresence(hostile, founder.swarm.id());
        heard();
    }

    private Optional<Presence.Present> seen(TestNode who) {
        return founder.presence.present().stream()
                .filter(one -> one.peer().equals(who.swarm.id()))
                .findFirst();
    }

    /// All that was told before is heard, and the founder has the liar for present with the report of its last word.
    private void heard() {
        liar.tellUntilHeard();
        await().untilAsserted(
                        () -> assertThat(seen(hostile).orElseThrow().report()).containsExactly(1));
    }

    @Test
    void of_two_streams_of_a_member_the_earlier_is_reset_and_a_third_is_heard() throws Exception {
        try (Stream late = hostile.swarm.open(founder.swarm.id(), SwimStreams.PROTOCOL)) {
            Delimited.write(late, Codec.encode(HostilePresence.want(victim.swarm.id())));
            await().untilAsserted(() ->
                    assertThatIOException().isThrownBy(() -> liar.tell(HostilePresence.want(victim.swarm.id()))));
            heard();
            assertThatIOException().isThrownBy(() -> late.input().read());
        }
    }

    @Test
    void the_death_of_another_is_neither_forged_nor_said_alone() throws Exception {
        long place = RingPosition.of(victim.swarm.id());
        long run = Long.parseLong(Files.readString(victim.folder.resolve("runs")));
        for (int i = 1; i <= 20; i++) {
            var version = new Version(run, i);
            byte[] payload = Suspicion.payload(place, version);
            for (Envelopes by : List.of(hostile.envelopes, Keys.envelopes(5))) {
                byte[] signature = by.seal(Suspicion.DOMAIN, TYPE, payload);
                liar.tell(new Message.News(
                        List.of(),
                        List.of(new Suspicion(place, version, Map.of(RingPosition.of(by.self()), signature)))));
            }
        }
        heard();
        assertThat(seen(victim)).isPresent();
        assertThat(founder.presence.state(victim.swarm.id())).isEqualTo(Presence.State.ALIVE);
    }

    @Test
    void a_report_that_is_too_large_is_none_and_the_member_lives_all_the_same() throws Exception {
        liar.tell(liar.word(new byte[Presence.MAX_REPORT + 1]));
        await().until(() ->
                seen(hostile).filter(one -> one.report().length == 0).isPresent());
        heard();
    }

    @Test
    void a_flood_of_words_is_not_passed_on_and_old_ones_count_nothing() throws Exception {
        Alive first = liar.word(new byte[] {2});
        liar.tell(first);
        heard();
        liar.tell(first);
        for (int i = 0; i < 2000; i++) {
            liar.tell(liar.word(new byte[] {3}));
        }
        assertThat(seen(hostile).orElseThrow().report()[0]).isNotEqualTo((byte) 2);
        heard();
        assertThat(founder.presence.state(victim.swarm.id())).isEqualTo(Presence.State.ALIVE);
    }
}
