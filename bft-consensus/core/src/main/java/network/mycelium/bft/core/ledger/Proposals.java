package network.mycelium.bft.core.ledger;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.bft.core.ledger.Event.Accepted;
import network.mycelium.bft.core.ledger.Event.Closed;
import network.mycelium.bft.core.ledger.Event.Opened;
import network.mycelium.bft.core.ledger.Operation.Propose;
import network.mycelium.bft.core.ledger.Operation.Vote;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.core.wire.MalformedDocument;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Statements that are open, and what was accepted last about each thing.
final class Proposals {
    static final int MAX_OPEN = 256;
    /// Of one member.
    static final int MAX_OF_AUTHOR = 16;
    /// Of all open statements.
    static final int MAX_BYTES = 4 << 20;
    /// Things about which is remembered what was accepted.
    static final int MAX_DECISIONS = 4_096;

    /// Statements of which is remembered that they were refused.
    static final int MAX_REFUSED = 1_024;

    private static final String OPEN = "open/";
    private static final String REFUSED = "refused/";
    private static final String DECIDED = "decided/";

    /// @param yes who said so, as a set of places
    record Proposal(Key author, boolean relayed, Document<StatementDocument> statement, byte[] yes, byte[] no) {
        Ledger.Open among(Validators validators) {
            return new Ledger.Open(author, relayed, statement, keys(validators, yes), keys(validators, no));
        }

        private static Set<Key> keys(Validators validators, byte[] places) {
            return IntStream.range(0, validators.size())
                    .filter(place -> Draft.has(places, place))
                    .mapToObj(validators.keys()::get)
                    .collect(Collectors.toSet());
        }

        private Proposal with(byte[] yes, byte[] no) {
            return new Proposal(author, relayed, statement, yes, no);
        }

        private byte[] toBytes() {
            var out = new ProtoWriter().bytes(1, author.message()).bytes(2, statement.bytes());
            Fields.put(out, 3, yes);
            Fields.put(out, 4, no);
            Fields.put(out, 5, relayed);
            return out.toBytes();
        }

        private static Proposal read(byte[] value) {
            Key author = null;
            boolean relayed = false;
            Document<StatementDocument> statement = null;
            byte[] yes = {};
            byte[] no = {};
            var in = new ProtoReader(value);
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case 1 -> author = Key.of(in.bytes());
                    case 2 -> statement = Document.statement(in.bytes());
                    case 3 -> yes = in.bytes();
                    case 4 -> no = in.bytes();
                    case 5 -> relayed = Fields.flag(in);
                    default -> {}
                }
            }
            return new Proposal(author, relayed, statement, yes, no);
        }
    }

    /// What was accepted last about something.
    ///
    /// @param serial of the request that decided it
    record Decision(Hash document, int charter, long sequence, long serial) {
        private byte[] toBytes() {
            var out = new ProtoWriter().bytes(1, document.bytes());
            Fields.put(out, 2, charter);
            Fields.put(out, 3, sequence);
            Fields.put(out, 4, serial);
            return out.toBytes();
        }

        private static Decision read(byte[] value) {
            Hash document = null;
            int charter = 0;
            long sequence = 0;
            long serial = 0;
            var in = new ProtoReader(value);
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case 1 -> document = Hash.of(in.bytes());
                    case 2 -> charter = Fields.number(in);
                    case 3 -> sequence = in.varint();
                    case 4 -> serial = in.varint();
                    default -> {}
                }
            }
            return new Decision(document, charter, sequence, serial);
        }

        private boolean outranks(StatementDocument other) {
            return charter > other.charter() || charter == other.charter() && sequence >= other.sequence();
        }
    }

    private Proposals() {}

    static List<Proposal> open(Tree tree) {
        return tree.under(OPEN).stream()
                .map(entry -> Proposal.read(entry.value()))
                .toList();
    }

    static Optional<Proposal> open(Tree tree, Hash document) {
        return tree.get(OPEN + document).map(Proposal::read);
    }

    static boolean isRefused(Tree tree, Hash document) {
        return tree.get(REFUSED + document).isPresent();
    }

    static Optional<Decision> decided(Tree tree, Register register) {
        return tree.get(key(register)).map(Decision::read);
    }

    private static String key(Register register) {
        return DECIDED + register.kind() + "\0" + register.key();
    }

    /// What was accepted last about each thing, the latest first.
    static List<Ledger.Decided> decided(Tree tree) {
        record Entry(String key, Decision decision) {}
        return tree.under(DECIDED).stream()
                .map(entry -> new Entry(entry.key().substring(DECIDED.length()), Decision.read(entry.value())))
                .sorted(Comparator.comparingLong(
                                (Entry entry) -> entry.decision().serial())
                        .reversed())
                .map(entry -> {
                    String[] parts = entry.key().split("\0", 2);
                    return new Ledger.Decided(entry.decision().document(), new Register(parts[0], parts[1]));
                })
                .toList();
    }

    static Outcome propose(Draft draft, Key author, Propose request) {
        Document<StatementDocument> statement;
        try {
            statement = Document.statement(request.document());
        } catch (MalformedDocument e) {
            return Outcome.of(Code.INVALID);
        }
        if (draft.tree.get(OPEN + statement.hash()).isPresent()) {
            return Outcome.DONE;
        }
        Optional<Decision> decided = decided(draft.tree, statement.content().register());
        if (decided.filter(decision -> decision.document().equals(statement.hash()))
                .isPresent()) {
            // Who asks again lacks signatures of validators that died before they gave them.
            draft.events.add(new Accepted(statement));
            return Outcome.DONE;
        }
        if (decided.filter(decision -> decision.outranks(statement.content())).isPresent()) {
            return Outcome.of(Code.OUTRANKED);
        }
        if (isRefused(draft.tree, statement.hash())) {
            return Outcome.of(Code.REFUSED);
        }
        if (!hasRoom(draft.tree, author, request.document().length)) {
            return Outcome.of(Code.FULL);
        }
        var proposal = new Proposal(author, request.relayed(), statement, new byte[0], new byte[0]);
        draft.tree = draft.tree.with(OPEN + statement.hash(), proposal.toBytes());
        draft.events.add(new Opened(author, statement));
        return Outcome.DONE;
    }

    private static boolean hasRoom(Tree tree, Key author, int bytes) {
        List<Proposal> all = open(tree);
        return all.size() < MAX_OPEN
                && all.stream().filter(one -> one.author().equals(author)).count() < MAX_OF_AUTHOR
                && all.stream().mapToLong(one -> one.statement().bytes().length).sum() + bytes <= MAX_BYTES;
    }

    static Outcome vote(Draft draft, int place, Vote vote) {
        Optional<Proposal> found = open(draft.tree, vote.document());
        if (found.isEmpty()) {
            return Outcome.of(Code.GONE);
        }
        Proposal before = found.get();
        var now = before.with(Draft.with(before.yes(), place, vote.yes()), Draft.with(before.no(), place, !vote.yes()));
        if (draft.isQuorum(now.yes())) {
            accept(draft, now);
        } else if (draft.hasHonest(now.no())) {
            Standings.count(draft, now.no(), now.yes());
            close(draft, now, Optional.empty());
            refuse(draft, vote.document());
        } else {
            draft.tree = draft.tree.with(OPEN + vote.document(), now.toBytes());
        }
        return Outcome.DONE;
    }

    private static void accept(Draft draft, Proposal accepted) {
        Standings.count(draft, accepted.yes(), accepted.no());
        StatementDocument statement = accepted.statement().content();
        String key = key(statement.register());
        if (draft.tree.get(key).isEmpty() && ++draft.decisions > MAX_DECISIONS) {
            forgetOldest(draft);
        }
        var decision =
                new Decision(accepted.statement().hash(), statement.charter(), statement.sequence(), draft.serial);
        draft.tree = draft.tree.without(OPEN + accepted.statement().hash()).with(key, decision.toBytes());
        draft.events.add(new Accepted(accepted.statement()));
        for (Proposal other : open(draft.tree)) {
            StatementDocument rival = other.statement().content();
            if (rival.register().equals(statement.register()) && decision.outranks(rival)) {
                close(draft, other, Optional.of(accepted.statement()));
            }
        }
    }

    private static void close(Draft draft, Proposal proposal, Optional<Document<StatementDocument>> winner) {
        Hash document = proposal.statement().hash();
        draft.tree = draft.tree.without(OPEN + document);
        draft.events.add(new Closed(proposal.among(draft.validators), winner));
    }

    private static void refuse(Draft draft, Hash document) {
        var serial = new ProtoWriter();
        Fields.put(serial, 1, draft.serial);
        draft.tree = draft.tree.with(REFUSED + document, serial.toBytes());
        if (++draft.refused > MAX_REFUSED) {
            draft.tree.under(REFUSED).stream()
                    .min(Comparator.comparingLong(entry -> serial(entry.value())))
                    .ifPresent(oldest -> {
                        draft.tree = draft.tree.without(oldest.key());
                        draft.refused--;
                    });
        }
    }

    private static long serial(byte[] value) {
        var in = new ProtoReader(value);
        return in.next() == 1 ? in.varint() : 0;
    }

    private static void forgetOldest(Draft draft) {
        draft.tree.under(DECIDED).stream()
                .min(Comparator.comparingLong(
                        entry -> Decision.read(entry.value()).serial()))
                .ifPresent(oldest -> {
                    draft.tree = draft.tree.without(oldest.key());
                    draft.decisions--;
                });
    }

    /// For the next set of validators: open proposals stay, and are voted on again.
    static Tree carried(Tree tree) {
        Tree next = tree;
        for (Proposal one : open(tree)) {
            Proposal anew = one.with(new byte[0], new byte[0]);
            next = next.with(OPEN + one.statement().hash(), anew.toBytes());
        }
        return next;
    }
}
