package network.mycelium.updater;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.updater.archive.ArchiveExtractor;
import network.mycelium.updater.archive.ArchiveSource;
import network.mycelium.updater.archive.RefusedArchiveException;
import network.mycelium.updater.archive.SignedArchive;
import network.mycelium.updater.slot.Disk;
import network.mycelium.updater.slot.Distribution;
import network.mycelium.updater.slot.Slots;

/// Puts a version into the spare slot, and checks it. It never changes the slot from which the node runs.
record Installer(Path home, Slots slots, Disk disk, ArchiveSource archives) {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

    /// The release key that the launcher has pinned for a home.
    static String pinnedKey(Path home) throws IOException {
        return Files.readAllLines(home.resolve("state/core.pub"), StandardCharsets.ISO_8859_1).stream()
                .findFirst()
                .orElse("");
    }

    /// @param running the slot from which the node runs
    /// @return the slot that has the version now
    /// @throws RefusedArchiveException if another attempt would fail too
    String install(String version, String running, Consumer<String> progress) throws IOException {
        if (!slots.distribution(Slots.INSTALLED).startsSlots()) {
            throw new RefusedArchiveException(
                    "%s, which started this node, is gone or too old; restart the node from a current distribution"
                            .formatted(slots.distribution(Slots.INSTALLED).script()));
        }
        Optional<String> present = present(version, running);
        if (present.isPresent()) {
            return present.get();
        }
        String spare = spare(running);
        try {
            SignedArchive archive = archives.fetch(version, progress);
            progress.accept("verifying");
            archive.verify(pinnedKey(home));
            progress.accept("unpacking");
            slots.clear(spare);
            ArchiveExtractor.extract(archive, slots.incoming(), disk);
            progress.accept("running the new Java once");
            check(new Distribution(slots.incoming()), version, running);
            slots.fill(spare);
            return spare;
        } finally {
            archives.release();
            slots.discardIncoming();
        }
    }

    /// A slot that has the version already, as after a rollback. One that failed may be damaged, and is replaced.
    private Optional<String> present(String version, String running) throws IOException {
        String failed = slots.lastFailed().map(Slots.Entry::slot).orElse("");
        for (String slot : Slots.NAMES) {
            if (!slot.equals(failed) && slots.distribution(slot).version().equals(version)) {
                try {
                    check(slots.distribution(slot), version, running);
                    return Optional.of(slot);
                } catch (RefusedArchiveException e) {
                    System.getLogger(Installer.class.getName())
                            .log(System.Logger.Level.WARNING, "slot {0} is not used: {1}", slot, e.getMessage());
                }
            }
        }
        return Optional.empty();
    }

    private String spare(String running) throws IOException {
        String current = slots.current();
        for (String slot : new String[] {"a", "b"}) {
            if (!slot.equals(running) && !slot.equals(current)) {
                return slot;
            }
        }
        throw new RefusedArchiveException("both slots are in use; stop the node and start it again");
    }

    private void check(Distribution next, String version, String running) throws IOException {
        if (!next.version().equals(version)) {
            throw new RefusedArchiveException("the archive contains version \"%s\"".formatted(next.version()));
        }
        if (!next.key().equals(pinnedKey(home))) {
            throw new RefusedArchiveException("its core is signed by another key than this node's");
        }
        // The new format would be marked in the home at its first start, and the old slot could not start again.
        String format = slots.distribution(running).format();
        if (!next.format().equals(format)) {
            throw new RefusedArchiveException(
                    "it has format %s and this node has format %s, so a failed trial could not be undone; install it on the host"
                            .formatted(next.format(), format));
        }
        new StartCheck(home.resolve("cache"), START_TIMEOUT).run(next);
    }
}
