package network.mycelium.repository.maven.resolver;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import javax.net.ssl.SSLContext;
import network.mycelium.support.web.Proxies;
import network.mycelium.support.web.TrustedAuthorities;
import org.eclipse.aether.repository.Authentication;
import org.eclipse.aether.repository.AuthenticationContext;
import org.eclipse.aether.repository.AuthenticationDigest;
import org.eclipse.aether.repository.Proxy;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.spi.connector.transport.TransporterProvider;
import org.eclipse.aether.transfer.NoTransporterException;
import org.eclipse.aether.util.repository.AuthenticationBuilder;

/// Gives Maven Resolver's HTTP transport the proxies and certificate authorities of the node's other requests.
/// Thread-safe.
final class HostAccess {
    private final Proxies proxies;
    private final TrustedAuthorities authorities = new TrustedAuthorities();

    /// Settings that have a proxy decide alone, so that their `nonProxyHosts` are reached directly.
    HostAccess(MavenSettings settings) {
        proxies = Proxies.of(settings.hasProxy() ? Map.of() : System.getenv());
    }

    TransporterProvider applyTo(TransporterProvider transport) {
        return (session, repository) -> {
            try {
                return transport.newTransporter(session, trusting(proxied(repository)));
            } catch (IOException e) {
                throw new NoTransporterException(repository, e.getMessage(), e);
            }
        };
    }

    /// @throws IOException if the repository's URL or the proxy that it needs is invalid
    RemoteRepository proxied(RemoteRepository repository) throws IOException {
        if (!repository.getProtocol().matches("(?i)https?")) {
            return repository;
        }
        try {
            return proxies.select(new URI(repository.getUrl()))
                    .map(proxy -> new RemoteRepository.Builder(repository)
                            .setProxy(of(proxy))
                            .build())
                    .orElse(repository);
        } catch (URISyntaxException e) {
            // The URL may contain a password, which the exception would repeat.
            throw new IOException(
                    "The URL of the repository %s is invalid: %s.".formatted(repository.getId(), e.getReason()));
        }
    }

    private static Proxy of(URI proxy) {
        var login = new AuthenticationBuilder();
        if (proxy.getUserInfo() != null) {
            String[] parts = proxy.getUserInfo().split(":", 2);
            login.addUsername(parts[0]).addPassword(parts.length == 1 ? "" : parts[1]);
        }
        return new Proxy(Proxy.TYPE_HTTP, proxy.getHost(), proxy.getPort() < 0 ? 80 : proxy.getPort(), login.build());
    }

    /// Resolver takes its TLS context from a repository's credentials. A plain repository may redirect to TLS.
    private RemoteRepository trusting(RemoteRepository repository) throws IOException {
        SSLContext tls = authorities.context(TrustedAuthorities.ofHost(System.getenv()));
        Authentication all = new AuthenticationBuilder()
                // Resolver fails on a challenge if credentials have no user. The repository's own override these.
                .addUsername("")
                .addPassword("")
                .addCustom(repository.getAuthentication())
                .addCustom(new Authentication() {
                    @Override
                    public void fill(AuthenticationContext context, String key, Map<String, String> data) {
                        context.put(AuthenticationContext.SSL_CONTEXT, tls);
                    }

                    @Override
                    public void digest(AuthenticationDigest digest) {
                        // Whom the client trusts does not change what a server lets it see.
                    }
                })
                .build();
        return new RemoteRepository.Builder(repository).setAuthentication(all).build();
    }
}
