package network.mycelium.bft.provider.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.bft.core.Votes;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EquivocationReporterTest {
    private static final Validators FOUR = Votes.validators(4);
    private static final Evidence EVIDENCE =
            new Evidence(Votes.vote(3, new Subject(Kind.FINALIZE, 7, Votes.BLOCK)), Votes.vote(3, Subject.nullify(7)));

    @TempDir
    Path temp;

    private TestStores stores;
    private EquivocationLog lies;
    private Access access = Access.STANDARD;
    private final List<PeerId> excluded = new ArrayList<>();
    private long millis;

    private static PeerId peer(int place) {
        return PeerId.parse(FOUR.keys().get(place).peer());
    }

    @BeforeEach
    void begin() {
        stores = TestStores.in(temp, "network.mycelium.bft");
        lies = lies();
    }

    private EquivocationLog lies() {
        return new EquivocationLog(stores.stores().log("lies", Log.Options.DEFAULT));
    }

    @AfterEach
    void end() {
        stores.close();
    }

    private EquivocationReporter reporter(int place) {
        NetworkIdentity identity = Fakes.of(
                NetworkIdentity.class,
                Map.of(
                        "member",
                        a -> Optional.of(new Member(
                                (PeerId) a.getFirst(),
                                "liar",
                                access,
                                List.of(),
                                Map.of(),
                                peer(0),
                                Instant.EPOCH,
                                Statement.NEVER,
                                excluded.contains(a.getFirst()),
                                List.of()))));
        Statements statements = Fakes.of(Statements.class, Map.of("proposals", a -> List.of()));
        MemberDecisions decisions = Fakes.of(
                MemberDecisions.class, Map.of("exclude", Fakes.doing(a -> excluded.add((PeerId) a.getFirst()))));
        return new EquivocationReporter(FOUR.keys().get(place), lies, identity, statements, decisions, () -> millis);
    }

    @Test
    void the_next_validator_accuses_at_once_and_the_others_only_if_nobody_did() {
        lies.add(FOUR, EVIDENCE);
        EquivocationReporter last = reporter(2);
        last.work(FOUR);
        assertThat(excluded).isEmpty();
        EquivocationReporter next = reporter(0);
        next.work(FOUR);
        next.work(FOUR);
        assertThat(excluded).containsExactly(peer(3));
        millis += 60_000;
        last.work(FOUR);
        assertThat(excluded).hasSize(1);
    }

    @Test
    void an_operator_is_left_to_its_keyholders() {
        access = Access.FULL;
        lies.add(FOUR, EVIDENCE);
        reporter(0).work(FOUR);
        assertThat(excluded).isEmpty();
    }

    @Test
    void one_proof_of_a_liar_is_kept_over_a_restart() {
        assertThat(lies.add(FOUR, EVIDENCE)).isTrue();
        assertThat(lies.add(FOUR, EVIDENCE)).isFalse();
        assertThat(lies().all()).singleElement().satisfies(proven -> {
            assertThat(proven.validator()).isEqualTo(FOUR.keys().get(3));
            assertThat(proven.lie().convicts(proven.validator(), FOUR, Votes.signatures(0)))
                    .isTrue();
        });
    }

    @Test
    void a_record_is_the_key_and_then_the_proof_as_in_earlier_releases() {
        lies.add(FOUR, EVIDENCE);

        var hex = HexFormat.of();
        assertThat(stores.stores().log("lies", Log.Options.DEFAULT).records().map(hex::formatHex))
                .containsExactly(FOUR.keys().get(3).point()
                        + hex.formatHex(lies.all().getFirst().lie().toBytes()));
    }

    @Test
    void a_damaged_record_costs_no_other_proof() {
        stores.stores().log("lies", Log.Options.DEFAULT).append(new byte[1]);
        lies.add(FOUR, EVIDENCE);

        assertThat(lies().all()).hasSize(1);
        assertThat(lies().all()).as("after the log was rewritten").hasSize(1);
    }
}
