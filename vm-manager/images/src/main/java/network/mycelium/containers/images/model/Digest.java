package network.mycelium.containers.images.model;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/// The SHA-256 of bytes, by which images name all that they are made of.
///
/// @param hex 64 hexadecimal digits, lower case
public record Digest(String hex) {
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{64}");
    private static final String PREFIX = "sha256:";

    public Digest {
        if (!isHex(hex)) {
            throw new IllegalArgumentException("A digest has 64 hexadecimal digits in lower case, not these: "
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
        if (!text.startsWith(PREFIX)) {
            throw new IllegalArgumentException("Only digests that begin with sha256: are known, not "
                    + text.substring(0, Math.min(text.length(), 80)));
        }
        return new Digest(text.substring(PREFIX.length()));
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
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
    }

    /// As images write it: `sha256:…`.
    @Override
    public String toString() {
        return PREFIX + hex;
    }
}
