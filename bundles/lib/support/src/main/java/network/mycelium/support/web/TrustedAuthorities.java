package network.mycelium.support.web;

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
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/// TLS that trusts Java's certificate authorities and those in files. It reads a file again when that changes, so a
/// new authority needs no restart. Thread-safe.
public final class TrustedAuthorities {
    private static final System.Logger LOG = System.getLogger(TrustedAuthorities.class.getName());
    private static final int MAX_FILE = 8 << 20;
    private static final Pattern PEM =
            Pattern.compile("-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]++-----END CERTIFICATE-----");

    /// Where Debian, Red Hat, SUSE and Alpine store the authorities that the host trusts.
    private static final List<String> SYSTEM_BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private Map<Path, FileTime> versions = Map.of();
    private SSLContext context;
    /// A connection is reused only with the same instance.
    private SSLSocketFactory sockets;

    /// The host's bundle or `SSL_CERT_FILE` in its place, and the directories in `SSL_CERT_DIR`.
    public static List<Path> ofHost(Map<String, String> environment) {
        String bundle = environment.getOrDefault("SSL_CERT_FILE", "");
        return Stream.concat(
                        bundle.isEmpty() ? SYSTEM_BUNDLES.stream() : Stream.of(bundle),
                        Stream.of(environment.getOrDefault("SSL_CERT_DIR", "").split(":", -1)))
                .filter(place -> !place.isBlank())
                .map(Path::of)
                .toList();
    }

    /// @param places PEM files and directories of them; missing ones are skipped
    public synchronized SSLSocketFactory sockets(List<Path> places) throws IOException {
        refresh(places);
        return sockets;
    }

    /// As [#sockets], for a library that has its own client.
    public synchronized SSLContext context(List<Path> places) throws IOException {
        refresh(places);
        return context;
    }

    private void refresh(List<Path> places) throws IOException {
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
                context = trusting(now.keySet());
            } catch (GeneralSecurityException e) {
                throw new IOException("TLS cannot be set up: " + e.getMessage(), e);
            }
            sockets = context.getSocketFactory();
            versions = now;
        }
    }

    private static SSLContext trusting(Set<Path> files) throws IOException, GeneralSecurityException {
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
        tls.init(clientKeys(), trust.getTrustManagers(), null);
        return tls;
    }

    /// The client certificate that Java's own TLS would present.
    private static KeyManager[] clientKeys() throws IOException, GeneralSecurityException {
        Path file = Path.of(System.getProperty("javax.net.ssl.keyStore", ""));
        if (!Files.isRegularFile(file)) {
            return new KeyManager[0];
        }
        char[] password =
                System.getProperty("javax.net.ssl.keyStorePassword", "").toCharArray();
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(file.toFile(), password), password);
        return keys.getKeyManagers();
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
