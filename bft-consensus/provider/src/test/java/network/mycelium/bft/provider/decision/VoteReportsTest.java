package network.mycelium.bft.provider.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.bft.core.Votes;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Operation.Propose;
import network.mycelium.bft.core.ledger.Operation.Vote;
import network.mycelium.bft.core.ledger.Request;
import network.mycelium.bft.core.ledger.RequestCodec;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.trust.Trust;
import org.junit.jupiter.api.Test;

class VoteReportsTest {
    private static final Validators FOUR = Votes.validators(4);

    private Ledger ledger = Ledger.empty(FOUR, Votes.signatures(0));
    private long number;

    private void ask(int validator, Operation operation) {
        Request request =
                Request.sign(Votes.EPOCH, FOUR.keys().get(validator), ++number, operation, Votes.signatures(validator));
        ledger = (Ledger) ledger.apply(RequestCodec.payload(List.of(request))).orElseThrow();
    }

    @Test
    void who_agreed_who_did_not_and_who_was_not_there_is_told_once() {
        List<String> told = new ArrayList<>();
        Trust trust = Fakes.of(
                Trust.class,
                Map.of("report", a -> told.add("%s %s %s".formatted(place((PeerId) a.get(0)), a.get(1), a.get(2)))));
        var reports = new VoteReports(PeerId.parse(FOUR.keys().getFirst().peer()));
        reports.tell(ledger, trust);
        Document<StatementDocument> wanted = Document.statement(StatementDocument.of(
                        Votes.BLOCK, new Register("directive", "weather"), 1, Votes.BLOCK, 1, 1, 0, new byte[0])
                .toBytes());
        ask(0, new Propose(wanted.bytes()));
        ask(3, new Vote(wanted.hash(), false));
        reports.tell(ledger, trust);
        assertThat(told).isEmpty();
        for (int validator = 0; validator < 3; validator++) {
            ask(validator, new Vote(wanted.hash(), true));
        }
        reports.tell(ledger, trust);
        reports.tell(ledger, trust);
        assertThat(told).containsExactly("1 ACCURACY CORRECT", "2 ACCURACY CORRECT", "3 ACCURACY WRONG");
    }

    private static int place(PeerId peer) {
        return FOUR.keys().stream().map(key -> key.peer()).toList().indexOf(peer.toString());
    }
}
