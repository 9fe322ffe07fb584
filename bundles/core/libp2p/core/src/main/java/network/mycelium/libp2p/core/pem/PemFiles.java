package network.mycelium.libp2p.core.pem;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import network.mycelium.node.text.TextFile;

/// Reads a TLS server's certificate chain and key from PEM files.
public final class PemFiles {
    /// Of the key stores, which exist only in memory.
    public static final String PASSWORD = "memory";
    /// The name of the entry in a key store.
    public static final String ALIAS = "server";

    private static final Logger LOG = System.getLogger(PemFiles.class.getName());
    private static final int MAX_BYTES = 256 << 10;

    private PemFiles() {}

    /// @throws GeneralSecurityException naming the file that is invalid
    public static KeyStore keyStore(Path certificate, Path key) throws IOException, GeneralSecurityException {
        List<X509Certificate> chain = certificates(certificate);
        PrivateKey own = key(key);
        if (!belongs(own, chain.getFirst())) {
            throw new GeneralSecurityException(
                    "%s is not the key of the first certificate in %s.".formatted(key, certificate));
        }
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(ALIAS, own, PASSWORD.toCharArray(), chain.toArray(Certificate[]::new));
        return store;
    }

    /// A text that changes when one of the files does.
    public static String stamp(Path certificate, Path key) throws IOException {
        return Files.getLastModifiedTime(certificate) + " " + Files.size(certificate) + " "
                + Files.getLastModifiedTime(key) + " " + Files.size(key);
    }

    /// The certificates in a file, at least one.
    public static List<X509Certificate> certificates(Path certificate) throws IOException, GeneralSecurityException {
        try (InputStream in = new ByteArrayInputStream(certificateBytes(certificate))) {
            List<X509Certificate> chain = CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (chain.isEmpty()) {
                throw new GeneralSecurityException(certificate + " contains no certificate in PEM.");
            }
            return chain;
        }
    }

    private static PrivateKey key(Path key) throws IOException, GeneralSecurityException {
        String text = TextFile.read(key, MAX_BYTES);
        String begin = "-----BEGIN PRIVATE KEY-----";
        int from = text.indexOf(begin);
        int to = text.indexOf("-----END PRIVATE KEY-----");
        if (from < 0 || to < from) {
            throw new GeneralSecurityException(
                    "%s contains no private key in PKCS #8. `openssl pkcs8 -topk8 -nocrypt` writes one."
                            .formatted(key));
        }
        byte[] bytes;
        try {
            bytes = Base64.getMimeDecoder().decode(text.substring(from + begin.length(), to));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException(key + " is damaged: " + e.getMessage(), e);
        }
        for (String algorithm : List.of("EC", "RSA", "Ed25519")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(bytes));
            } catch (InvalidKeySpecException e) {
                LOG.log(Level.DEBUG, "{0} is not a key of type {1}", key, algorithm);
            }
        }
        throw new GeneralSecurityException("%s contains no EC, RSA or Ed25519 key.".formatted(key));
    }

    /// PEM as an editor saved it. DER, which begins with the tag of a sequence, stays as it is.
    private static byte[] certificateBytes(Path certificate) throws IOException {
        byte[] content = TextFile.bytes(certificate, MAX_BYTES);
        return content.length > 0 && content[0] == 0x30 ? content : TextFile.toUtf8(content);
    }

    private static boolean belongs(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        String algorithm = switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> "Ed25519";
        };
        if (!certificate.getPublicKey().getAlgorithm().equals(key.getAlgorithm())) {
            return false;
        }
        byte[] text = {1};
        var signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(text);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(text);
        return signature.verify(signed);
    }
}
