package network.mycelium.component.provider.state;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.files.AtomicFiles;

/// Prepares the rewrite of a journal of format 1, which the release that wrote it could not read afterwards.
final class JournalMigration {
    private static final Logger LOG = System.getLogger(JournalMigration.class.getName());

    private static final String CORE = "core";

    private JournalMigration() {}

    /// Keeps a copy of the file. The caller then replaces the journal atomically; a crash before that repeats this.
    ///
    /// @return the set to continue with
    static NodeSet migrate(Path file, byte[] content, NodeSet set) throws IOException {
        Path kept = file.resolveSibling(file.getFileName() + ".format1");
        AtomicFiles.writePrivate(kept, content);
        Map<String, ComponentRecord> components = new TreeMap<>(set.components());
        // That component would put the node back on a core of format 1.
        boolean hadCore = components.values().removeIf(record -> record.name().equals(CORE));
        LOG.log(
                Level.INFO,
                "migrated the journal from format 1 with the components {0}{1}; the old file is {2}",
                components.keySet(),
                hadCore ? ", and without core, which this distribution replaces" : "",
                kept);
        return hadCore ? set.next(components, set.bundles()) : set;
    }
}
