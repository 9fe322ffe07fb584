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

    /// The file name for this machine's architecture. A build may hold the libraries of other architectures too.
    static String name() {
        String arch = System.getProperty("os.arch");
        return "watch-pages-%s.so".formatted(arch.equals("amd64") ? "x86_64" : arch);
    }

    /// @return empty if the component was built without one for this kind of machine
    static Optional<Path> unpack(Path folder) throws IOException {
        String name = name();
        try (InputStream in = DirtyPages.class.getResourceAsStream(name)) {
            if (in == null) {
                System.getLogger(WatchLibrary.class.getName())
                        .log(
                                System.Logger.Level.INFO,
                                "this build of ram has no library {0}, so dirty pages are found by comparison",
                                name);
                return Optional.empty();
            }
            Path file = folder.resolve(name);
            AtomicFiles.write(file, in.readAllBytes());
            return Optional.of(file);
        }
    }
}
