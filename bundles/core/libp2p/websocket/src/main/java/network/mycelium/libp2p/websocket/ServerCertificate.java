package network.mycelium.libp2p.websocket;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import network.mycelium.libp2p.core.pem.PemFiles;
import network.mycelium.node.health.HealthCheck.Problem;

/// The certificate of the `/tls/ws` listeners. Each handshake checks whether its files have changed. If the new files
/// are invalid, the previous ones stay in use. Thread-safe.
final class ServerCertificate {
    private final Path certificate;
    private final Path key;
    // Guarded by this.
    private String stamp = "";
    private SSLContext context;
    private Instant expiry;
    private String problem;

    ServerCertificate(Path certificate, Path key) {
        this.certificate = certificate;
        this.key = key;
    }

    Socket secure(Socket plain) throws IOException {
        return context().getSocketFactory().createSocket(plain, null, true);
    }

    private synchronized SSLContext context() throws SSLException {
        reload();
        if (context == null) {
            throw new SSLException(problem);
        }
        return context;
    }

    private void reload() {
        try {
            String now = PemFiles.stamp(certificate, key);
            if (!now.equals(stamp)) {
                stamp = now;
                load();
                problem = null;
            }
        } catch (IOException e) {
            // A change of permissions does not change the stamp.
            stamp = "";
            problem = e instanceof NoSuchFileException ? e.getMessage() + " does not exist" : e.toString();
        } catch (GeneralSecurityException e) {
            problem = e.getMessage();
        }
    }

    private void load() throws IOException, GeneralSecurityException {
        KeyStore store = PemFiles.keyStore(certificate, key);
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PemFiles.PASSWORD.toCharArray());
        var loaded = SSLContext.getInstance("TLS");
        loaded.init(keys.getKeyManagers(), new TrustManager[0], null);
        context = loaded;
        expiry = ((X509Certificate) store.getCertificate(PemFiles.ALIAS))
                .getNotAfter()
                .toInstant();
    }

    synchronized Optional<Instant> expiry() {
        reload();
        return Optional.ofNullable(expiry);
    }

    synchronized Optional<Problem> problem(Instant now) {
        reload();
        if (problem != null) {
            return Optional.of(new Problem(
                    "the WebSocket certificate cannot be loaded: " + problem,
                    "put a certificate and its key into %s and %s".formatted(certificate, key)));
        }
        return now.isAfter(expiry)
                ? Optional.of(new Problem("the WebSocket certificate expired at " + expiry, "renew " + certificate))
                : Optional.empty();
    }
}
