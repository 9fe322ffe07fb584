package network.mycelium.updater.archive;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import network.mycelium.repository.BundleStore.Content;

/// A `.tgz` file of `mycelium dist` with its signature.
///
/// @param signature the 64 bytes of Ed25519
public record SignedArchive(Content content, long size, byte[] signature) {
    private static final int SIGNATURE_BYTES = 64;
    /// What precedes the digest in the signed bytes, by PROTOCOL.sshsig of OpenSSH.
    private static final String PREAMBLE = "SSHSIG\0\0\0\4file\0\0\0\0\0\0\0\6sha512\0\0\0\100";

    /// The signature in the text of a `.sig` file.
    public static byte[] parseSignature(String text) throws RefusedArchiveException {
        try {
            byte[] blob = Base64.getDecoder().decode(text.replaceAll("-----[A-Z ]+-----|\\s", ""));
            if (blob.length < SIGNATURE_BYTES || !new String(blob, StandardCharsets.ISO_8859_1).startsWith("SSHSIG")) {
                throw new IllegalArgumentException("it does not begin with SSHSIG");
            }
            return Arrays.copyOfRange(blob, blob.length - SIGNATURE_BYTES, blob.length);
        } catch (IllegalArgumentException e) {
            var refused = new RefusedArchiveException("its signature file is truncated, or is not an SSH signature");
            refused.initCause(e);
            throw refused;
        }
    }

    /// The bytes that the release key signs for an archive.
    public static byte[] signedBytes(InputStream archive) throws IOException, GeneralSecurityException {
        MessageDigest digest = MessageDigest.getInstance("SHA-512");
        archive.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(PREAMBLE.getBytes(StandardCharsets.US_ASCII));
        bytes.writeBytes(digest.digest());
        return bytes.toByteArray();
    }

    /// @param key the release key that the node has pinned: X.509 in Base64
    public void verify(String key) throws IOException {
        try (InputStream in = content.open()) {
            var verifier = Signature.getInstance("Ed25519");
            verifier.initVerify(KeyFactory.getInstance("Ed25519")
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(key))));
            verifier.update(signedBytes(in));
            if (!verifier.verify(signature)) {
                throw new RefusedArchiveException(
                        "the archive is damaged, or is not signed by the release key that this node trusts (%s)"
                                .formatted(key));
            }
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new RefusedArchiveException("the archive is not signed by the release key that this node trusts", e);
        }
    }
}
