package network.mycelium.identity.core.store;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import network.mycelium.identity.core.document.Compaction;
import network.mycelium.identity.core.document.Compaction.Scope;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.Rule;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.document.Tombstones;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.member.Renewal;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;

/// Decides which compactions an honest signer drafts and which it co-signs. It changes nothing.
///
/// Where one signature decides a kind, each operator compacts its own signatures. Otherwise one compaction applies to
/// all, and takes so many signers that one of them has signed each statement in effect.
public final class Compactor {
    /// Removed objects of one kind at which a compaction is due.
    public static final int DUE = 256;
    /// The same for revoked members. They stay much longer, because `network readmit` needs the revocation.
    public static final int DUE_MEMBERS = 2_048;

    /// How far one compaction may advance, so that no single signer can use up the sequences.
    private static final long MAX_STEP = 1 << 16;
    /// How far a draft's own sequence may be above that of the compaction in effect.
    private static final long MAX_DRAFTS = 1 << 10;
    /// A member's sequence restarts in each generation, so a forgotten certificate may be above the revocation.
    private static final long GENERATION_MARGIN = 1 << 10;

    private static final String ADMISSION = "admission";

    /// A compaction to sign.
    ///
    /// @param removed how many objects it frees
    /// @param needed how many signatures it takes
    public record Draft(Document<StatementDocument> document, String kind, int removed, int needed) {}

    private final Kept kept;
    private final Key self;
    private final long now;

    Compactor(Kept kept, Key self, long now) {
        this.kept = kept;
        this.self = self;
        this.now = now;
    }

    private StatementBook book() {
        return kept.statements;
    }

    private Authority authority() {
        return kept.statements.authority();
    }

    /// Whether a compaction is in effect. From then on the network relies on the limits that came with compactions.
    public boolean isInUse() {
        return !book().holders(Compaction.KIND).isEmpty();
    }

    /// A compaction that voids nothing, by which an operator makes [#isInUse] true.
    public Document<StatementDocument> marker() {
        return statement(Scope.of(self, Rule.OTHERS), new Compaction(0, new TreeSet<>()));
    }

    /// @param all whether a single removed object is enough, except for members
    public List<Draft> due(boolean all) {
        List<Draft> drafts = new ArrayList<>();
        for (String kind : book().kinds()) {
            int least = isMembership(kind) ? DUE_MEMBERS : all ? 1 : DUE;
            if (maySign(kind)) {
                draft(kind, least).ifPresent(drafts::add);
            }
        }
        return drafts;
    }

    /// The kinds with removed objects that only validators can compact, unless this signer is one.
    public List<String> leftToValidators() {
        return book().kinds().stream()
                .filter(kind -> authority().rule(kind).quorum()
                        && !authority().charter().validators().contains(self)
                        && book().registers(kind).stream().anyMatch(this::isRemoved))
                .sorted()
                .toList();
    }

    /// Nothing is compacted while the store's view may be incomplete, or a fork may undo the charter.
    private boolean maySign(String kind) {
        Rule rule = authority().rule(kind);
        boolean signer = rule.quorum()
                ? authority().charter().validators().contains(self)
                : authority().charter().operator(self).isPresent();
        return signer
                && !rule.once()
                && !kind.equals(Compaction.KIND)
                && kept.charters.missingPin().isEmpty()
                && authority().missingLists().isEmpty()
                && kept.charters.forks().isEmpty();
    }

    private boolean isOwn(String kind) {
        return authority().rule(kind).operators() == 1;
    }

    private static boolean isMembership(String kind) {
        return kind.equals(MemberBody.KIND) || kind.equals(Renewal.KIND);
    }

    private Optional<Draft> draft(String kind, int least) {
        List<Entry> removable = new ArrayList<>();
        List<Entry> needed = new ArrayList<>();
        for (Register register : book().registers(kind)) {
            boolean removed = isRemoved(register) && (!isOwn(kind) || mayRelease(register));
            for (Entry entry : book().of(register)) {
                if (entry.roots.isEmpty() && (!isOwn(kind) || entry.operators.contains(self))) {
                    (isPending(entry) || !removed && entry.satisfied ? needed : removable).add(entry);
                }
            }
        }
        if (removable.size() < least) {
            return Optional.empty();
        }
        var everything = new Compaction(through(kind, removable), new TreeSet<>());
        int version = authority().charter().version();
        SortedSet<Hash> spared = new TreeSet<>();
        needed.stream()
                .filter(entry -> everything.covers(version, entry.document))
                .forEach(entry -> spared.add(
                        Compaction.id(entry.satisfied ? entry.register().hash() : entry.document.hash())));
        var body = new Compaction(everything.through(), spared);
        int freed = (int) removable.stream()
                .filter(entry -> entry.satisfied && body.covers(version, entry.document))
                .map(Entry::register)
                .distinct()
                .count();
        Scope scope = isOwn(kind) ? Scope.of(self, kind) : Scope.shared(kind);
        return freed == 0 || spared.size() > Compaction.MAX_KEPT || isProposed(scope, body)
                ? Optional.empty()
                : Optional.of(new Draft(
                        statement(scope, body), kind, freed, authority().needed(scope.register())));
    }

    private long through(String kind, List<Entry> removable) {
        long floor = book().floor(self, kind);
        long highest = removable.stream()
                .filter(entry -> entry.satisfied
                        && entry.statement().charter() == authority().charter().version())
                .mapToLong(entry -> entry.statement().sequence())
                .reduce(floor, Math::max);
        return Math.min(highest + (isMembership(kind) ? GENERATION_MARGIN : 0), floor + MAX_STEP);
    }

    /// A proposal that would replace what is in effect.
    private boolean isPending(Entry entry) {
        return !entry.satisfied && !isBelowHolder(entry);
    }

    private boolean isBelowHolder(Entry entry) {
        return book().holder(entry.register())
                .filter(holder -> Entry.RANK.compare(entry, holder) < 0)
                .isPresent();
    }

    /// Whether the register means the same as no statement at all. A tombstone above a rooted statement has to stay.
    private boolean isRemoved(Register register) {
        Entry holder = book().holder(register).orElse(null);
        if (holder == null || book().of(register).stream().anyMatch(entry -> !entry.roots.isEmpty())) {
            return false;
        }
        return switch (register.kind()) {
            // Without the revocation, a valid admission would certify the member again.
            case MemberBody.KIND ->
                holder.statement().member().orElseThrow().revoked()
                        && book().holder(new Register(ADMISSION, register.key()))
                                .filter(admission -> !Holding.expired(admission.held(), now))
                                .isEmpty();
            case Renewal.KIND -> kept.members.member(register.key()).isEmpty();
            default -> Tombstones.isTombstone(holder.statement()) || Holding.expired(holder.held(), now);
        };
    }

    /// An operator keeps its tombstone until the other operators have released what it outranks.
    private boolean mayRelease(Register register) {
        Entry holder = book().holder(register).orElseThrow();
        return register.kind().equals(Renewal.KIND)
                || !holder.operators.contains(self)
                || book().of(register).stream()
                        .allMatch(entry -> entry == holder || Set.of(self).containsAll(entry.operators));
    }

    private boolean isProposed(Scope scope, Compaction body) {
        return pending(scope).stream()
                .anyMatch(entry -> entry.signers().contains(self)
                        && Compaction.of(entry.statement()).equals(Optional.of(body)));
    }

    /// The proposed compactions of a scope under the present charter, the highest rank first.
    private List<Entry> pending(Scope scope) {
        long limit = sequenceInEffect(scope) + MAX_DRAFTS;
        return book().of(scope.register()).stream()
                .filter(this::isPending)
                .filter(entry ->
                        entry.statement().charter() == authority().charter().version())
                .filter(entry ->
                        entry.statement().sequence() <= limit || entry.signers().contains(self))
                .sorted(Entry.RANK.reversed())
                .toList();
    }

    private long sequenceInEffect(Scope scope) {
        return book().holder(scope.register())
                .map(Entry::statement)
                .filter(holder -> holder.charter() == authority().charter().version())
                .map(StatementDocument::sequence)
                .orElse(0L);
    }

    /// Ranks above this signer's earlier drafts, so that none of those can take effect after it.
    private Document<StatementDocument> statement(Scope scope, Compaction body) {
        long sequence = pending(scope).stream()
                        .filter(entry -> entry.signers().contains(self)
                                || entry.statement().sequence() < sequenceInEffect(scope) + MAX_DRAFTS / 2)
                        .mapToLong(entry -> entry.statement().sequence())
                        .reduce(sequenceInEffect(scope), Math::max)
                + 1;
        return Document.statement(StatementDocument.of(
                        kept.genesis.hash(),
                        scope.register(),
                        authority().charter().version(),
                        kept.charters.tip().hash(),
                        sequence,
                        now,
                        0,
                        body.toBytes())
                .toBytes());
    }

    /// The compactions that others proposed and that drop nothing in use here; one of each kind at most.
    public List<Document<StatementDocument>> signable() {
        List<Document<StatementDocument>> all = new ArrayList<>();
        for (Register register : book().registers(Compaction.KIND)) {
            Scope.of(register)
                    .filter(scope -> scope.signer().isEmpty() && !isOwn(scope.kind()) && maySign(scope.kind()))
                    .flatMap(scope -> pending(scope).stream()
                            .takeWhile(entry -> !entry.signers().contains(self))
                            .filter(entry -> isHarmless(scope.kind(), entry.statement()))
                            .findFirst())
                    .ifPresent(entry -> all.add(entry.document));
        }
        return all;
    }

    private boolean isHarmless(String kind, StatementDocument proposal) {
        Compaction body = Compaction.of(proposal).orElse(null);
        long floor = book().floor(self, kind);
        if (body == null || body.through() < floor || body.through() > floor + MAX_STEP) {
            return false;
        }
        Set<Hash> unknown = new HashSet<>(body.kept());
        boolean frees = false;
        for (Register register : book().registers(kind)) {
            book().holder(register).ifPresent(holder -> unknown.remove(Compaction.id(register.hash())));
            for (Entry entry : book().of(register)) {
                if (isBelowHolder(entry)) {
                    continue;
                }
                unknown.remove(Compaction.id(entry.document.hash()));
                if (entry.roots.isEmpty() && body.covers(proposal.charter(), entry.document)) {
                    if (entry.satisfied ? !isRemoved(register) : entry.signers().contains(self)) {
                        return false;
                    }
                    frees |= entry.satisfied;
                }
            }
        }
        // An id that is unknown here could bring back a statement that an earlier compaction voided.
        return frees && unknown.isEmpty();
    }

    /// The latest compaction of a kind that this signer proposed or co-signed and that still lacks signatures.
    private Optional<StatementDocument> promised(String kind) {
        return pending(Scope.shared(kind)).stream()
                .filter(entry -> !isOwn(kind))
                .filter(entry -> entry.signers().contains(self))
                .findFirst()
                .map(Entry::statement);
    }

    /// The sequence that this signer's new statements of a kind must exceed. Proposed compactions count too, because
    /// their signers refuse to approve what they cover.
    public long floor(String kind) {
        return pending(Scope.shared(kind)).stream()
                .flatMap(entry -> Compaction.of(entry.statement()).stream())
                .mapToLong(Compaction::through)
                .filter(through -> through <= highestFloor(kind))
                .reduce(book().floor(self, kind), Math::max);
    }

    /// The highest [#floor] that another honest signer may have, for it may know of other proposed compactions.
    public long highestFloor(String kind) {
        long floor = book().floor(self, kind);
        return isOwn(kind) || book().of(Scope.shared(kind).register()).isEmpty() ? floor : floor + MAX_STEP;
    }

    /// Whether this signer's signature of a statement is void, or will be by a compaction that it signed.
    public boolean voids(Document<StatementDocument> document) {
        return book().voids(self, document)
                || promised(document.content().kind())
                        .flatMap(promise ->
                                Compaction.of(promise).filter(body -> body.covers(promise.charter(), document)))
                        .isPresent();
    }
}
