package network.mycelium.launcher.isolation;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocketFactory;
import org.osgi.framework.BundleReference;

/// Confines the default proxy selector and TLS settings that foreign bundles set to foreign callers. Otherwise a
/// bundle that trusts every certificate would make the node's downloads do so too. Thread-safe.
final class NetworkDefaults {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final OwnBundles own;
    private final ProxySelector proxies = ProxySelector.getDefault();
    private final HostnameVerifier names = HttpsURLConnection.getDefaultHostnameVerifier();

    /// Create it before the first foreign bundle starts.
    NetworkDefaults(OwnBundles own) {
        this.own = own;
        // At once, because asking for the default factory, to see whether it was replaced, would load all authorities.
        HttpsURLConnection.setDefaultSSLSocketFactory(new Sockets(null));
    }

    /// Wraps each default that has been replaced since the last call.
    synchronized void confine() {
        ProxySelector selector = ProxySelector.getDefault();
        if (selector != proxies && selector != null && proxies != null && !(selector instanceof Proxies)) {
            ProxySelector.setDefault(new Proxies(selector));
        }
        HostnameVerifier verifier = HttpsURLConnection.getDefaultHostnameVerifier();
        if (verifier != names && !(verifier instanceof Names)) {
            HttpsURLConnection.setDefaultHostnameVerifier(new Names(verifier));
        }
        SSLSocketFactory factory = HttpsURLConnection.getDefaultSSLSocketFactory();
        if (!(factory instanceof Sockets)) {
            HttpsURLConnection.setDefaultSSLSocketFactory(new Sockets(factory));
        }
    }

    /// Restores Java's defaults in place of some that [#confine] has wrapped.
    synchronized void restore(Predicate<Object> which) {
        if (ProxySelector.getDefault() instanceof Proxies now && which.test(now.foreign)) {
            ProxySelector.setDefault(proxies);
        }
        if (HttpsURLConnection.getDefaultHostnameVerifier() instanceof Names now && which.test(now.foreign)) {
            HttpsURLConnection.setDefaultHostnameVerifier(names);
        }
        if (HttpsURLConnection.getDefaultSSLSocketFactory() instanceof Sockets now && which.test(now.foreign)) {
            HttpsURLConnection.setDefaultSSLSocketFactory(new Sockets(null));
        }
    }

    /// By the nearest bundle on the stack.
    private boolean isOwnCaller() {
        Optional<ClassLoader> nearest = STACK.walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                .map(Class::getClassLoader)
                .filter(BundleReference.class::isInstance)
                .findFirst());
        return nearest.filter(loader -> own.contains(((BundleReference) loader).getBundle()))
                .isPresent();
    }

    private final class Proxies extends ProxySelector {
        private final ProxySelector foreign;

        Proxies(ProxySelector foreign) {
            this.foreign = foreign;
        }

        @Override
        public List<Proxy> select(URI uri) {
            return (isOwnCaller() ? proxies : foreign).select(uri);
        }

        @Override
        public void connectFailed(URI uri, SocketAddress proxy, IOException failure) {
            (isOwnCaller() ? proxies : foreign).connectFailed(uri, proxy, failure);
        }
    }

    private final class Names implements HostnameVerifier {
        private final HostnameVerifier foreign;

        Names(HostnameVerifier foreign) {
            this.foreign = foreign;
        }

        @Override
        public boolean verify(String host, SSLSession session) {
            return (isOwnCaller() ? names : foreign).verify(host, session);
        }
    }

    private final class Sockets extends SSLSocketFactory {
        /// Null for that of the default `SSLContext`, which a bundle may replace too.
        private final SSLSocketFactory foreign;

        Sockets(SSLSocketFactory foreign) {
            this.foreign = foreign;
        }

        private SSLSocketFactory chosen() {
            if (!isOwnCaller()) {
                return foreign == null ? (SSLSocketFactory) SSLSocketFactory.getDefault() : foreign;
            }
            try {
                return SSLContext.getInstance("Default").getSocketFactory();
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("Java's default TLS settings are invalid: " + e.getMessage(), e);
            }
        }

        @Override
        public String[] getDefaultCipherSuites() {
            return chosen().getDefaultCipherSuites();
        }

        @Override
        public String[] getSupportedCipherSuites() {
            return chosen().getSupportedCipherSuites();
        }

        @Override
        public Socket createSocket() throws IOException {
            return chosen().createSocket();
        }

        @Override
        public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
            return chosen().createSocket(plain, host, port, autoClose);
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return chosen().createSocket(host, port);
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
            return chosen().createSocket(host, port, local, localPort);
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return chosen().createSocket(host, port);
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
            return chosen().createSocket(host, port, local, localPort);
        }
    }
}
