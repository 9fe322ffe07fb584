package network.mycelium.containers.images.registry;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/// TLS that trusts Java's certificate authorities and those in files. It reads a file again when that changes, so a
/// new authority needs no restart. Thread-safe.
final class TrustedAuthorities {
    private static final System.Logger LOG = System.getLogger(TrustedAuthorities.class.getName());
    private static final int MAX_FILE = 8 << 20;
    private static final Pattern PEM =
            Pattern.compile("-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]++-----END CERTIFICATE-----");

    private Map<Path, FileTime> versions = Map.of();
    private SSLSocketFactory sockets;

    /// @param places files and directories; missing ones are skipped
    synchronized SSLSocketFactory sockets(List<Path> places) throws IOException {
        Map<Path, FileTime> now = new HashMap<>();
        for (Path place : places) {
            try (Stream<Path> files = Files.isDirectory(place) ? Files.list(place) : Stream.of(place)) {
                for (Path file : files.filter(Files::isRegularFile)
                        .filter(Files::isReadable)
                        .toList()) {
                    now.put(file.toRealPath(), Files.getLastModifiedTime(file));
                }
            }
        }
        if (sockets == null || !now.equals(versions)) {
            try {
                sockets = trusting(now.keySet());
            } catch (GeneralSecurityException e) {
                throw new IOException("TLS cannot be set up: " + e.getMessage(), e);
            }
            versions = now;
        }
        return sockets;
    }

    private static SSLSocketFactory trusting(Set<Path> files) throws IOException, GeneralSecurityException {
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init((KeyStore) null);
        Set<Certificate> all =
                new HashSet<>(List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()));
        for (Path file : files) {
            read(file, all);
        }
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate certificate : all) {
            store.setCertificateEntry(Integer.toString(store.size()), certificate);
        }
        trust.init(store);
        var tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return tls.getSocketFactory();
    }

    /// Bundles have comments between their certificates, and one invalid certificate must not hide the others.
    private static void read(Path file, Set<Certificate> into) throws IOException, CertificateException {
        var certificates = CertificateFactory.getInstance("X.509");
        try (InputStream in = Files.newInputStream(file)) {
            for (Matcher pem = PEM.matcher(new String(in.readNBytes(MAX_FILE), ISO_8859_1)); pem.find(); ) {
                try {
                    into.add(certificates.generateCertificate(
                            new ByteArrayInputStream(pem.group().getBytes(ISO_8859_1))));
                } catch (CertificateException e) {
                    LOG.log(System.Logger.Level.WARNING, "Skipping a certificate in {0}: {1}", file, e.getMessage());
                }
            }
        }
    }
}
