package network.mycelium.spores.provider.group;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.spores.core.raft.log.DurableState;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.JournalCodec;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.core.store.StoreCodec;
import network.mycelium.spores.provider.backup.Backup;
import network.mycelium.spores.provider.backup.SavedKeys;
import network.mycelium.spores.provider.raft.Journals;
import network.mycelium.spores.provider.raft.Position;
import network.mycelium.spores.provider.raft.StateMachine;
import network.mycelium.spores.provider.surroundings.ClusterView;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.Stores;

/// The Raft journals on this node. A name has all that a restart requires: the group and the member's mark. There is
/// usually one journal, and briefly two while a later group replaces an earlier one.
///
/// A journal that is no longer used is *retained*: it stays as it is, and an empty log beside it marks it.
final class GroupLogs {
    /// A snapshot of 64 MiB, the log behind it, and the same once more while one takes the other's place. A member that
    /// came back with an old one could vote against what it voted for: without it, it is a new member.
    private static final Log.Options OPTIONS = new Log.Options(512L << 20, false);

    private static final Log.Options MARKER = new Log.Options(1 << 20, false);
    private static final String RETAINED = "retained-";
    private static final String SCRATCH = "space-check";

    private static final Pattern NAME = Pattern.compile("primary-(([0-9]{1,10})-[0-9a-f]{8})-([0-9a-f]{8})");

    /// @param group see [Founding#group]
    record Journal(String group, String mark) {
        long epoch() {
            return Long.parseLong(group.substring(0, group.indexOf('-')));
        }

        /// This node's name in the group: see [network.mycelium.spores.provider.raft.Peers].
        String member(ClusterView network) {
            return network.self() + "#" + mark;
        }

        private String name() {
            return "primary-%s-%s".formatted(group, mark);
        }
    }

    private final Stores stores;
    private final StoreAdmin admin;
    private final String bundle;
    private final RandomGenerator random;
    private final SavedKeys saved;

    /// @param bundle symbolic name of this one, under which the stores lie
    GroupLogs(Stores stores, StoreAdmin admin, String bundle, RandomGenerator random, SavedKeys saved) {
        this.stores = stores;
        this.admin = admin;
        this.bundle = bundle;
        this.random = random;
        this.saved = saved;
    }

    /// Those that are in use, the latest epoch first.
    List<Journal> all() {
        List<Journal> all = new ArrayList<>();
        Map<String, Long> logs = sizes();
        for (String log : logs.keySet()) {
            Matcher name = NAME.matcher(log);
            if (name.matches() && !logs.containsKey(RETAINED + log)) {
                all.add(new Journal(name.group(1), name.group(3)));
            }
        }
        all.sort(Comparator.comparingLong(Journal::epoch).reversed());
        return all;
    }

    /// The bytes of this bundle's logs, by name.
    private Map<String, Long> sizes() {
        Map<String, Long> sizes = new TreeMap<>();
        for (StoreAdmin.Store store : admin.stores()) {
            if (store.bundle().equals(bundle) && store.kind().equals("log")) {
                sizes.put(store.name(), store.bytes());
            }
        }
        return sizes;
    }

    boolean isRetained(Journal journal) {
        return sizes().containsKey(RETAINED + journal.name());
    }

    /// Takes a journal out of use. Of those that were retained before, the largest stays too: so a series of failures
    /// with nearly empty journals does not push out the one with the data.
    void retain(Journal journal) {
        close(journal);
        Map<String, Long> logs = sizes();
        stores.log(RETAINED + journal.name(), MARKER);
        stores.close(RETAINED + journal.name());
        logs.keySet().stream()
                .filter(name -> name.startsWith(RETAINED))
                .map(name -> name.substring(RETAINED.length()))
                .sorted(Comparator.comparing((String name) -> logs.getOrDefault(name, -1L))
                        .reversed())
                .skip(1)
                .forEach(name -> {
                    stores.remove(name);
                    stores.remove(RETAINED + name);
                });
    }

    /// Tries out whether the journal of a later group fits beside the present one, with the same keys.
    ///
    /// @throws IllegalStateException if it does not
    void requireSpace(Journal present) {
        try {
            var keys = new Snapshot(0, 0, Configuration.NONE, StoreCodec.encode(store(present)));
            JournalCodec.encode(keys).forEach(stores.log(SCRATCH, OPTIONS)::append);
        } catch (StorageException e) {
            throw new IllegalStateException(
                    "Nothing was signed, because this node cannot write the journal of a new group: " + e.getMessage(),
                    e);
        } finally {
            stores.remove(SCRATCH);
        }
    }

    /// A text that no member had before, as good as surely.
    String newMark() {
        return HexFormat.of().toHexDigits(random.nextInt());
    }

    /// @throws network.mycelium.storage.StorageException if it cannot be opened
    Log open(Journal journal) {
        return stores.log(journal.name(), OPTIONS);
    }

    void close(Journal journal) {
        stores.close(journal.name());
    }

    void remove(Journal journal) {
        stores.remove(journal.name());
    }

    /// Writes the beginning of a group with one member, which has what was in the journal of another group.
    ///
    /// All entries of that count, committed or not: some may have been acknowledged.
    void begin(Journal next, String member, Optional<Journal> before) {
        DurableState state = before.map(journal -> state(open(journal)))
                .orElse(DurableState.replay(Snapshot.first(Configuration.NONE), List.of()));
        Position last = last(state);
        byte[] data = new byte[0];
        if (next.epoch() > 1) {
            Store store = store(state);
            store.continueFrom(Revisions.first(next.epoch(), store.revision(), Instant.now()));
            data = StoreCodec.encode(store);
            // Followers get a snapshot only if it stands for at least one entry.
            last = new Position(last.term(), Math.max(1, last.index()));
        }
        Log log = open(next);
        log.truncateFrom(log.first());
        log.append(JournalCodec.encode(state.ballot()));
        for (byte[] part :
                JournalCodec.encode(new Snapshot(last.index(), last.term(), Configuration.of(member), data))) {
            log.append(part);
        }
    }

    static Position last(DurableState state) {
        return state.entries().isEmpty()
                ? new Position(state.snapshot().term(), state.snapshot().index())
                : new Position(
                        state.entries().getLast().term(),
                        state.entries().getLast().index());
    }

    /// The store after all entries of a journal, committed or not.
    Store store(Journal journal) {
        return store(state(open(journal)));
    }

    static Store store(DurableState state) {
        var machine = new StateMachine(state.snapshot());
        state.entries().forEach(machine::apply);
        return machine.store();
    }

    /// Writes the keys of a journal to a backup file, if it has any.
    ///
    /// @param diverged whether it has changes that the later group lacks
    Optional<Path> save(Journal journal, DurableState state, boolean diverged) throws IOException {
        Backup backup = Backup.of(store(state));
        return backup.keys().isEmpty() && !diverged
                ? Optional.empty()
                : Optional.of(saved.journal(journal.group() + "-" + journal.mark(), diverged, backup));
    }

    /// Writes the keys of a removed member to a backup file.
    Path saveRemoved(Journal journal) throws IOException {
        return saved.removed(Backup.of(store(journal)));
    }

    /// @throws network.mycelium.storage.StorageException if it is damaged
    DurableState state(Log log) {
        return DurableState.replay(Snapshot.first(Configuration.NONE), Journals.records(log));
    }

    /// Whether a journal holds the beginning of a group. One that was being written when the node died does not.
    boolean hasBegun(Journal journal) {
        for (JournalRecord record : Journals.records(open(journal))) {
            if (record instanceof Snapshot || record instanceof Entry) {
                return true;
            }
        }
        return false;
    }
}
