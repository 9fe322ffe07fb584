package network.mycelium.containers.images.model;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/// The SHA-256 or SHA-512 of bytes, by which images name all that they are made of.
///
/// @param hex 64 or 128 hexadecimal digits, lower case
public record Digest(String hex) {
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{64}([0-9a-f]{64})?");

    public Digest {
        if (!isHex(hex)) {
            throw new IllegalArgumentException("A digest has 64 or 128 hexadecimal digits in lower case, not these: "
                    + hex.substring(0, Math.min(hex.length(), 80)));
        }
    }

    /// Whether a text is what a digest has, without its beginning.
    public static boolean isHex(String text) {
        return HEX.matcher(text).matches();
    }

    /// @param text as in `sha256:…`
    /// @throws IllegalArgumentException if it is none, or of another algorithm
    public static Digest parse(String text) {
        if (!text.startsWith("sha256:") && !text.startsWith("sha512:")) {
            throw new IllegalArgumentException("Only digests that begin with sha256: or sha512: are known, not "
                    + text.substring(0, Math.min(text.length(), 80)));
        }
        var digest = new Digest(text.substring(text.indexOf(':') + 1));
        if (!text.startsWith(digest.algorithmName())) {
            throw new IllegalArgumentException("A sha256 digest has 64 digits, and a sha512 digest has 128.");
        }
        return digest;
    }

    public static Digest of(byte[] bytes) {
        return new Digest(HexFormat.of().formatHex(algorithm().digest(bytes)));
    }

    /// The result of a hash computation. This call resets the computation.
    public static Digest of(MessageDigest algorithm) {
        return new Digest(HexFormat.of().formatHex(algorithm.digest()));
    }

    /// A new SHA-256.
    public static MessageDigest algorithm() {
        return algorithm("SHA-256");
    }

    private static MessageDigest algorithm(String name) {
        try {
            return MessageDigest.getInstance(name);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has " + name, e);
        }
    }

    public boolean isSha256() {
        return hex.length() == 64;
    }

    /// `sha256` or `sha512`.
    public String algorithmName() {
        return isSha256() ? "sha256" : "sha512";
    }

    /// The digest of a stream by the algorithm of this one.
    public Digest recomputed(InputStream in) throws IOException {
        MessageDigest algorithm = algorithm(isSha256() ? "SHA-256" : "SHA-512");
        in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), algorithm));
        return of(algorithm);
    }

    public boolean matches(byte[] bytes) throws IOException {
        return equals(recomputed(new ByteArrayInputStream(bytes)));
    }

    public boolean matches(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return equals(recomputed(in));
        }
    }

    /// As images write it: `sha256:…`.
    @Override
    public String toString() {
        return algorithmName() + ":" + hex;
    }
}
