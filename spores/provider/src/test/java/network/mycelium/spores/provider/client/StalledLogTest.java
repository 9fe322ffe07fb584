package network.mycelium.spores.provider.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.Session;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.provider.raft.TestGroup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sessions of a node outside a group of one, whose log commits nothing for longer than they live.
@Tag("slow")
class StalledLogTest {
    private static final Duration LIFE = Duration.ofSeconds(15);
    private static final Duration STALL = LIFE.plusSeconds(5);
    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    private TestGroup group;
    private Coordination leader;
    private Session session;

    @BeforeEach
    void stallForLongerThanALife() throws Exception {
        group = new TestGroup(directory, 1);
        leader = TestClients.on(group, 1);
        session = TestClients.on(group, 9).open(LIFE);
        session.commit(Transaction.of(new Put("held", new byte[0], true)));
        group.stallLog();
        await().during(STALL).atMost(SOON).until(() -> session.left().isPositive());
    }

    @AfterEach
    void stop() throws Exception {
        group.close();
    }

    @Test
    void a_session_outlives_the_stall_with_its_keys() throws Exception {
        group.resumeLog();

        assertThat(session.commit(Transaction.of(new Put("after", new byte[0], true)))
                        .held())
                .isTrue();
        assertThat(leader.get("held")).isPresent();
        assertThat(session.ended().toCompletableFuture()).isNotDone();
    }

    @Test
    void a_session_that_is_cut_off_then_ends_for_its_holder_before_the_group_frees_its_keys() {
        group.network.side(TestGroup.id(9), 1);
        group.resumeLog();

        await().atMost(SOON).until(() -> leader.get("held").isEmpty());
        assertThat(session.left()).isZero();
    }
}
