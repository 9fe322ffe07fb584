package network.mycelium.libp2p.websocket;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import network.mycelium.libp2p.core.pem.PemFiles;
import network.mycelium.node.health.HealthCheck.Problem;

/// Opens WebSockets. With TLS it verifies the server's certificate and name, as a browser does. Thread-safe.
final class WebSocketDialer {
    private final Optional<Path> authorities;
    private final Random random = new SecureRandom();
    /// Created for the first dial that needs it, because reading the JDK's authorities takes time and memory.
    private SSLContext tls;

    /// @param authorities a PEM file of certificates to trust beside the JDK's
    WebSocketDialer(Optional<Path> authorities) {
        this.authorities = authorities;
    }

    /// Tries each address of a name in turn, with an equal share of the remaining time.
    WebSocketStream dial(WebSocketAddress address, Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        List<InetSocketAddress> targets = address.resolve();
        for (int i = 0; ; i++) {
            int left = targets.size() - i;
            try {
                return dial(address, targets.get(i), Duration.ofNanos((deadline - System.nanoTime()) / left));
            } catch (IOException e) {
                if (left == 1) {
                    throw e;
                }
            }
        }
    }

    private WebSocketStream dial(WebSocketAddress address, InetSocketAddress target, Duration timeout)
            throws IOException {
        long began = System.nanoTime();
        var socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(target, Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        var stream = new WebSocketStream(socket, address.tls(), opening -> {
            Socket channel = address.tls() ? secure(socket, address) : socket;
            var in = new BufferedInputStream(channel.getInputStream());
            HttpUpgrade.request(in, channel.getOutputStream(), address.authority(), random);
            return new Frames(in, channel.getOutputStream(), Optional.of(random));
        });
        stream.open(timeout.minusNanos(System.nanoTime() - began));
        return stream;
    }

    private Socket secure(Socket plain, WebSocketAddress address) throws IOException {
        var socket = (SSLSocket) context().getSocketFactory().createSocket(plain, address.name(), address.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        try {
            socket.startHandshake();
        } catch (SSLException e) {
            String advice = e.getCause() instanceof GeneralSecurityException
                    ? ". For a private certificate authority, set ca.file of " + WebSocketComponent.PID
                    : "";
            throw new SSLException("TLS with %s failed: %s%s".formatted(address.name(), e.getMessage(), advice), e);
        }
        return socket;
    }

    private synchronized SSLContext context() throws IOException {
        try {
            if (tls == null) {
                var context = SSLContext.getInstance("TLS");
                context.init(null, trust().getTrustManagers(), null);
                tls = context;
            }
            return tls;
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate authorities cannot be loaded: " + e.getMessage(), e);
        }
    }

    private TrustManagerFactory trust() throws IOException, GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        if (authorities.isPresent()) {
            List<X509Certificate> all = new ArrayList<>(PemFiles.certificates(authorities.get()));
            all.addAll(List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()));
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (X509Certificate certificate : all) {
                store.setCertificateEntry(Integer.toString(store.size()), certificate);
            }
            factory.init(store);
        }
        return factory;
    }

    Optional<Problem> problem() {
        try {
            if (authorities.isPresent()) {
                PemFiles.certificates(authorities.get());
            }
            return Optional.empty();
        } catch (IOException | GeneralSecurityException e) {
            return Optional.of(new Problem(
                    "ca.file cannot be loaded: " + e.getMessage(),
                    "put certificates in PEM into " + authorities.orElseThrow()));
        }
    }
}
