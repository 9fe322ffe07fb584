package network.mycelium.launcher.update;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.FileTrees;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;

/// Activator of the component `core`, which contains a whole core. If another core runs, it installs its own beside
/// that one and switches the node to it. The launcher verifies the new core before any of it starts, and rolls back if
/// it does not come up. This component then fails to start and reports why. If several versions of it are loaded, the
/// one that was loaded last is used.
public final class CoreUpdate implements BundleActivator {
    /// The other nodes learn that this one does as it is told before it is silent for a moment.
    private static final Duration FAREWELL = Duration.ofSeconds(1);

    @Override
    public void start(BundleContext context) throws Exception {
        String version = context.getBundle().getVersion().toString();
        checkFormat(context, version);
        String running = context.getProperty("mycelium.core.version");
        if (version.equals(running) || isBooting(context) && isLoaded(context, running)) {
            return;
        }
        Path home = Path.of(context.getProperty("mycelium.home"));
        Path rejected = home.resolve("state/core-rejected");
        // One byte is one character: what is damaged can be read, too.
        List<String> lines =
                Files.exists(rejected) ? Files.readAllLines(rejected, StandardCharsets.ISO_8859_1) : List.of();
        for (String line : lines) {
            if (line.startsWith(version + " ")) {
                throw new IllegalStateException("core %s was tried on this node and did not come up: %s"
                        .formatted(version, line.substring(version.length() + 1)));
            }
        }
        unpack(context, home.resolve("cores"), version);
        AtomicFiles.write(home.resolve("state/core-next"), version + "\n");
        Thread.ofPlatform().daemon().name("core-update").start(() -> leave(context));
    }

    /// The launcher and the bundled components come with the distribution, so a core cannot change the format. This
    /// check is here because launchers of format 2 have none; neither they nor their cores state a format.
    private static void checkFormat(BundleContext context, String version) throws IOException {
        String own = "2";
        URL stated = context.getBundle().getEntry("core/00-core/format");
        if (stated != null) {
            try (InputStream in = stated.openStream()) {
                own = new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip();
            }
        }
        String node = Objects.requireNonNullElse(context.getProperty("mycelium.format"), "2");
        if (!own.equals(node)) {
            throw new IllegalStateException(
                    "core %s has format %s, and this node's distribution has format %s. Nothing was changed. Upgrade the distribution instead"
                            .formatted(version, own, node));
        }
    }

    /// What starts then was loaded before, and is no order to change the core.
    private static boolean isBooting(BundleContext context) {
        return context.getBundle(0).getState() == Bundle.STARTING;
    }

    /// Whether the core that runs is itself one that was loaded: of several, the one that was loaded last.
    private static boolean isLoaded(BundleContext context, String running) {
        String name = context.getBundle().getSymbolicName();
        return Arrays.stream(context.getBundles())
                .anyMatch(b -> name.equals(b.getSymbolicName())
                        && b.getVersion().toString().equals(running));
    }

    private static void unpack(BundleContext context, Path cores, String version) throws IOException {
        Path fresh = cores.resolve(version + ".new");
        FileTrees.delete(fresh);
        Enumeration<URL> entries = context.getBundle().findEntries("/", "*", true);
        for (URL entry : Collections.list(entries)) {
            String path = entry.getPath().substring(1);
            boolean part = path.startsWith("core/") || path.startsWith("core.") || path.equals("release.pub");
            if (part && !path.endsWith("/")) {
                Path file = fresh.resolve(path).normalize();
                if (!file.startsWith(fresh)) {
                    throw new IOException("A core with a file " + path);
                }
                AtomicFiles.createFolders(file.getParent());
                // Synced each, for after a power cut what is named by `core-next` must be whole.
                try (InputStream in = entry.openStream()) {
                    AtomicFiles.write(file, in::transferTo);
                }
            }
        }
        FileTrees.delete(cores.resolve(version));
        AtomicFiles.move(fresh, cores.resolve(version));
    }

    private static void leave(BundleContext context) {
        try {
            LockSupport.parkNanos(FAREWELL.toNanos());
            context.getBundle(0).stop();
        } catch (BundleException e) {
            System.getLogger(CoreUpdate.class.getName())
                    .log(System.Logger.Level.ERROR, "the node cannot switch to the new core", e);
        }
    }

    @Override
    public void stop(BundleContext context) {
        // What it has put beside the core stays until another one has come up.
    }
}
