package network.mycelium.itests;

import static network.mycelium.itests.InstalledDistribution.execute;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.distribution.Assembler;
import network.mycelium.launcher.verify.CoreManifest;
import network.mycelium.repository.provider.publish.ReleaseKey;

/// The built distribution under other versions, as signed archives.
///
/// @param directory for the archives
public record TestArchives(Path directory) {
    /// Signs with the functions of `scripts/dist`, so that a node verifies what a release really has.
    private static final String PACK = """
            set -euo pipefail
            eval "$(sed -n '/^sign() {/,/^}/p; /^public_key()/p' "$script")"
            tar -C "$work" -c "$name" | gzip -1 >"$work/$name.tgz"
            rm -rf "${work:?}/$name"
            sign "$work/$name.tgz"
            """;

    /// An archive without a Java runtime.
    ///
    /// @param without what the names of the core's bundles that it lacks begin with
    public Path portable(String version, String... without) throws Exception {
        return pack(copy("mycelium-" + version, version, without), Assembler.releaseKey());
    }

    /// An archive for this host, with the runtime of a release.
    Path withRuntime(String version) throws Exception {
        String platform = "linux-" + execute(Map.of(), "uname", "-m").ok().output();
        Path release = copy("mycelium-%s-%s".formatted(version, platform), version);
        Path linker = ForeignPeers.checkout().resolve("scripts/packages/runtime");
        List<String> output = execute(Map.of(), linker, System.getProperty("java.home"))
                .ok()
                .output()
                .lines()
                .toList();
        execute(Map.of(), "cp", "-a", output.getLast(), release.resolve("runtime"))
                .ok();
        return pack(release, Assembler.releaseKey());
    }

    /// An archive that has nothing but its version.
    Path empty(String version, String platform, Path key) throws Exception {
        Path release = directory.resolve("mycelium-%s-%s".formatted(version, platform));
        Files.writeString(
                Files.createDirectories(release.resolve("core/00-core")).resolve("version"), version);
        return pack(release, key);
    }

    private Path copy(String name, String version, String... without) throws Exception {
        Path release = directory.resolve(name);
        execute(Map.of(), "cp", "-a", Core.dist(), release).ok();
        try (Stream<Path> files = Files.walk(release)) {
            for (Path file : files.toList()) {
                String fileName = file.getFileName().toString();
                if (fileName.startsWith("node.aot") || Stream.of(without).anyMatch(fileName::startsWith)) {
                    Files.delete(file);
                }
            }
        }
        Files.writeString(release.resolve("core/00-core/version"), version + "\n");
        var key = ReleaseKey.read(Assembler.releaseKey());
        CoreManifest.write(release, key::sign, key.publicKey());
        return release;
    }

    private Path pack(Path release, Path key) throws Exception {
        var environment = Map.of(
                "script", ForeignPeers.checkout().resolve("scripts/dist").toString(),
                "work", directory.toString(),
                "name", release.getFileName().toString(),
                "key", key.toString());
        execute(environment, "bash", "-c", PACK).ok();
        return Path.of(release + ".tgz");
    }
}
