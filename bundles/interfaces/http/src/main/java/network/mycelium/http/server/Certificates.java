package network.mycelium.http.server;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;
import network.mycelium.libp2p.core.pem.PemFiles;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.support.loop.ControlLoop;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/// The server's certificate and key, from PEM files; they are reloaded within a few seconds of a change. If
/// the new files are invalid, the previous ones stay in use.
public final class Certificates implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Certificates.class.getName());
    private static final Duration LOOK = Duration.ofSeconds(2);
    /// How long before its end the certificate is reported, or a fifth of its life if that is shorter.
    private static final Duration NOTICE = Duration.ofDays(14);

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
        seen = PemFiles.stamp(certificate, key);
        factory.setIncludeProtocols("TLSv1.3", "TLSv1.2");
        factory.setKeyStore(read());
        factory.setKeyStorePassword(PemFiles.PASSWORD);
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
            String now = PemFiles.stamp(certificate, key);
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

    private KeyStore read() throws IOException, GeneralSecurityException {
        KeyStore store = PemFiles.keyStore(certificate, key);
        List<X509Certificate> chain = Arrays.stream(store.getCertificateChain(PemFiles.ALIAS))
                .map(X509Certificate.class::cast)
                .toList();
        used = chain.getFirst();
        var text = new StringBuilder();
        for (X509Certificate link : chain) {
            text.append(pem("CERTIFICATE", link.getEncoded()));
        }
        chainPem = text.toString();
        fingerprint = HexFormat.ofDelimiter(":")
                .withUpperCase()
                .formatHex(Sha256.bytes(chain.getFirst().getEncoded()));
        return store;
    }

    @Override
    public void close() {
        loop.cancel();
    }
}
