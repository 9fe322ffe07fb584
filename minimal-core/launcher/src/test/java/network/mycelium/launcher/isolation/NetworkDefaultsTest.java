package network.mycelium.launcher.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;

class NetworkDefaultsTest {
    /// Whether it gets a proxy, accepts any host name, and can create a TLS socket. It connects to nothing.
    public static final class Client implements Callable<List<Boolean>> {
        @Override
        public List<Boolean> call() throws IOException {
            boolean hasTls = true;
            try {
                HttpsURLConnection.getDefaultSSLSocketFactory().createSocket().close();
            } catch (IllegalStateException e) {
                hasTls = false;
            }
            return List.of(
                    !ProxySelector.getDefault()
                            .select(URI.create("https://localhost/"))
                            .contains(Proxy.NO_PROXY),
                    HttpsURLConnection.getDefaultHostnameVerifier().verify("other", null),
                    hasTls);
        }
    }

    private static Object call(Bundle bundle) throws Exception {
        return ((Callable<?>) bundle.loadClass(Client.class.getName())
                        .getConstructor()
                        .newInstance())
                .call();
    }

    @Test
    void foreign_defaults_apply_to_foreign_callers_and_go_with_the_last_of_them(@TempDir Path storage)
            throws Exception {
        SSLContext tls = SSLContext.getDefault();
        var framework = new IsolatedFramework(storage);
        try {
            String imports = "Import-Package: javax.net.ssl";
            Bundle component = framework.install("component", Client.class, IsolatedFramework.COMPONENT, imports);
            Bundle foreign = framework.install("foreign", Client.class, imports);
            framework.resolve(foreign);
            ProxySelector.setDefault(ProxySelector.of(InetSocketAddress.createUnresolved("localhost", 1)));
            HttpsURLConnection.setDefaultHostnameVerifier((_, _) -> true);
            // Not initialised, so it fails whoever uses it.
            SSLContext.setDefault(SSLContext.getInstance("TLS"));
            foreign.start();

            assertThat(call(foreign)).isEqualTo(List.of(true, true, false));
            assertThat(call(component)).isEqualTo(List.of(false, false, true));
            SSLContext.setDefault(tls);
            foreign.uninstall();
            assertThat(new Client().call()).isEqualTo(List.of(false, false, true));
        } finally {
            SSLContext.setDefault(tls);
            framework.stop();
        }
    }
}
