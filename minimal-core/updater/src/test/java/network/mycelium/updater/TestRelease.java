package network.mycelium.updater;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import network.mycelium.testkit.images.TarMaker;
import network.mycelium.updater.archive.SignedArchive;

/// A distribution with the real start script, and a shell script in place of Java. That script prints `booted VERSION`
/// if all files are whole, and then runs the given commands.
public final class TestRelease {
    public static final KeyPair KEY = newKey();

    private final String version;
    /// One character is one byte.
    private final Map<String, String> files = new TreeMap<>();

    public TestRelease(String version, String node) throws IOException {
        this.version = version;
        files.put("mycelium", Files.readString(Path.of("../../mycelium"), ISO_8859_1));
        files.put("lib/slots.sh", Files.readString(Path.of("../distribution/src/main/dist/slots.sh"), ISO_8859_1));
        files.put("core/00-core/version", version + "\n");
        files.put("core/00-core/format", "3\n");
        files.put("core.manifest.sig", "signature of " + version + "\n");
        files.put("release.pub", publicKey() + "\n");
        for (int i = 0; i < 12; i++) {
            files.put("core/%d0-level/bundle%d.jar".formatted(1 + i / 4, i), version + "\n");
        }
        files.put("runtime/bin/java", """
                #!/usr/bin/env bash
                [[ $* != *'node status' ]] || exit 69
                dist=${0%%/runtime/bin/java} home=$MYCELIUM_HOME
                jars=("$dist"/core/*/*.jar)
                [[ ${#jars[@]} = 12 && -L $dist/runtime/link ]] || { echo torn; exit 65; }
                for jar in "${jars[@]}"; do
                  read -r content <"$jar" && [ "$content" = %s ] || { echo torn; exit 65; }
                done
                echo "booted $content $dist"
                %s
                """.formatted(version, node));
    }

    public static KeyPair newKey() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public static String publicKey() {
        return Base64.getEncoder().encodeToString(KEY.getPublic().getEncoded());
    }

    TestRelease with(String file, String content) {
        files.put(file, content);
        return this;
    }

    public SignedArchive archive() throws IOException {
        return archive(KEY);
    }

    SignedArchive archive(KeyPair key) throws IOException {
        String top = "mycelium-%s-linux-riscv64/".formatted(version);
        var tar = new TarMaker().folder(top);
        files.forEach((name, content) -> tar.entry(
                '0',
                top + name,
                "",
                content.getBytes(ISO_8859_1),
                name.matches(".*(java|mycelium)") ? 0755 : 0644,
                _ -> {}));
        return sign(tar.symlink(top + "runtime/link", "../lib/slots.sh").bytes(), key);
    }

    public static SignedArchive sign(byte[] tar, KeyPair key) throws IOException {
        var compressed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(compressed)) {
            out.write(tar);
        }
        byte[] bytes = compressed.toByteArray();
        try {
            var signer = Signature.getInstance("Ed25519");
            signer.initSign(key.getPrivate());
            signer.update(SignedArchive.signedBytes(new ByteArrayInputStream(bytes)));
            return new SignedArchive(() -> new ByteArrayInputStream(bytes), bytes.length, signer.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
