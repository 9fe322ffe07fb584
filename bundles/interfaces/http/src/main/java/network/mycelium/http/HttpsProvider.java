package network.mycelium.http;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.http.access.BearerCheck;
import network.mycelium.http.access.Tokens;
import network.mycelium.http.server.Certificates;
import network.mycelium.http.server.HttpsListener;
import network.mycelium.https.HttpsServers;
import network.mycelium.https.TokenGrant;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Opens the listeners of other components. It starts when the first of them asks.
@Component(service = HttpsServers.class, configurationPid = HttpNode.PID)
public final class HttpsProvider implements HttpsServers {
    private final HttpConfig config;
    private final Path state;
    private final Tokens tokens;

    @Activate
    public HttpsProvider(BundleContext context, HttpConfig config, @Reference Tokens tokens) {
        this.config = config;
        this.state = Path.of(context.getProperty("mycelium.home")).resolve("state/http");
        this.tokens = tokens;
    }

    @Override
    public Listener listen(String host, int port, Handler handler) throws IOException {
        InetAddress address = HttpNode.address(host);
        try {
            Certificates certificates = HttpNode.certificates(config, state);
            return new HttpsListener(address, port, certificates, new BearerCheck(tokens), handler);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("the certificate of %s is unusable: %s".formatted(HttpNode.PID, e.getMessage()), e);
        }
    }

    @Override
    public String createToken(TokenGrant grant, Optional<Duration> life) throws IOException {
        return tokens.make(grant.name(), grant.access(), grant.signs(), life, grant.namespaces())
                .secret();
    }
}
