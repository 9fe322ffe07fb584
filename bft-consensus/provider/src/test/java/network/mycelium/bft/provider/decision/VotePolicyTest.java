package network.mycelium.bft.provider.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.bft.core.Votes;
import network.mycelium.bft.core.ledger.Ledger.Open;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.member.Exclusion;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import org.junit.jupiter.api.Test;

class VotePolicyTest {
    private static final Validators FOUR = Votes.validators(4);
    private static final Key OPERATOR = FOUR.keys().get(0);
    private static final Key LIAR = FOUR.keys().get(2);
    private static final Equivocation LIE = new Equivocation(
            Votes.EPOCH,
            new Evidence(Votes.vote(2, new Subject(Kind.FINALIZE, 7, Votes.BLOCK)), Votes.vote(2, Subject.nullify(7))));

    private static final VotePolicy.Members MEMBERS = new VotePolicy.Members() {
        @Override
        public boolean isOperator(String peer) {
            return peer.equals(OPERATOR.peer());
        }

        @Override
        public Optional<Key> key(String id) {
            return FOUR.keys().stream().filter(key -> key.peer().equals(id)).findFirst();
        }
    };

    private final VotePolicy judge = new VotePolicy(MEMBERS, Votes.signatures(0), true, List.of("publisher"));

    private static Open open(Key author, String kind, String key, byte[] body) {
        return open(author, false, kind, key, body);
    }

    private static Open open(Key author, boolean relayed, String kind, String key, byte[] body) {
        Hash network = Votes.BLOCK;
        return new Open(
                author,
                relayed,
                Document.statement(StatementDocument.of(network, new Register(kind, key), 1, network, 1, 1, 0, body)
                        .toBytes()),
                Set.of(),
                Set.of());
    }

    private Optional<Boolean> judge(Open open, String... signers) {
        return judge.judge(open, List.of(signers), List.of(FOUR));
    }

    private static Open exclusion(Key accused, Equivocation lie) {
        return open(LIAR, "exclusion", accused.peer(), new Exclusion("it lied", lie.toBytes(), false).toBytes());
    }

    @Test
    void people_have_the_last_word() {
        Open open = open(OPERATOR, "publisher", "index", new byte[0]);
        assertThat(judge(open)).contains(true);
        judge.hear(open.statement().hash(), false);
        assertThat(judge(open)).contains(false);
        judge.hear(open.statement().hash(), true);
        assertThat(judge(open)).contains(true);
    }

    @Test
    void only_kinds_of_the_settings_pass_by_an_operators_word() {
        assertThat(judge(open(LIAR, "publisher", "index", new byte[0]))).isEmpty();
        assertThat(judge(open(LIAR, "publisher", "index", new byte[0]), OPERATOR.peer()))
                .contains(true);
        assertThat(judge(open(OPERATOR, "directive", "weather", new byte[0]))).isEmpty();
    }

    @Test
    void what_an_operators_node_only_passed_on_is_not_the_operators_word() {
        assertThat(judge(open(OPERATOR, "publisher", "index", new byte[0]))).contains(true);
        Open relayed = open(OPERATOR, true, "publisher", "index", new byte[0]);
        assertThat(judge(relayed, LIAR.peer())).isEmpty();
        assertThat(judge(relayed, LIAR.peer(), OPERATOR.peer())).contains(true);
    }

    @Test
    void the_proof_of_a_lie_excludes_the_liar_and_nobody_else() {
        assertThat(LIE.text()).contains("finalize").contains("nullify").contains("view 7");
        assertThat(judge(exclusion(LIAR, LIE))).contains(true);
        assertThat(judge(exclusion(OPERATOR, LIE))).isEmpty();
        var forged = new Evidence(
                LIE.evidence().first(), new network.mycelium.bft.core.vote.Vote(Subject.nullify(7), 2, new byte[64]));
        assertThat(judge(exclusion(LIAR, new Equivocation(Votes.EPOCH, forged))))
                .isEmpty();
        assertThat(judge(exclusion(LIAR, new Equivocation(Votes.BLOCK, LIE.evidence()))))
                .isEmpty();
        assertThat(judge(open(LIAR, "exclusion", LIAR.peer(), new byte[] {1, 2, 3})))
                .isEmpty();
        var quiet = new VotePolicy(MEMBERS, Votes.signatures(0), false, List.of());
        assertThat(quiet.judge(exclusion(LIAR, LIE), List.of(), List.of(FOUR))).isEmpty();
    }
}
