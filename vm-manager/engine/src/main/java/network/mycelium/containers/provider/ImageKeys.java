package network.mycelium.containers.provider;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import network.mycelium.containers.images.trust.Signer;
import network.mycelium.node.text.TextFile;

/// Signatures of images by the keys of publishers, as bundles have them: `ed25519:` and the public key in Base64url.
public final class ImageKeys {
    private static final String PREFIX = "ed25519:";
    private static final byte[] CONTEXT = "mycelium image".getBytes(StandardCharsets.US_ASCII);
    /// What comes before the key's 32 bytes by RFC 8410.
    private static final String HEADER = "302a300506032b6570032100";

    private ImageKeys() {}

    /// A publisher's key in a file.
    ///
    /// @param file as `repo keygen` writes it: PKCS #8, PEM
    /// @param publicKey its public half, `ed25519:…`
    /// @throws IOException if it is no such key, or not of that public half
    public static Signer read(Path file, String publicKey) throws IOException {
        String pem = TextFile.read(file).replaceAll("-----[A-Z ]+-----|\\s", "");
        try {
            PrivateKey key = KeyFactory.getInstance("Ed25519")
                    .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(pem)));
            byte[] probe = sign(key, CONTEXT);
            if (!isSigned(publicKey, CONTEXT, probe)) {
                throw new IOException("%s is not the private key of %s".formatted(file, publicKey));
            }
            return new Signer() {
                @Override
                public String key() {
                    return publicKey;
                }

                @Override
                public byte[] sign(byte[] message) throws IOException {
                    try {
                        return ImageKeys.sign(key, message);
                    } catch (GeneralSecurityException e) {
                        throw new IOException("Cannot sign with the key", e);
                    }
                }
            };
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("Invalid key file %s: expected an Ed25519 private key in PEM".formatted(file), e);
        }
    }

    private static byte[] sign(PrivateKey key, byte[] message) throws GeneralSecurityException {
        var signature = Signature.getInstance("Ed25519");
        signature.initSign(key);
        signature.update(CONTEXT);
        signature.update(message);
        return signature.sign();
    }

    static boolean isSigned(String key, byte[] message, byte[] signature) {
        try {
            byte[] raw = Base64.getUrlDecoder().decode(key.startsWith(PREFIX) ? key.substring(PREFIX.length()) : "");
            var verifier = Signature.getInstance("Ed25519");
            verifier.initVerify(KeyFactory.getInstance("Ed25519")
                    .generatePublic(new X509EncodedKeySpec(
                            HexFormat.of().parseHex(HEADER + HexFormat.of().formatHex(raw)))));
            verifier.update(CONTEXT);
            verifier.update(message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // A malformed key or signature is not a valid signature.
            return false;
        }
    }
}
