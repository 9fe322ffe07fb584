package network.mycelium.identity.core.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.identity.core.document.Compaction;
import network.mycelium.identity.core.document.Compaction.Scope;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.member.Renewal;
import network.mycelium.identity.core.state.Alarm;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.identity.core.state.Usage;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;

/// The stored statements, by register. A change recomputes only the registers that it touches.
final class StatementBook {
    /// What is kept of one register.
    private static final class Shelf {
        final Hash hash;
        final List<Entry> entries = new ArrayList<>(1);
        Map<Quotas.Owner, Integer> owners = Map.of();
        Entry holder;

        Shelf(Register register) {
            hash = register.hash();
        }

        boolean isInRoot() {
            return entries.stream().anyMatch(entry -> !entry.roots.isEmpty());
        }
    }

    private final Map<Hash, Entry> entries = new HashMap<>();
    private final NavigableMap<Register, Shelf> shelves = new TreeMap<>();
    private final Quotas quotas = new Quotas();
    private final Proposals proposals;
    private final Authority authority;
    private final Compactions compactions;
    private Set<Register> changed = new HashSet<>();

    /// @param before what was kept under another path
    StatementBook(Authority authority, Collection<Entry> before) {
        this.authority = authority;
        this.compactions = new Compactions(authority);
        this.proposals = new Proposals(this::holder);
        for (Entry entry : before) {
            Entry copy = entry.copy();
            entries.put(copy.document.hash(), copy);
            shelf(copy.register()).entries.add(copy);
        }
        // Compactions first, because they decide which other signatures count.
        List<Register> first = registers(Compaction.KIND);
        load(first);
        first.forEach(this::apply);
        load(List.copyOf(shelves.keySet()));
    }

    /// What counts of each quota first, then what holds; so that the order does not matter.
    private void load(List<Register> registers) {
        registers.forEach(register -> of(register).forEach(entry -> authority.support(entry, compactions)));
        registers.forEach(register -> assign(register, shelves.get(register)));
        work(registers);
    }

    /// Puts the compaction of a register into effect.
    ///
    /// @return the kind that it compacts; empty for any other register
    private Optional<String> apply(Register register) {
        Optional<Scope> scope = Scope.of(register);
        scope.ifPresent(one -> compactions.set(one, holder(register).map(Entry::statement)));
        return scope.map(Scope::kind).filter(kind -> !kind.equals(Compaction.KIND));
    }

    /// As [#work], and then for all that a changed compaction covers.
    private Set<Register> settle(Collection<Register> registers) {
        Set<Register> all = new HashSet<>(work(registers));
        for (Register register : List.copyOf(all)) {
            apply(register).ifPresent(kind -> {
                List<Register> covered = registers(kind);
                load(covered);
                all.addAll(changed);
                all.addAll(covered);
            });
        }
        return all;
    }

    boolean voids(Key signer, Document<StatementDocument> document) {
        return compactions.voids(signer, document);
    }

    long floor(Key signer, String kind) {
        return compactions.floor(signer, kind);
    }

    private Map<Register, Shelf> shelves(String kind) {
        return shelves.subMap(new Register(kind, ""), new Register(kind + '\0', ""));
    }

    List<Register> registers(String kind) {
        return List.copyOf(shelves(kind).keySet());
    }

    List<String> kinds() {
        return shelves.keySet().stream().map(Register::kind).distinct().toList();
    }

    Authority authority() {
        return authority;
    }

    Optional<Entry> find(Hash hash) {
        return Optional.ofNullable(entries.get(hash));
    }

    Collection<Entry> all() {
        return entries.values();
    }

    private Shelf shelf(Register register) {
        return shelves.computeIfAbsent(register, Shelf::new);
    }

    Optional<Entry> holder(Register register) {
        Shelf shelf = shelves.get(register);
        return shelf == null ? Optional.empty() : Optional.ofNullable(shelf.holder);
    }

    List<Entry> of(Register register) {
        Shelf shelf = shelves.get(register);
        return shelf == null ? List.of() : shelf.entries;
    }

    /// What holds, in the order of the registers.
    List<Entry> holders() {
        return holders(shelves);
    }

    List<Entry> holders(String kind) {
        return holders(shelves(kind));
    }

    private static List<Entry> holders(Map<Register, Shelf> some) {
        return some.values().stream()
                .map(s -> s.holder)
                .filter(java.util.Objects::nonNull)
                .toList();
    }

    private Quotas.Owner owner(Key signer, Register register) {
        return authority.isOnePersons(register)
                ? Quotas.Owner.of(signer, register.kind())
                : Quotas.Owner.shared(register.kind());
    }

    private boolean isInRoot(Register register) {
        Shelf shelf = shelves.get(register);
        return shelf != null && shelf.isInRoot();
    }

    Optional<String> shortage(Key signer, Register register, int bytes) {
        return isInRoot(register) ? Optional.empty() : quotas.shortage(owner(signer, register), register, bytes);
    }

    boolean exceedsFormerLimit(Key signer, Register register) {
        return !isInRoot(register) && quotas.exceedsFormerLimit(owner(signer, register), register);
    }

    List<Usage> usage() {
        return quotas.usage();
    }

    List<Alarm> alarms() {
        return quotas.alarms();
    }

    List<Entry> proposals() {
        return entries.values().stream()
                .filter(entry -> !entry.satisfied && entry.isSupported())
                // Nodes sign compactions by themselves; nobody is asked to approve one.
                .filter(entry -> Scope.of(entry.register()).isEmpty())
                .sorted(Comparator.comparing(Entry::register).thenComparing(Entry.RANK))
                .toList();
    }

    /// Whether a statement that these keys signed would be forgotten at once, for one that all of them support outranks
    /// it.
    boolean isOutranked(Document<StatementDocument> document, Set<Key> counting) {
        if (!authority.missingLists().isEmpty()) {
            return false;
        }
        Entry probe = new Entry(document);
        counting.forEach(key -> probe.signatures.put(key, new byte[0]));
        find(document.hash()).ifPresent(known -> probe.signatures.putAll(known.signatures));
        authority.support(probe, compactions);
        return of(probe.register()).stream().anyMatch(t -> outranks(t, probe));
    }

    /// Wherever s would hold on this path, t does: signatures cease to count by their signers, and those of t are at
    /// least those of s. So s may be forgotten, whether it has enough of them yet or not.
    private static boolean outranks(Entry t, Entry s) {
        return t.satisfied && Entry.RANK.compare(t, s) > 0 && t.covers(s);
    }

    /// Adds signatures that are verified to a statement.
    ///
    /// @return the registers of which something else holds now
    Set<Register> add(Document<StatementDocument> document, Map<Key, byte[]> signatures) {
        Entry entry = entries.get(document.hash());
        if (entry == null) {
            entry = new Entry(document);
            entries.put(document.hash(), entry);
            shelf(entry.register()).entries.add(entry);
        }
        signatures.forEach(entry.signatures::putIfAbsent);
        authority.support(entry, compactions);
        return settle(List.of(entry.register()));
    }

    /// Forgets some, whatever they are.
    Set<Register> remove(Collection<Entry> some) {
        some.forEach(this::drop);
        return settle(some.stream().map(Entry::register).distinct().toList());
    }

    private void drop(Entry entry) {
        entries.remove(entry.document.hash());
        proposals.remove(entry);
        Shelf shelf = shelves.get(entry.register());
        if (shelf != null) {
            shelf.entries.remove(entry);
        }
    }

    /// The registers that changed since the last call, of those that hold members together.
    private Set<Register> work(Collection<Register> registers) {
        changed = new HashSet<>();
        Deque<Register> queue = new ArrayDeque<>(registers);
        while (!queue.isEmpty()) {
            Register register = queue.poll();
            Shelf shelf = shelves.get(register);
            if (shelf == null) {
                continue;
            }
            queue.addAll(assign(register, shelf));
            refresh(register, shelf);
            // A list that is still to come may name any statement, so no limit drops one before that.
            if (authority.missingLists().isEmpty()) {
                prune(shelf);
                queue.addAll(trim(shelf));
            }
            queue.addAll(assign(register, shelf));
            if (shelf.entries.isEmpty()) {
                shelves.remove(register);
            }
        }
        return changed;
    }

    /// Proposals that found no place. Their registers are looked at again, for they may be empty now.
    private List<Register> trim(Shelf shelf) {
        List<Register> touched = new ArrayList<>();
        for (Entry entry : List.copyOf(shelf.entries)) {
            if (!entry.satisfied && entry.isSupported()) {
                for (Entry displaced : proposals.add(entry)) {
                    drop(displaced);
                    touched.add(displaced.register());
                }
            } else {
                proposals.remove(entry);
            }
        }
        return touched;
    }

    /// Counts a register to those whose quota it uses.
    private Collection<Register> assign(Register register, Shelf shelf) {
        Map<Quotas.Owner, Integer> owners = new HashMap<>();
        if (!shelf.isInRoot()) {
            for (Entry entry : shelf.entries) {
                if (authority.isOnePersons(register)) {
                    entry.operators.forEach(key -> owners.merge(owner(key, register), entry.size(), Math::max));
                } else if (enough(entry)) {
                    owners.merge(Quotas.Owner.shared(register.kind()), entry.size(), Math::max);
                }
            }
        }
        Collection<Register> touched = quotas.assign(register, shelf.hash, shelf.owners, owners);
        shelf.owners = Map.copyOf(owners);
        return touched;
    }

    /// Enough signatures, whatever the quotas say.
    private boolean enough(Entry entry) {
        return !entry.roots.isEmpty() || authority.counting(entry) >= authority.needed(entry.register());
    }

    private boolean isSatisfied(Entry entry, Shelf shelf) {
        Register register = entry.register();
        if (authority.rule(register).once() && entry.statement().expires() == 0) {
            return false;
        }
        if (!entry.roots.isEmpty()) {
            return true;
        }
        if (!enough(entry)) {
            return false;
        }
        if (shelf.isInRoot()) {
            return true;
        }
        return authority.isOnePersons(register)
                ? entry.operators.stream().anyMatch(key -> quotas.counts(owner(key, register), register, shelf.hash))
                : quotas.counts(Quotas.Owner.shared(register.kind()), register, shelf.hash);
    }

    private void refresh(Register register, Shelf shelf) {
        Entry before = shelf.holder;
        for (Entry entry : shelf.entries) {
            entry.satisfied = isSatisfied(entry, shelf);
        }
        shelf.entries.sort(Entry.RANK.reversed());
        shelf.holder =
                shelf.entries.stream().filter(e -> e.satisfied).findFirst().orElse(null);
        boolean same = before == null ? shelf.holder == null : shelf.holder != null && before == shelf.holder;
        if (!same || register.kind().equals(Renewal.KIND)) {
            changed.add(register);
        }
    }

    /// Forgets the statements that can never hold on this path, and the signatures that do not count. The holder stays.
    private void prune(Shelf shelf) {
        List<Entry> gone = new ArrayList<>();
        Map<Object, Integer> places = new HashMap<>();
        for (Entry entry : shelf.entries) {
            if (!entry.isSupported()
                    || shelf.entries.stream().anyMatch(t -> outranks(t, entry))
                    || entry.satisfied && !hasPlace(entry, places)) {
                gone.add(entry);
            }
        }
        gone.forEach(this::drop);
        shelf.entries.forEach(Entry::keepSupport);
    }

    /// Of each who supports any of the register eight are kept: a statement that is among the eight of one stays.
    private static boolean hasPlace(Entry entry, Map<Object, Integer> places) {
        boolean any = false;
        for (Object supporter : entry.support()) {
            any |= places.merge(supporter, 1, Integer::sum) <= Limits.OF_REGISTER;
        }
        return any;
    }
}
