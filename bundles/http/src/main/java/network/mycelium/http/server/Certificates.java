package network.mycelium.http.server;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import network.mycelium.files.AtomicFiles;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.node.text.TextFile;
import network.mycelium.support.loop.ControlLoop;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/// The server's certificate and key, from PEM files; they are reloaded within a few seconds of a change. If
/// the new files are invalid, the previous ones stay in use.
public final class Certificates implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Certificates.class.getName());
    private static final Duration LOOK = Duration.ofSeconds(2);
    /// How long before its end the certificate is reported, or a fifth of its life if that is shorter.
    private static final Duration NOTICE = Duration.ofDays(14);

    private static final int MAX_BYTES = 256 << 10;
    /// Of a key store in memory only.
    private static final String PASSWORD = "memory";

    private final Path certificate;
    private final Path key;
    private final SslContextFactory.Server factory = new SslContextFactory.Server();
    private final ControlLoop loop =
            ControlLoop.every("http certificate", LOOK, this::look).delayed();
    private String seen;
    private volatile String fingerprint;
    private volatile X509Certificate used;
    private volatile String chainPem;
    private volatile String problem;

    public Certificates(Path certificate, Path key) throws IOException, GeneralSecurityException {
        this.certificate = certificate;
        this.key = key;
        seen = stamp();
        factory.setIncludeProtocols("TLSv1.3", "TLSv1.2");
        factory.setKeyStore(read());
        factory.setKeyStorePassword(PASSWORD);
        loop.start();
    }

    /// The certificate and key in a directory, generated at first use.
    public static synchronized Certificates selfSigned(Path folder, Clock clock)
            throws IOException, GeneralSecurityException {
        Path certificate = folder.resolve("certificate.pem");
        Path key = folder.resolve("key.pem");
        if (!Files.exists(certificate) || !Files.exists(key)) {
            SelfSigned made = SelfSigned.make(new SecureRandom(), clock.instant());
            Files.createDirectories(folder);
            AtomicFiles.writePrivate(
                    key, pem("PRIVATE KEY", made.key().getEncoded()).getBytes(StandardCharsets.US_ASCII));
            AtomicFiles.write(certificate, pem("CERTIFICATE", made.certificate().getEncoded()));
        }
        return new Certificates(certificate, key);
    }

    private static String pem(String what, byte[] bytes) {
        return "-----BEGIN %s-----%n%s%n-----END %s-----%n"
                .formatted(what, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes), what);
    }

    public SslContextFactory.Server factory() {
        return factory;
    }

    /// The chain in use.
    String chainPem() {
        return chainPem;
    }

    /// SHA-256 of the certificate, by which a caller may know it.
    public String fingerprint() {
        return fingerprint;
    }

    /// Why files that changed are not in use.
    public Optional<Problem> problem() {
        return Optional.ofNullable(problem)
                .map(text -> new Problem(
                        "The new certificate is not in use: " + text,
                        "Put a certificate and its key into %s and %s.".formatted(certificate, key)));
    }

    /// Present if the certificate in use has ended, or ends soon.
    public Optional<Problem> expiry(Instant now) {
        X509Certificate present = used;
        Instant end = present.getNotAfter().toInstant();
        Duration fifth =
                Duration.between(present.getNotBefore().toInstant(), end).dividedBy(5);
        if (now.plus(fifth.compareTo(NOTICE) < 0 ? fifth : NOTICE).isBefore(end)) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                "the TLS certificate %s at %s".formatted(now.isBefore(end) ? "expires" : "expired", end),
                "renew %s; if the node created that file, delete it and restart the node".formatted(certificate)));
    }

    private void look() {
        try {
            String now = stamp();
            if (!now.equals(seen)) {
                seen = now;
                KeyStore store = read();
                factory.reload(f -> f.setKeyStore(store));
                problem = null;
                LOG.log(Level.INFO, "the certificate in {0} is in use: {1}", certificate, fingerprint);
            }
        } catch (Exception e) {
            problem = e.getMessage();
            LOG.log(Level.WARNING, "the certificate in {0} is not in use: {1}", certificate, e.toString());
        }
    }

    private String stamp() throws IOException {
        return Files.getLastModifiedTime(certificate) + " " + Files.size(certificate) + " "
                + Files.getLastModifiedTime(key) + " " + Files.size(key);
    }

    private KeyStore read() throws IOException, GeneralSecurityException {
        List<X509Certificate> chain = chain();
        PrivateKey own = key();
        if (!belongs(own, chain.getFirst())) {
            throw new GeneralSecurityException(
                    "%s is not the key of the first certificate in %s.".formatted(key, certificate));
        }
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("server", own, PASSWORD.toCharArray(), chain.toArray(Certificate[]::new));
        used = chain.getFirst();
        var text = new StringBuilder();
        for (X509Certificate link : chain) {
            text.append(pem("CERTIFICATE", link.getEncoded()));
        }
        chainPem = text.toString();
        fingerprint = HexFormat.ofDelimiter(":")
                .withUpperCase()
                .formatHex(MessageDigest.getInstance("SHA-256")
                        .digest(chain.getFirst().getEncoded()));
        return store;
    }

    private List<X509Certificate> chain() throws IOException, GeneralSecurityException {
        try (InputStream in = new ByteArrayInputStream(certificateBytes())) {
            List<X509Certificate> chain = CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (chain.isEmpty()) {
                throw new GeneralSecurityException(certificate + " contains no certificate in PEM.");
            }
            return chain;
        }
    }

    private PrivateKey key() throws IOException, GeneralSecurityException {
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
    private byte[] certificateBytes() throws IOException {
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
        var signature = java.security.Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(text);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(text);
        return signature.verify(signed);
    }

    @Override
    public void close() {
        loop.cancel();
    }
}
