package network.mycelium.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.files.FileTrees;
import network.mycelium.launcher.home.HomeFormat;
import network.mycelium.launcher.verify.CoreManifest;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.provider.publish.ReleaseKey;
import network.mycelium.repository.provider.publish.RepositoryPublisher;

/// Makes the directory that a node starts from out of the staged jars: `lib/`, `core/NN-name/`, the signed
/// `repository/` and the signed core manifest; and beside it the same core as a component, by which nodes update
/// themselves. The key is `$MYCELIUM_RELEASE_KEY`, else one made once in
/// `~/.mycelium/keys`.
public final class Assembler {
    private Assembler() {}

    /// @param args staged jars, target directory, the `mycelium` script, `jvm.options`, the version, the script
    ///     that names the build
    public static void main(String[] args) throws IOException, GeneralSecurityException, RepositoryException {
        Path stage = Path.of(args[0]);
        Path dist = Path.of(args[1]);
        FileTrees.delete(dist);
        copy(stage.resolve("lib"), dist.resolve("lib"));
        copy(stage.resolve("core"), dist.resolve("core"));
        name(dist, args[4]);
        Files.writeString(dist.resolve(HomeFormat.FILE), HomeFormat.CURRENT + "\n");
        Files.write(dist.resolve("core/00-core/build"), output(args[5]));
        var cache = new JarCache(dist.resolveSibling("rewritten"), dist.resolveSibling("classes"));
        try (Stream<Path> jars = Files.walk(dist)) {
            cache.rewrite(jars.filter(file -> file.toString().endsWith(".jar")).toList(), JarDesugarer::desugar);
        }
        cache.prune();
        Files.copy(Path.of(args[2]), dist.resolve("mycelium"), StandardCopyOption.COPY_ATTRIBUTES);
        Path scripts = Files.createDirectory(dist.resolve("scripts"));
        for (String command : List.of("doctor", "train")) {
            Files.copy(
                    Path.of(args[5]).resolveSibling(command),
                    scripts.resolve(command),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.copy(Path.of(args[3]), dist.resolve("lib/jvm.options"));
        Files.copy(Path.of(args[3]).resolveSibling("slots.sh"), dist.resolve("lib/slots.sh"));
        Path key = releaseKey();
        var publisher = new RepositoryPublisher(stage.resolve("archives"));
        if (!Files.exists(key)) {
            publisher.generateKey(key);
        }
        List<Path> bundles;
        try (Stream<Path> jars = Files.list(stage.resolve("bundles"))) {
            bundles = jars.sorted().toList();
        }
        Path repository = dist.resolve("repository");
        // The manifest of the core says which index is the right one; a clock has no say in it.
        publisher.publish(repository, key, bundles, Instant.MAX);
        Files.delete(repository.resolve(".lock"));
        Files.writeString(repository.resolve("publisher"), publisher.keyId(key) + "\n");
        var signer = ReleaseKey.read(key);
        CoreManifest.write(dist, signer::sign, signer.publicKey());
        CoreArchive.write(dist, args[4], key, dist.resolveSibling("network.mycelium.core-" + args[4] + ".jar"));
    }

    private static byte[] output(String script) throws IOException {
        Process process = new ProcessBuilder(script)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        byte[] output = process.getInputStream().readAllBytes();
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("%s failed with exit code %d".formatted(script, process.exitValue()));
        }
        return output;
    }

    /// Says which version a core is.
    static void name(Path dist, String version) throws IOException {
        Path file = dist.resolve("core/00-core/version");
        Files.createDirectories(file.getParent());
        Files.writeString(file, version + "\n");
    }

    /// The key that signs what this machine builds.
    public static Path releaseKey() {
        String key = System.getenv("MYCELIUM_RELEASE_KEY");
        return key != null ? Path.of(key) : Path.of(System.getProperty("user.home"), ".mycelium", "keys", "build.key");
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }
}
