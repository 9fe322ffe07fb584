package network.mycelium.identity.provider.presence;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.core.swim.message.Version;
import network.mycelium.libp2p.PeerId;

/// What must outlive a start of this node: the number of its run, and the last words of those who are dead, so that
/// recorded ones revive nobody. One thread at a time.
final class MemberTombstones {
    private static final Logger LOG = System.getLogger(MemberTombstones.class.getName());

    /// At the bound the one that was noted first is forgotten.
    static final int MAX = 20_000;

    private final Path words;
    private final Path runs;
    private final Map<PeerId, Version> dead = new LinkedHashMap<>();

    /// @param directory contains the files `heard` and `runs`
    MemberTombstones(Path directory) {
        this.words = directory.resolve("heard");
        this.runs = directory.resolve("runs");
        read();
    }

    private void read() {
        if (!Files.exists(words)) {
            return;
        }
        try {
            for (String line : new String(Files.readAllBytes(words), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                read(line.split(" "));
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0} cannot be read: {1}", words, e.getMessage());
        }
    }

    private void read(String[] line) {
        try {
            if (line.length == 3) {
                dead.put(PeerId.parse(line[0]), new Version(Long.parseLong(line[1]), Long.parseLong(line[2])));
            }
        } catch (IllegalArgumentException e) {
            LOG.log(Level.WARNING, "a line of {0} is dropped: {1}", words, e.getMessage());
        }
    }

    Map<PeerId, Version> all() {
        return Collections.unmodifiableMap(dead);
    }

    /// What became of a member.
    void note(PeerId peer, Version version, boolean isDead) {
        dead.remove(peer);
        if (isDead) {
            dead.put(peer, version);
        }
        if (dead.size() > MAX) {
            dead.remove(dead.keySet().iterator().next());
        }
    }

    void save() {
        var lines = new StringBuilder();
        dead.forEach((peer, version) -> lines.append(peer)
                .append(' ')
                .append(version.run())
                .append(' ')
                .append(version.incarnation())
                .append('\n'));
        write(words, lines.toString());
    }

    /// The number of this run of the node, whatever its clock says: above that of each run before. Where it cannot be
    /// kept, as on a full disk, the next run has its clock to go by.
    long nextRun(long now) throws IOException {
        long before = 0;
        if (Files.exists(runs)) {
            try {
                before = Long.parseLong(new String(Files.readAllBytes(runs), StandardCharsets.US_ASCII).strip());
            } catch (NumberFormatException e) {
                LOG.log(Level.WARNING, "{0} is damaged, so the clock is used instead: {1}", runs, e.getMessage());
            }
        }
        long run = Math.max(now, before + 1);
        write(runs, Long.toString(run));
        return run;
    }

    private static void write(Path file, String text) {
        try {
            AtomicFiles.writePrivate(file, text.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0} cannot be written: {1}", file, e.getMessage());
        }
    }
}
