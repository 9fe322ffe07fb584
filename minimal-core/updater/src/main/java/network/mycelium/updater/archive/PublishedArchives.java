package network.mycelium.updater.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.BundleStore.Content;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.updater.slot.Disk;

/// Finds the parts of an archive in the trusted indexes, and downloads them into the bundle cache.
///
/// @param home of the node, whose disk has the cache
public record PublishedArchives(RepositoryIndex indexes, BundleStore store, String platform, Path home, Disk disk)
        implements ArchiveSource {
    private static final String OWNER = "updater";

    /// This host's platform, as the names of archives have it.
    public static String hostPlatform() {
        String architecture = System.getProperty("os.arch");
        return System.getProperty("os.name").toLowerCase(Locale.ROOT) + "-"
                + (architecture.equals("amd64") ? "x86_64" : architecture);
    }

    @Override
    public SignedArchive fetch(String version, Consumer<String> progress) throws IOException {
        List<BundleRef> parts = parts(version);
        long size = parts.stream().mapToLong(BundleRef::size).sum();
        ArchiveExtractor.requireSpace(
                disk,
                home,
                parts.stream()
                        .filter(part -> !store.contains(part.sha256()))
                        .mapToLong(BundleRef::size)
                        .sum());
        store.retain(OWNER, parts.stream().map(BundleRef::sha256).toList());
        List<Content> contents = new ArrayList<>();
        for (BundleRef part : parts) {
            progress.accept("downloading part %d of %d".formatted(contents.size() + 1, parts.size()));
            try {
                contents.add(store.load(part, _ -> {}).content());
            } catch (RepositoryException e) {
                throw e.kind() == RepositoryException.Kind.INVALID
                        ? new RefusedArchiveException("a part of the archive is invalid", e)
                        : new IOException(e.getMessage(), e);
            }
        }
        try (InputStream signature = PartsInput.entry(contents.getFirst(), ArchiveBundles.SIGNATURE_ENTRY)) {
            return new SignedArchive(() -> new PartsInput(contents), size, signature.readNBytes(1024));
        }
    }

    @Override
    public void release() {
        store.retain(OWNER, List.of());
    }

    private List<BundleRef> parts(String version) throws RefusedArchiveException {
        String prefix = ArchiveBundles.prefix(version);
        Pattern name = Pattern.compile(Pattern.quote(prefix) + "([^.]+)\\.part([0-9]{1,3})");
        Map<String, TreeMap<Integer, BundleRef>> byPlatform = new HashMap<>();
        for (BundleRef bundle : indexes.search(prefix)) {
            Matcher part = name.matcher(bundle.symbolicName());
            if (part.matches()) {
                byPlatform
                        .computeIfAbsent(part.group(1), _ -> new TreeMap<>())
                        .putIfAbsent(Integer.valueOf(part.group(2)), bundle);
            }
        }
        TreeMap<Integer, BundleRef> parts = byPlatform.getOrDefault(platform, byPlatform.get(ArchiveBundles.ANY));
        if (parts == null) {
            throw new RefusedArchiveException("no archive for %s is published%s; add one with `distribution pack`"
                    .formatted(
                            platform,
                            byPlatform.isEmpty()
                                    ? ""
                                    : ", only for " + String.join(", ", new TreeSet<>(byPlatform.keySet()))));
        }
        if (parts.lastKey() != parts.size()) {
            throw new RefusedArchiveException("a part of the archive is not published; publish all of its bundles");
        }
        return List.copyOf(parts.values());
    }
}
