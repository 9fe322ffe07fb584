package network.mycelium.containers.volumes;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import network.mycelium.files.AtomicFiles;

/// Puts one volume in the place of another, so that after a crash the name has the old one or the new, and never none.
/// A deployment would take a missing volume for a new one.
record VolumeSwitch(VolumeStore store, Path directory) {
    /// Marks scratch volumes. No document can name a volume so.
    private static final String SCRATCH = "~";
    /// Of a complete volume that takes the name once that is free.
    private static final String READY = "~ready";

    void run(String name, String by, Optional<String> aside) throws IOException {
        finish(name);
        move(by, name + READY);
        if (aside.isPresent()) {
            move(name, aside.get());
        }
        store.remove(name);
        move(name + READY, name);
    }

    private void move(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to));
        AtomicFiles.sync(directory);
    }

    /// If the old volume still has the name, the new one is retained: it may have been a retained one before.
    private void finish(String name) throws IOException {
        if (store.capacity(name + READY) == 0) {
            store.remove(name + READY);
        } else if (store.capacity(name) == 0) {
            store.remove(name);
            move(name + READY, name);
        } else {
            move(name + READY, store.asideName(VolumeStore.original(name)));
        }
    }

    void recover() {
        for (String each : Objects.requireNonNullElse(directory.toFile().list(), new String[0])) {
            try {
                if (each.endsWith(READY)) {
                    finish(each.replace(READY, ""));
                } else if (each.contains(SCRATCH)) {
                    store.discard(each);
                }
            } catch (IOException e) {
                System.getLogger(VolumeSwitch.class.getName())
                        .log(Level.WARNING, "The interrupted work on {0} is not cleaned up: {1}", each, e.getMessage());
            }
        }
    }
}
