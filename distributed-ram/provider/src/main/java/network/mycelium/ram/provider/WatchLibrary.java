package network.mycelium.ram.provider;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.files.AtomicFiles;
import network.mycelium.ram.provider.memory.DirtyPages;

/// The library that guests are started with, as a file.
final class WatchLibrary {
    private WatchLibrary() {}

    /// @return empty if the component was built without one for this kind of machine
    static Optional<Path> unpack(Path folder) throws IOException {
        String machine = System.getProperty("os.arch").equals("amd64") ? "x86_64" : System.getProperty("os.arch");
        String name = "watch-pages-%s.so".formatted(machine);
        try (InputStream in = DirtyPages.class.getResourceAsStream(name)) {
            if (in == null) {
                System.getLogger(WatchLibrary.class.getName())
                        .log(
                                System.Logger.Level.INFO,
                                "this build of ram has no library for {0}, so dirty pages are found by comparison",
                                machine);
                return Optional.empty();
            }
            Path file = folder.resolve(name);
            AtomicFiles.write(file, in.readAllBytes());
            return Optional.of(file);
        }
    }
}
