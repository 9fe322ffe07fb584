package network.mycelium.node.provider.resources;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.Stream;
import network.mycelium.node.resources.Grants.Provided;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources.Reserved;
import network.mycelium.node.resources.Resources.Usage;
import network.mycelium.node.resources.ResourcesException;

/// Who has reserved what. What is reserved never exceeds the totals, but for a total that was lowered since. A part of
/// a grant counts against its grant, and against the totals only after that has ended. Thread-safe.
final class Ledger {
    static final int MAX_ENTRIES = 10_000;

    /// Something reserved.
    ///
    /// @param number tells it from all others
    /// @param gpus paths of devices, as many as were reserved
    record Entry(long number, Reserved reserved, List<String> gpus) {}

    private record Part(Entry grant, Runnable onEnd) {}

    // All guarded by this.
    /// By their numbers, the oldest first.
    private final Map<Long, Entry> entries = new LinkedHashMap<>();

    private final Map<Entry, Provided> grants = new LinkedHashMap<>();
    /// By the numbers of their entries.
    private final Map<Long, Part> parts = new HashMap<>();

    private Totals totals;
    private long last;

    Ledger(Totals totals) {
        this.totals = totals;
    }

    synchronized void totals(Totals changed) {
        totals = changed;
    }

    /// Takes other amounts in place of those of an entry, which keeps its GPUs and its age.
    ///
    /// @throws IllegalStateException if it was released, or is a grant
    synchronized Entry change(Entry entry, Map<Resource, Long> amounts) throws ResourcesException {
        requireOpen(entry);
        Reserved before = entry.reserved();
        if (grants.containsKey(entry)) {
            throw new IllegalStateException(before.purpose() + " is a grant, so its amounts are fixed.");
        }
        Entry changed = fitting(entry, grantOf(entry), new Reserved(before.bundle(), before.purpose(), amounts));
        entries.put(entry.number(), changed);
        return changed;
    }

    synchronized Entry reserve(String bundle, String purpose, Map<Resource, Long> amounts) throws ResourcesException {
        return add(null, new Reserved(bundle, purpose, amounts));
    }

    synchronized void grant(Entry entry, String id, String holder) {
        requireOpen(entry);
        var grant = new Provided(id, holder, entry.reserved().amounts());
        if (grantOf(entry) != null || !grants.computeIfAbsent(entry, _ -> grant).equals(grant)) {
            throw new IllegalStateException(entry.reserved().purpose() + " belongs to a grant already.");
        }
    }

    synchronized List<Provided> provided() {
        return List.copyOf(grants.values());
    }

    synchronized Entry reserveIn(
            Provided grant, String bundle, String purpose, Map<Resource, Long> amounts, Runnable onEnd)
            throws ResourcesException {
        Entry whole = grants.entrySet().stream()
                .filter(one -> one.getValue().equals(grant))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("The grant %s has ended.".formatted(grant.id())));
        Entry entry = add(whole, new Reserved(bundle, purpose, amounts));
        parts.put(entry.number(), new Part(whole, onEnd));
        return entry;
    }

    private void requireOpen(Entry entry) {
        if (!entries.containsKey(entry.number())) {
            throw new IllegalStateException(entry.reserved().purpose() + " was released, so it reserves nothing more.");
        }
    }

    /// Null unless the entry is a part of a grant.
    private Entry grantOf(Entry entry) {
        Part part = parts.get(entry.number());
        return part == null ? null : part.grant();
    }

    private Entry add(Entry grant, Reserved wanted) throws ResourcesException {
        if (entries.size() >= MAX_ENTRIES) {
            throw new IllegalStateException(
                    "There are %d reservations, which is the limit; release some.".formatted(MAX_ENTRIES));
        }
        Entry entry = fitting(new Entry(++last, wanted, List.of()), grant, wanted);
        entries.put(entry.number(), entry);
        return entry;
    }

    /// The entry with the wanted amounts, if the others leave that much.
    ///
    /// @param grant that it is a part of; null for none
    /// @throws IllegalArgumentException if nothing is asked for, or less than that
    private Entry fitting(Entry entry, Entry grant, Reserved wanted) throws ResourcesException {
        Map<Resource, Long> amounts = Map.copyOf(wanted.amounts());
        if (amounts.isEmpty() || amounts.values().stream().anyMatch(amount -> amount <= 0)) {
            throw new IllegalArgumentException("%s reserves %s for %s: each amount must be more than zero."
                    .formatted(wanted.bundle(), amounts, wanted.purpose()));
        }
        List<Entry> others =
                within(grant).filter(other -> other.number() != entry.number()).toList();
        for (var amount : new EnumMap<>(amounts).entrySet()) {
            Resource resource = amount.getKey();
            long total = grant == null ? totals.of(resource) : amount(grant, resource);
            long free = Math.max(0, total - sum(others, resource));
            if (amount.getValue() > free) {
                throw grant == null
                        ? refusal(wanted.purpose(), resource, amount.getValue(), free)
                        : refusal(grants.get(grant), wanted.purpose(), resource, amount.getValue(), free);
            }
        }
        List<String> freeGpus = new ArrayList<>(grant == null ? totals.gpus() : grant.gpus());
        others.forEach(other -> freeGpus.removeAll(other.gpus()));
        return new Entry(
                entry.number(),
                new Reserved(wanted.bundle(), wanted.purpose(), amounts),
                Stream.concat(entry.gpus().stream(), freeGpus.stream())
                        .distinct()
                        .limit(amounts.getOrDefault(Resource.GPUS, 0L))
                        .toList());
    }

    /// The parts of a grant; for null, the entries that count against the totals.
    private Stream<Entry> within(Entry grant) {
        return entries.values().stream().filter(entry -> Objects.equals(grantOf(entry), grant));
    }

    private static long amount(Entry entry, Resource resource) {
        return entry.reserved().amounts().getOrDefault(resource, 0L);
    }

    private static long sum(List<Entry> all, Resource resource) {
        return all.stream().mapToLong(entry -> amount(entry, resource)).sum();
    }

    private static ResourcesException refusal(String purpose, Resource resource, long wanted, long free) {
        return new ResourcesException(
                resource,
                wanted,
                free,
                "%s takes %s of %s, and %s are free. `node resources` shows who has the rest; `node config %s` sets how much there is."
                        .formatted(
                                purpose,
                                Totals.text(resource, wanted),
                                Totals.name(resource),
                                Totals.text(resource, free),
                                MachineResources.PID));
    }

    private static ResourcesException refusal(
            Provided grant, String purpose, Resource resource, long wanted, long free) {
        return new ResourcesException(
                resource,
                wanted,
                free,
                "%s takes %s of %s, and the grant %s has %s left."
                        .formatted(
                                purpose,
                                Totals.text(resource, wanted),
                                Totals.name(resource),
                                grant.id(),
                                Totals.text(resource, free)));
    }

    void release(Entry entry) {
        for (Runnable onEnd : remove(entry)) {
            try {
                onEnd.run();
            } catch (RuntimeException e) {
                System.getLogger(Ledger.class.getName())
                        .log(Level.WARNING, "A workload was not notified of the end of its grant", e);
            }
        }
    }

    /// @return the listeners of its parts, to be called outside the lock
    private synchronized List<Runnable> remove(Entry entry) {
        entries.remove(entry.number());
        parts.remove(entry.number());
        if (grants.remove(entry) == null) {
            return List.of();
        }
        List<Runnable> listeners = new ArrayList<>();
        within(entry)
                .toList()
                .forEach(part -> listeners.add(parts.remove(part.number()).onEnd()));
        return listeners;
    }

    void releaseAll(Collection<Entry> all) {
        all.forEach(this::release);
    }

    synchronized Map<Resource, Usage> usage() {
        List<Entry> counted = within(null).toList();
        Map<Resource, Usage> usage = new EnumMap<>(Resource.class);
        for (Resource resource : Resource.values()) {
            usage.put(resource, new Usage(totals.of(resource), sum(counted, resource)));
        }
        return usage;
    }

    /// A grant is listed with what its parts leave, so that the list adds up to [#usage].
    synchronized List<Reserved> reserved() {
        return entries.values().stream()
                .map(entry -> grants.containsKey(entry) ? unused(entry) : entry.reserved())
                .toList();
    }

    private Reserved unused(Entry grant) {
        List<Entry> used = within(grant).toList();
        Map<Resource, Long> left = new EnumMap<>(grant.reserved().amounts());
        left.replaceAll((resource, amount) -> amount - sum(used, resource));
        return new Reserved(grant.reserved().bundle(), grant.reserved().purpose(), Map.copyOf(left));
    }
}
