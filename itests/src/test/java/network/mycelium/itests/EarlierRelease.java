package network.mycelium.itests;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mycelium.files.Sha256;

/// A distribution that was built from an earlier commit of this repository. It is built once for each release key,
/// which takes minutes, and cached in `~/.cache/mycelium/releases`.
///
/// @param coreArchive its core as a component
record EarlierRelease(Path dist, Path coreArchive) {
    static final String FORMAT_2 = "4dbede00";

    private static final String BUILD = """
            set -euo pipefail
            checkout=$1 commit=$2 cached=$3
            git -C "$checkout" cat-file -e "$commit^{commit}" \\
              || { echo "The history lacks commit $commit. Run: git fetch --unshallow"; exit 1; }
            mkdir -p "${cached%/*}"
            work=$(mktemp -d "$cached.XXXXXX")
            trap 'rm -rf "$work"' EXIT
            git -C "$checkout" archive "$commit" | tar -x -C "$work"
            "$work/mycelium" build
            mkdir "$work/release"
            mv "$work"/minimal-core/distribution/target/{mycelium,network.mycelium.core-*.jar} "$work/release"
            # Another test run may have been faster.
            mv -T "$work/release" "$cached" || [ -d "$cached" ]
            """;

    static synchronized EarlierRelease of(String commit) throws Exception {
        String key = Sha256.of(Core.dist().resolve("release.pub")).substring(0, 12);
        String caches = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        Path cached = Path.of(caches, "mycelium", "releases", commit + "-" + key);
        if (!Files.isDirectory(cached)) {
            var java = Map.of("JAVA_HOME", System.getProperty("java.home"));
            InstalledDistribution.execute(java, "bash", "-c", BUILD, "build", ForeignPeers.checkout(), commit, cached)
                    .ok();
        }
        try (var archives = Files.newDirectoryStream(cached, "network.mycelium.core-*.jar")) {
            return new EarlierRelease(
                    cached.resolve("mycelium"), archives.iterator().next());
        }
    }
}
