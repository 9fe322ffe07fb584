package network.mycelium.component.director.state;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.component.state.StateCopy;

/// The newest inventory of every node that this node has heard of, its own included. Thread-safe.
public final class StateLedger {
    /// Stores an inventory durably.
    public interface Store {
        void write(Inventory inventory) throws IOException;
    }

    private final String self;
    private final Store store;
    private final Map<String, Inventory> all = new TreeMap<>();
    private Map<String, String> renamed = Map.of();
    private volatile StateView view = StateView.EMPTY;
    private volatile long digest;

    /// @param stored what the store has
    public StateLedger(String self, Collection<Inventory> stored, Store store) {
        this.self = self;
        this.store = store;
        stored.forEach(one -> all.put(one.peer(), one));
        refresh();
    }

    String self() {
        return self;
    }

    public StateView view() {
        return view;
    }

    /// @param now the present peer id for each former one
    public synchronized void rename(Map<String, String> now) {
        if (!now.equals(renamed)) {
            renamed = Map.copyOf(now);
            refresh();
        }
    }

    private void refresh() {
        Map<String, String> names = renamed;
        view = new StateView(all.values(), peer -> names.getOrDefault(peer, peer));
        long hash = 0xcbf29ce484222325L;
        for (Inventory one : all.values()) {
            for (byte next : (one.peer() + " " + one.version() + " ").getBytes(StandardCharsets.UTF_8)) {
                hash = (hash ^ next) * 0x100000001b3L;
            }
        }
        digest = (hash >>> 1) | 1;
    }

    /// This node's inventory, which may have been written under a former key.
    Inventory own() {
        return view.inventories().getOrDefault(self, new Inventory(self, "", 0, List.of(), Map.of()));
    }

    synchronized void writeOwn(String name, List<Binding> bindings, Map<String, List<StateCopy>> copies)
            throws IOException {
        put(new Inventory(self, name, own().version() + 1, bindings, copies));
    }

    /// Takes an inventory that another node sent, if it is newer.
    public synchronized void merge(Inventory received) throws IOException {
        if (!isNew(received)) {
            return;
        }
        if (!received.peer().equals(self)) {
            put(received);
            return;
        }
        // This node's disk was restored. The ownership that it passed on since then stays passed on.
        Inventory own = own();
        Map<List<Object>, Binding> bindings = new LinkedHashMap<>();
        Stream.concat(own.bindings().stream(), received.bindings().stream())
                .forEach(one -> bindings.merge(List.of(one.key(), one.replica()), one, Binding::later));
        put(new Inventory(self, received.name(), received.version() + 1, List.copyOf(bindings.values()), own.copies()));
    }

    private boolean isNew(Inventory inventory) {
        Inventory known = all.get(inventory.peer());
        return known == null || inventory.version() > known.version();
    }

    private void put(Inventory inventory) throws IOException {
        store.write(inventory);
        all.put(inventory.peer(), inventory);
        refresh();
    }

    public synchronized List<Inventory> inventories() {
        return List.copyOf(all.values());
    }

    /// Equal on two nodes that have the same inventories. Never 0, which is the digest of older versions.
    public long digest() {
        return digest;
    }
}
