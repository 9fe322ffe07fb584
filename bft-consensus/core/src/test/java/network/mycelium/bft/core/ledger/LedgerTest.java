package network.mycelium.bft.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.bft.core.ledger.Event.Accepted;
import network.mycelium.bft.core.ledger.Event.Closed;
import network.mycelium.bft.core.ledger.Event.Freed;
import network.mycelium.bft.core.ledger.Event.Held;
import network.mycelium.bft.core.ledger.Event.Opened;
import network.mycelium.bft.core.ledger.Operation.Acquire;
import network.mycelium.bft.core.ledger.Operation.End;
import network.mycelium.bft.core.ledger.Operation.Lapse;
import network.mycelium.bft.core.ledger.Operation.Propose;
import network.mycelium.bft.core.ledger.Operation.Release;
import network.mycelium.bft.core.ledger.Operation.Renew;
import network.mycelium.bft.core.ledger.Operation.Vote;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.bft.core.ledger.Standings.Standing;
import network.mycelium.bft.core.simulation.FakeSignatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final Validators FOUR = FakeSignatures.validators(4);
    private static final Hash CHARTER = Hash.sha256(new byte[] {7});
    private static final int MEMBER = 50;

    private final Map<Integer, Long> numbers = new HashMap<>();
    private Ledger ledger = Ledger.empty(FOUR, new FakeSignatures(FakeSignatures.key(0)));

    private static Document<StatementDocument> statement(String key, int sequence) {
        return Document.statement(StatementDocument.of(
                        CHARTER, new Register("directive", key), 3, CHARTER, sequence, 1, 0, new byte[] {1, 2})
                .toBytes());
    }

    private Request request(int author, Operation operation) {
        Key key = FakeSignatures.key(author);
        return Request.sign(
                FOUR.epoch(), key, numbers.merge(author, 1L, Long::sum), operation, new FakeSignatures(key));
    }

    private Outcome ask(int author, Operation operation) {
        Request request = request(author, operation);
        ledger = (Ledger) ledger.apply(RequestCodec.payload(List.of(request))).orElseThrow();
        return ledger.outcome(request.author(), request.number()).orElseThrow();
    }

    private <E extends Event> List<E> events(Class<E> type) {
        return ledger.events().stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Test
    void who_only_passes_a_statement_on_does_not_say_it() {
        ask(MEMBER, new Propose(statement("weather", 1).bytes(), true));
        ask(MEMBER, new Propose(statement("greeter", 1).bytes()));
        ask(0, new Vote(statement("weather", 1).hash(), true));
        assertThat(ledger.open())
                .allSatisfy(open ->
                        assertThat(open.relayed()).isEqualTo(open.statement().equals(statement("weather", 1))))
                .hasSize(2);
    }

    @Test
    void a_quorum_of_yes_accepts_a_statement_and_closes_all_else_about_the_same() {
        Document<StatementDocument> weather = statement("weather", 1);
        assertThat(ask(MEMBER, new Propose(weather.bytes()))).isEqualTo(Outcome.DONE);
        assertThat(events(Opened.class))
                .singleElement()
                .matches(one -> one.statement().equals(weather));
        Document<StatementDocument> rival = Document.statement(
                StatementDocument.of(CHARTER, new Register("directive", "weather"), 3, CHARTER, 1, 2, 0, new byte[0])
                        .toBytes());
        ask(MEMBER + 1, new Propose(rival.bytes()));
        ask(0, new Vote(weather.hash(), false));
        ask(0, new Vote(weather.hash(), true));
        ask(1, new Vote(weather.hash(), true));
        assertThat(events(Accepted.class)).isEmpty();
        assertThat(ledger.open()).hasSize(2);

        ask(3, new Vote(weather.hash(), true));
        assertThat(events(Accepted.class))
                .singleElement()
                .matches(one -> one.statement().equals(weather));
        assertThat(events(Closed.class))
                .singleElement()
                .matches(one -> one.document().equals(rival.hash()));
        assertThat(ledger.open()).isEmpty();
        assertThat(ledger.accepted(new Register("directive", "weather"))).contains(weather.hash());
        assertThat(ledger.decided())
                .containsExactly(new Ledger.Decided(weather.hash(), new Register("directive", "weather")));
        assertThat(ask(MEMBER, new Propose(rival.bytes())).code()).isEqualTo(Code.OUTRANKED);
        assertThat(ask(MEMBER, new Propose(statement("weather", 2).bytes()))).isEqualTo(Outcome.DONE);
        assertThat(ledger.standing(FakeSignatures.key(0))).isEqualTo(new Standing(510, 1, 0, 0));
        assertThat(ledger.standing(FakeSignatures.key(2))).isEqualTo(new Standing(480, 0, 0, 1));
    }

    @Test
    void where_no_quorum_can_come_it_is_refused() {
        Document<StatementDocument> weather = statement("weather", 1);
        ask(MEMBER, new Propose(weather.bytes()));
        ask(0, new Vote(weather.hash(), true));
        ask(1, new Vote(weather.hash(), false));
        assertThat(ledger.open()).singleElement().satisfies(one -> {
            assertThat(one.yes()).containsExactly(FakeSignatures.key(0));
            assertThat(one.no()).containsExactly(FakeSignatures.key(1));
        });
        ask(2, new Vote(weather.hash(), false));
        assertThat(events(Closed.class)).hasSize(1);
        assertThat(ledger.open()).isEmpty();
        assertThat(ledger.standing(FakeSignatures.key(0))).isEqualTo(new Standing(450, 0, 1, 0));
        assertThat(ask(3, new Vote(weather.hash(), true)).code()).isEqualTo(Code.GONE);
    }

    @Test
    void who_is_no_validator_has_no_word_and_nonsense_opens_nothing() {
        Document<StatementDocument> weather = statement("weather", 1);
        ask(MEMBER, new Propose(weather.bytes()));
        assertThat(ask(MEMBER, new Vote(weather.hash(), true)).code()).isEqualTo(Code.INVALID);
        assertThat(ask(MEMBER, new End(CHARTER)).code()).isEqualTo(Code.INVALID);
        assertThat(ask(MEMBER, new Lapse("x", 1)).code()).isEqualTo(Code.INVALID);
        assertThat(ask(MEMBER, new Propose(new byte[] {1})).code()).isEqualTo(Code.INVALID);
        assertThat(ledger.open()).hasSize(1);
    }

    @Test
    void one_member_fills_only_its_own_places() {
        for (int i = 0; i < Proposals.MAX_OF_AUTHOR; i++) {
            ask(MEMBER, new Propose(statement("c" + i, 1).bytes()));
        }
        assertThat(ask(MEMBER, new Propose(statement("one-more", 1).bytes())).code())
                .isEqualTo(Code.FULL);
        assertThat(ask(MEMBER + 1, new Propose(statement("one-more", 1).bytes())))
                .isEqualTo(Outcome.DONE);
    }

    @Test
    void requests_count_once_and_forged_ones_never() {
        Request first = request(MEMBER, new Propose(statement("weather", 1).bytes()));
        byte[] payload = RequestCodec.payload(List.of(first));
        ledger = (Ledger) ledger.apply(payload).orElseThrow();
        assertThat(ledger.apply(payload)).isEmpty();
        var forged = new Request(first.author(), 9, first.operation(), FakeSignatures.broken(first.signature()));
        assertThat(ledger.apply(RequestCodec.payload(List.of(forged)))).isEmpty();
        var replayed = new Request(first.author(), 9, first.operation(), first.signature());
        assertThat(ledger.apply(RequestCodec.payload(List.of(replayed)))).isEmpty();
        assertThat(ledger.apply(new byte[] {1, 2, 3})).isEmpty();
    }

    @Test
    void a_fence_is_granted_once_its_epoch_is_quiet_and_ends_by_the_word_of_an_honest_validator() {
        assertThat(ask(MEMBER, new Acquire("component/weather", 5)).code()).isEqualTo(Code.QUIET);
        long quiet = events(Held.class).getFirst().since();
        ask(0, new Lapse(Fences.QUIET, quiet));
        assertThat(ask(MEMBER, new Acquire("component/weather", 1)).code())
                .as("one validator may lie")
                .isEqualTo(Code.QUIET);
        ask(2, new Lapse(Fences.QUIET, quiet));
        assertThat(ledger.fenceEpoch()).isEqualTo(5);
        Outcome granted = ask(MEMBER, new Acquire("component/weather", 5));
        assertThat(granted.code()).isEqualTo(Code.DONE);
        assertThat(ask(MEMBER + 1, new Acquire("component/weather", 5)).code()).isEqualTo(Code.HELD);

        long before = ledger.fences().getFirst().since();
        assertThat(ask(MEMBER, new Renew("component/weather", granted.number())).number())
                .isEqualTo(granted.number());
        assertThat(ask(0, new Lapse("component/weather", before)).code())
                .as("it lived since then")
                .isEqualTo(Code.GONE);
        long since = ledger.fences().getFirst().since();
        ask(0, new Lapse("component/weather", since));
        ask(0, new Lapse("component/weather", since));
        assertThat(ledger.fences()).hasSize(1);
        ask(1, new Lapse("component/weather", since));
        assertThat(events(Freed.class)).hasSize(1);
        assertThat(ask(MEMBER, new Renew("component/weather", granted.number())).code())
                .isEqualTo(Code.GONE);
        Outcome next = ask(MEMBER + 1, new Acquire("component/weather", 5));
        assertThat(next.number()).isGreaterThan(granted.number());
        assertThat(ask(MEMBER, new Release("component/weather", next.number())).code())
                .isEqualTo(Code.GONE);
        assertThat(ask(MEMBER + 1, new Release("component/weather", next.number())))
                .isEqualTo(Outcome.DONE);
    }

    @Test
    void an_epoch_ends_with_a_quorum_for_one_charter_and_the_next_goes_on_with_what_stands() {
        Document<StatementDocument> open = statement("open", 1);
        ask(MEMBER, new Propose(open.bytes()));
        ask(0, new Vote(open.hash(), true));
        Hash other = Hash.sha256(new byte[] {8});
        ask(0, new End(other));
        ask(1, new End(CHARTER));
        ask(2, new End(CHARTER));
        assertThat(ledger.ended()).isFalse();
        ask(0, new End(CHARTER));
        assertThat(ledger.ended()).isTrue();
        assertThat(ledger.apply(RequestCodec.payload(List.of(request(MEMBER, new Acquire("x", 1))))))
                .isEmpty();
        assertThat(ledger.apply(new byte[0])).contains(ledger);

        var next = new Validators(
                CHARTER,
                List.of(FakeSignatures.key(4), FakeSignatures.key(5), FakeSignatures.key(6), FakeSignatures.key(7)));
        Ledger begun = ledger.next(next);
        assertThat(begun.ended()).isFalse();
        assertThat(begun.open()).singleElement().matches(one -> one.yes().isEmpty());
        assertThat(Ledger.load(begun.save(), next, new FakeSignatures(FakeSignatures.key(4)))
                        .root())
                .isEqualTo(begun.root());
    }

    private Operation some(Random random) {
        Document<StatementDocument> statement = statement("c" + random.nextInt(6), 1 + random.nextInt(3));
        String fence = "f" + random.nextInt(3);
        long since = random.nextInt(200);
        return switch (random.nextInt(8)) {
            case 0, 1 -> new Propose(statement.bytes());
            case 2, 3, 4 -> new Vote(statement.hash(), random.nextInt(4) > 0);
            case 5 -> new Acquire(fence, 1);
            case 6 -> new Renew(fence, random.nextInt(20));
            default -> new Lapse(random.nextInt(3) == 0 ? "" : fence, since);
        };
    }

    /// One replica takes the requests one by one, one in blocks, and one starts again now and then.
    @Test
    void all_replicas_have_the_same_state_however_the_requests_were_cut_into_blocks() {
        Seeds.each(30, seed -> {
            var random = new Random(seed);
            numbers.clear();
            var signatures = new FakeSignatures(FakeSignatures.key(0));
            Ledger single = Ledger.empty(FOUR, signatures);
            Ledger whole = single;
            Ledger restarted = single;
            for (int block = 0; block < 40; block++) {
                List<Request> requests = new ArrayList<>();
                for (int i = 0; i < 1 + random.nextInt(8); i++) {
                    requests.add(request(random.nextInt(6), some(random)));
                }
                for (Request one : requests) {
                    single = (Ledger)
                            single.apply(RequestCodec.payload(List.of(one))).orElseThrow();
                }
                byte[] payload = RequestCodec.payload(requests);
                whole = (Ledger) whole.apply(payload).orElseThrow();
                restarted = (Ledger) Ledger.load(restarted.save(), FOUR, signatures)
                        .apply(payload)
                        .orElseThrow();
                assertThat(whole.root()).isEqualTo(single.root()).isEqualTo(restarted.root());
            }
        });
    }

    @Test
    void of_authors_that_are_no_validators_the_oldest_are_forgotten() {
        ask(0, new Acquire("x", 1));
        for (int author = 0; author <= Authors.MAX; author++) {
            ask(100 + author, new Renew("x", 1));
        }
        assertThat(ledger.last(FakeSignatures.key(100))).isZero();
        assertThat(ledger.last(FakeSignatures.key(0))).isEqualTo(1);
        assertThat(Optional.of(ledger.last(FakeSignatures.key(100 + Authors.MAX))))
                .contains(1L);
    }
}
