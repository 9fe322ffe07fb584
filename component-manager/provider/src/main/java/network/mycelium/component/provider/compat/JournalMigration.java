package network.mycelium.component.provider.compat;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import network.mycelium.files.AtomicFiles;

/// Prepares the rewrite of a journal of format 1, which the release that wrote it could not read afterwards.
public final class JournalMigration {
    private static final Logger LOG = System.getLogger(JournalMigration.class.getName());

    private static final String CORE = "core";

    private JournalMigration() {}

    /// Keeps a copy of the file. The caller then replaces the journal atomically; a crash before that repeats this.
    ///
    /// @param stored the journal's components
    /// @return the components to continue with
    public static <C> Map<String, C> migrate(Path file, byte[] content, Map<String, C> stored, Function<C, String> name)
            throws IOException {
        Path kept = file.resolveSibling(file.getFileName() + ".format1");
        AtomicFiles.writePrivate(kept, content);
        Map<String, C> components = new TreeMap<>(stored);
        // That component would put the node back on a core of format 1.
        boolean hadCore =
                components.values().removeIf(component -> name.apply(component).equals(CORE));
        LOG.log(
                Level.INFO,
                "migrated the journal from format 1 with the components {0}{1}; the old file is {2}",
                components.keySet(),
                hadCore ? ", and without core, which this distribution replaces" : "",
                kept);
        return components;
    }
}
