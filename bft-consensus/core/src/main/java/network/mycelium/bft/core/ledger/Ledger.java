package network.mycelium.bft.core.ledger;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.bft.core.chain.State;
import network.mycelium.bft.core.ledger.Operation.Acquire;
import network.mycelium.bft.core.ledger.Operation.End;
import network.mycelium.bft.core.ledger.Operation.Lapse;
import network.mycelium.bft.core.ledger.Operation.Propose;
import network.mycelium.bft.core.ledger.Operation.Release;
import network.mycelium.bft.core.ledger.Operation.Renew;
import network.mycelium.bft.core.ledger.Operation.Vote;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.bft.core.ledger.Proposals.Decision;
import network.mycelium.bft.core.ledger.Standings.Standing;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The replicated state of the validators: see the page of this package. It never changes.
public final class Ledger implements State {
    /// The most decisions that [#decided] remembers.
    public static final int MAX_DECISIONS = Proposals.MAX_DECISIONS;

    private final Validators validators;
    private final Signatures signatures;
    private final Tree tree;
    private final boolean ended;
    private final List<Event> events;

    private Ledger(Validators validators, Signatures signatures, Tree tree, boolean ended, List<Event> events) {
        this.validators = validators;
        this.signatures = signatures;
        this.tree = tree;
        this.ended = ended;
        this.events = events;
    }

    /// The ledger of a network's first validators, and of a set that starts without a predecessor's state.
    public static Ledger empty(Validators validators, Signatures signatures) {
        return new Ledger(validators, signatures, Tree.EMPTY, false, List.of());
    }

    /// What [#save] gave, in the same epoch.
    ///
    /// @throws IllegalArgumentException if the bytes are no ledger
    public static Ledger load(byte[] saved, Validators validators, Signatures signatures) {
        Tree tree = Tree.EMPTY;
        var in = new ProtoReader(saved);
        for (int field; (field = in.next()) != 0; ) {
            if (field != 1) {
                throw new IllegalArgumentException("a saved ledger has entries, and nothing else");
            }
            ProtoReader entry = in.message();
            String key = "";
            byte[] value = {};
            for (int part; (part = entry.next()) != 0; ) {
                switch (part) {
                    case 1 -> key = entry.utf8();
                    case 2 -> value = entry.bytes();
                    default -> {}
                }
            }
            tree = tree.with(key, value);
        }
        return new Ledger(validators, signatures, tree, new Draft(validators, tree).ended, List.of());
    }

    /// With which the next epoch begins, after this state ended one: all that stands, and no votes.
    public Ledger next(Validators others) {
        var draft = new Draft(others, Endings.carried(Fences.carried(Proposals.carried(tree))));
        draft.ended = false;
        return new Ledger(others, signatures, draft.finished(), false, List.of());
    }

    @Override
    public Hash root() {
        return tree.root();
    }

    @Override
    public boolean ended() {
        return ended;
    }

    /// What the last payload brought about, in order.
    public List<Event> events() {
        return events;
    }

    @Override
    public byte[] save() {
        var out = new ProtoWriter();
        for (Tree.Entry entry : tree.under("")) {
            out.message(1, new ProtoWriter().text(1, entry.key()).bytes(2, entry.value()));
        }
        return out.toBytes();
    }

    // What stands in it.

    /// @param relayed whether the author only found it in the network: its signatures say whose word it is
    /// @param yes the validators who said so
    public record Open(Key author, boolean relayed, Document<StatementDocument> statement, Set<Key> yes, Set<Key> no) {}

    public Validators validators() {
        return validators;
    }

    /// Statements that are voted on.
    public List<Open> open() {
        return Proposals.open(tree).stream().map(one -> one.among(validators)).toList();
    }

    /// The statement with this hash, while it is voted on.
    public Optional<Open> open(Hash document) {
        return Proposals.open(tree, document).map(one -> one.among(validators));
    }

    /// Whether the validators refused this statement; the oldest of very many are forgotten.
    public boolean isRefused(Hash document) {
        return Proposals.isRefused(tree, document);
    }

    /// Hash of the statement that was accepted last about something.
    public Optional<Hash> accepted(Register register) {
        return Proposals.decided(tree, register).map(Decision::document);
    }

    /// What was accepted last about something.
    ///
    /// @param document hash of the statement
    public record Decided(Hash document, Register register) {}

    /// What was accepted last about each thing, the latest first; the oldest of very many are forgotten.
    public List<Decided> decided() {
        return Proposals.decided(tree);
    }

    /// The charter that names the next validators; empty while the epoch lasts.
    public Optional<Hash> successor() {
        return ended ? Endings.successor(validators, tree) : Optional.empty();
    }

    /// Whether a validator asked to end the epoch with this charter.
    public boolean asksToEnd(Key validator, Hash charter) {
        return Endings.isNamed(tree, validators.indexOf(validator), charter);
    }

    public Standing standing(Key validator) {
        return Standings.of(tree, validator);
    }

    /// @param holder empty while nothing is granted yet
    /// @param since see [Event.Held]
    public record Grant(String fence, Optional<Key> holder, long number, long since) {}

    public List<Grant> fences() {
        return Fences.all(tree).stream()
                .map(one -> new Grant(one.name(), Optional.ofNullable(one.holder()), one.number(), one.since()))
                .toList();
    }

    /// Of fences; 0 before the first one.
    public long fenceEpoch() {
        return new Draft(validators, tree).epoch;
    }

    /// What became of an author's last request.
    ///
    /// @return empty if that was another one
    public Optional<Outcome> outcome(Key author, long number) {
        return Authors.last(tree, author)
                .filter(last -> last.number() == number)
                .map(Authors.Last::outcome);
    }

    /// The number of an author's last request; 0 if it is not remembered.
    public long last(Key author) {
        return Authors.last(tree, author).map(Authors.Last::number).orElse(0L);
    }

    // Changing.

    /// @return nothing if a request is forged, or does not come after its author's last one
    @Override
    public Optional<State> apply(byte[] payload) {
        if (payload.length == 0) {
            return Optional.of(this);
        }
        List<Request> requests;
        try {
            requests = RequestCodec.payload(payload);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        boolean genuine = signatures.verify(
                requests.stream().map(one -> one.signed(validators.epoch())).toList());
        return genuine ? apply(requests).map(State.class::cast) : Optional.empty();
    }

    /// As [#apply(byte[])], for requests whose signatures are known to be right.
    Optional<Ledger> apply(List<Request> requests) {
        var draft = new Draft(validators, tree);
        if (ended) {
            return Optional.empty();
        }
        for (Request request : requests) {
            boolean old = Authors.last(draft.tree, request.author())
                    .filter(last -> last.number() >= request.number())
                    .isPresent();
            if (old) {
                return Optional.empty();
            }
            Authors.answer(draft, request, draft.ended ? Outcome.of(Code.ENDED) : operate(draft, request));
        }
        return Optional.of(
                new Ledger(validators, signatures, draft.finished(), draft.ended, List.copyOf(draft.events)));
    }

    private static Outcome operate(Draft draft, Request request) {
        Key author = request.author();
        return switch (request.operation()) {
            case Propose propose -> Proposals.propose(draft, author, propose);
            case Acquire acquire -> Fences.acquire(draft, author, acquire);
            case Renew renew -> Fences.renew(draft, author, renew.fence(), renew.number());
            case Release release -> Fences.release(draft, author, release.fence(), release.number());
            case Vote _, Lapse _, End _ ->
                draft.place(author)
                        .map(place -> word(draft, place, request.operation()))
                        .orElse(Outcome.of(Code.INVALID));
        };
    }

    /// What only validators may say.
    private static Outcome word(Draft draft, int place, Operation operation) {
        return switch (operation) {
            case Vote vote -> Proposals.vote(draft, place, vote);
            case Lapse lapse -> Fences.lapse(draft, place, lapse);
            case End end -> Endings.vote(draft, place, end);
            default -> throw new IllegalArgumentException("anybody may say " + operation);
        };
    }
}
