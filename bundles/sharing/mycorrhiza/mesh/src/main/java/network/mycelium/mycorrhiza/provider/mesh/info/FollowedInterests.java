package network.mycelium.mycorrhiza.provider.mesh.info;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.mycorrhiza.provider.mesh.topology.MeshView;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;

/// The interests that `info follow` added to this node's card. The last record of a log lists them, so a node that has
/// no packets does not load the database. Thread-safe.
final class FollowedInterests {
    private final Stores stores;
    private final MeshView view;
    private Set<String> names = Set.of();

    FollowedInterests(Stores stores, MeshView view) {
        this.stores = stores;
        this.view = view;
    }

    private Log log() {
        return stores.log("interests", new Log.Options(1 << 20));
    }

    /// Puts the stored interests on the card. A failure does not stop the delivery of other packets.
    synchronized void restore() {
        try {
            Log log = log();
            if (log.next() > log.first()) {
                String last = new String(log.read(log.next() - 1, 1).getFirst(), UTF_8);
                names = new TreeSet<>(
                        last.lines().filter(name -> !name.isEmpty()).toList());
                view.interests(names);
            }
        } catch (StorageException | IllegalArgumentException e) {
            System.getLogger(FollowedInterests.class.getName())
                    .log(Level.WARNING, "the interests were not restored; run `info follow` again", e);
        }
    }

    synchronized void add(String name) {
        Set<String> changed = new TreeSet<>(names);
        changed.add(name);
        replace(changed);
    }

    synchronized boolean remove(String name) {
        Set<String> changed = new TreeSet<>(names);
        boolean followed = changed.remove(name);
        if (followed) {
            replace(changed);
        }
        return followed;
    }

    private void replace(Set<String> changed) {
        // The card validates the names.
        view.interests(changed);
        try {
            Log log = log();
            log.truncateBefore(log.append((String.join("\n", changed) + "\n").getBytes(UTF_8)));
        } catch (StorageException e) {
            view.interests(names);
            throw e;
        }
        names = changed;
    }
}
