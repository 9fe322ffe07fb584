package network.mycelium.spores.provider.backup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.provider.client.GroupAdmin;

/// The changes that make the keys of a group those of a backup. Keys of living sessions stay, and so do access rules.
///
/// It takes many transactions, so others see it happen. If it is cut short, it can be done again.
public final class Restoration {
    /// More than anybody wrote after the backup, so that no token or revision comes twice.
    public static final long GAP = 1_000_000_000;

    /// For a store that is ahead of the backup: its revisions are unique already, and watchers must only read again.
    private static final long STEP = 1_000_000;

    private static final int BATCH_BYTES = 2 << 20;

    private final long revision;
    private final List<Operation> operations = new ArrayList<>();
    private final List<String> added = new ArrayList<>();
    private final List<String> overwritten = new ArrayList<>();
    private final List<String> deleted = new ArrayList<>();

    /// @param now the keys of the group
    /// @param merge whether keys that the backup lacks stay
    public Restoration(Backup now, Backup backup, boolean merge) {
        this.revision = now.revision() > backup.revision() ? now.revision() + STEP : backup.revision() + GAP;
        Map<String, byte[]> left = new TreeMap<>();
        now.keys().forEach(key -> left.put(key.key(), key.value()));
        Set<String> restored = new HashSet<>();
        for (KeyValue key : backup.keys()) {
            restored.add(key.key());
            restore(key, left.remove(key.key()));
        }
        List<Operation> deletes = new ArrayList<>();
        for (String key : left.keySet()) {
            if (key.startsWith(SystemKeys.EXPIRY)) {
                if (restored.contains(key.substring(SystemKeys.EXPIRY.length()))) {
                    deletes.add(new Delete(Range.of(key)));
                }
            } else if (!merge && !SystemKeys.ALL.contains(key)) {
                deleted.add(key);
                deletes.add(new Delete(Range.of(key)));
            }
        }
        // What goes makes room for what comes.
        operations.addAll(0, deletes);
    }

    /// @param present null if the group does not have the key
    private void restore(KeyValue key, byte[] present) {
        var put = new Put(key.key(), key.value(), false);
        if (SystemKeys.ALL.contains(key.key())) {
            // A deadline is void if its key is written after it.
            if (present == null || key.key().startsWith(SystemKeys.EXPIRY)) {
                operations.add(put);
            }
        } else if (!Arrays.equals(present, key.value())) {
            (present == null ? added : overwritten).add(key.key());
            operations.add(put);
        }
    }

    public List<String> added() {
        return added;
    }

    public List<String> overwritten() {
        return overwritten;
    }

    public List<String> deleted() {
        return deleted;
    }

    public void run(Coordination coordination, GroupAdmin admin) throws CoordinationException {
        admin.advance(revision, Coordination.TIMEOUT);
        List<Operation> batch = new ArrayList<>();
        long bytes = 0;
        for (Operation operation : operations) {
            int size = operation instanceof Put put ? put.value().length : 0;
            if (batch.size() == Transaction.MAX_PARTS || bytes + size > BATCH_BYTES) {
                coordination.commit(new Transaction(List.of(), batch, List.of()));
                batch.clear();
                bytes = 0;
            }
            batch.add(operation);
            bytes += size;
        }
        if (!batch.isEmpty()) {
            coordination.commit(new Transaction(List.of(), batch, List.of()));
        }
    }
}
