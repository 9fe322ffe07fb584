package network.mycelium.mycorrhiza.provider.mesh.info;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.mycorrhiza.provider.mesh.topology.MeshView;
import network.mycelium.storage.Log;
import network.mycelium.storage.SavedValue;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;

/// The interests that `info follow` added to this node's card. They are not in the database, so a node that has
/// no packets does not load it. Thread-safe.
final class FollowedInterests {
    private final SavedValue saved;
    private final MeshView view;
    private Set<String> names = Set.of();

    FollowedInterests(Stores stores, MeshView view) {
        saved = new SavedValue(stores, "interests", new Log.Options(1 << 20));
        this.view = view;
    }

    /// Puts the stored interests on the card. A failure does not stop the delivery of other packets.
    synchronized void restore() {
        saved.read(this::show).ifPresent(stored -> names = stored);
        if (saved.problem().isPresent()) {
            System.getLogger(FollowedInterests.class.getName())
                    .log(Level.WARNING, "the interests were not restored; run `info follow` again");
        }
    }

    private Set<String> show(byte[] stored) {
        Set<String> read = new TreeSet<>(new String(stored, UTF_8)
                .lines()
                .filter(name -> !name.isEmpty())
                .toList());
        view.interests(read);
        return read;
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
            saved.write((String.join("\n", changed) + "\n").getBytes(UTF_8));
        } catch (StorageException e) {
            view.interests(names);
            throw e;
        }
        names = changed;
    }
}
