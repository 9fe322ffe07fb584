package network.mycelium.node.backup;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/// A component's share of the network's backup: the data that this node has the current copy of, and that is in no
/// [HomeBackup]. A whiteboard service, one for each component. Calls block, and end when their thread is interrupted.
///
/// Every node that runs components can read the items, so they contain no keys.
///
/// @since 1.1
@ConsumerType
public interface BackupPart {
    /// A file in the node home that exists while a restored network still lacks its data. No workload starts meanwhile.
    String RESTORING = "state/restoring";

    /// Data to back up.
    ///
    /// @param name letters, digits and `._-/`; unique in the network, and the same on whichever node has the data
    /// @param content writes the data as it is at one moment. It may be called again
    record Item(String name, Backup.Content content) {}

    /// Reads an item. The stream throws, rather than ends, if the item is incomplete.
    @FunctionalInterface
    interface Source {
        InputStream open() throws IOException;
    }

    /// An item in a backup.
    ///
    /// @param current whether its node was a member, and still had the data at its last backup
    record Stored(String name, Instant time, boolean current, Source content) {}

    /// The component's name.
    String component();

    /// What this node backs up now.
    ///
    /// @param node names this node in the items that every node has
    List<Item> items(String node) throws IOException;

    /// Cache directories of the home whose content the items have, so that it is not stored twice.
    default List<String> paths() {
        return List.of();
    }

    /// Whether the other parts wait until this one is restored.
    default boolean restoresFirst() {
        return false;
    }

    /// Puts items into service on the first node of a restored network, which is its only operator. Failed items are
    /// passed again, and after a crash all are. It never replaces data that is in use.
    ///
    /// @param node as for [#items]
    /// @return why items are not restored, by their names
    /// @throws IOException if none is
    Map<String, String> restore(List<Stored> items, String node) throws IOException, InterruptedException;

    /// The data that workloads wait for after [#restore], and that no backup has.
    ///
    /// @param stored the names of the items that backups have
    /// @param node this node's name
    /// @return a sentence for each, with the command that continues without it
    /// @since 1.2
    default List<String> missing(List<String> stored, String node) throws IOException {
        return List.of();
    }

    /// Restores one item on this node of a running network, beside the live data.
    ///
    /// @return where it is, and how to use it, for people
    default String restoreBeside(Stored item) throws IOException, InterruptedException {
        throw new IOException("%s is restored only with the whole network.".formatted(item.name()));
    }
}
