package network.mycelium.http;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.http.access.AccessFilter;
import network.mycelium.http.access.FailedAttempts;
import network.mycelium.http.access.Origins;
import network.mycelium.http.access.ReadingPaths;
import network.mycelium.http.access.Tokens;
import network.mycelium.http.command.LimitedPaths;
import network.mycelium.http.server.Certificates;
import network.mycelium.http.server.WebServer;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.setting.UnusableSettings;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// The HTTP server of this node, configured by its settings. If they are invalid or the port is in use, it does not
/// listen, and `node health` gives the reason. The bundle stays active, so corrected settings apply at once.
@Component(
        service = {HttpNode.class, HealthCheck.class, UnusableSettings.class},
        immediate = true,
        configurationPid = HttpNode.PID)
@Designate(ocd = HttpConfig.class)
public final class HttpNode implements HealthCheck, UnusableSettings {
    static final String PID = "network.mycelium.http";
    private static final Logger LOG = System.getLogger(HttpNode.class.getName());

    private final HttpConfig config;
    private final Tokens tokens;
    private final Path portFile;
    private final Path state;
    private final FailedAttempts attempts = new FailedAttempts(System::nanoTime);
    private Certificates certificates;
    private WebServer server;
    /// Why it does not listen.
    private Problem problem;

    @Activate
    public HttpNode(BundleContext context, HttpConfig config, @Reference Tokens tokens, @Reference CommandRunner runner)
            throws IOException {
        Path home = Path.of(context.getProperty("mycelium.home"));
        this.config = config;
        this.tokens = tokens;
        this.state = home.resolve("state/http");
        this.portFile = home.resolve("run/http-port");
        try {
            server = listen(context, runner);
            // Atomic, because a client may read the file as soon as it exists.
            AtomicFiles.write(portFile, Integer.toString(server.port()));
            LOG.log(Level.INFO, "HTTP listens on {0}", url());
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            close();
            problem = new Problem(
                    "HTTP does not listen on %s port %d: %s".formatted(config.host(), config.port(), e.getMessage()),
                    "Correct the settings with `node config %s`, or free the port.".formatted(PID));
            LOG.log(Level.ERROR, problem.problem());
        }
    }

    private WebServer listen(BundleContext context, CommandRunner runner) throws IOException, GeneralSecurityException {
        InetAddress host = address(config.host());
        if (!config.tls() && !host.isLoopbackAddress()) {
            throw new IllegalArgumentException(
                    "tokens must not cross a network unencrypted. Set tls, or set host to a loopback address.");
        }
        if (config.port() < 0 || config.port() > 0xffff || config.max_connections() < 1) {
            throw new IllegalArgumentException("port must be 0 to 65535, and max.connections at least 1.");
        }
        var paths = new LimitedPaths(runner);
        var access = new AccessFilter(
                new Origins(List.of(config.hosts())),
                tokens,
                attempts,
                config.metrics_open(),
                paths,
                paths::isScoped,
                new ReadingPaths(context));
        return new WebServer(context, host, config.port(), tls(), config.max_connections(), access);
    }

    static InetAddress address(String host) throws IOException {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new IOException(host + " is not an address of this host", e);
        }
    }

    private Optional<SslContextFactory.Server> tls() throws IOException, GeneralSecurityException {
        if (!config.tls()) {
            return Optional.empty();
        }
        certificates = certificates(config, state);
        return Optional.of(certificates.factory());
    }

    static Certificates certificates(HttpConfig config, Path state) throws IOException, GeneralSecurityException {
        if (config.certificate().isEmpty() != config.key().isEmpty()) {
            throw new IllegalArgumentException("set both certificate and key, or neither.");
        }
        return config.certificate().isEmpty()
                ? Certificates.selfSigned(state, Clock.systemUTC())
                : new Certificates(Path.of(config.certificate()), Path.of(config.key()));
    }

    private String url() {
        String host = config.host().contains(":") ? "[" + config.host() + "]" : config.host();
        return "%s://%s:%d".formatted(config.tls() ? "https" : "http", host, server.port());
    }

    /// In the words of `http status`.
    Map<String, Object> status() {
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("listens", server == null ? Optional.empty() : Optional.of(url()));
        status.put("problem", Optional.ofNullable(problem).map(Problem::problem));
        status.put("certificate", Optional.ofNullable(certificates).map(Certificates::fingerprint));
        status.put("connections", server == null ? 0 : server.connections());
        status.put("maxConnections", config.max_connections());
        status.put("tokens", tokens.list().size());
        return status;
    }

    @Override
    public String name() {
        return "http";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        Optional.ofNullable(problem).ifPresent(problems::add);
        Optional.ofNullable(certificates).flatMap(Certificates::problem).ifPresent(problems::add);
        Optional.ofNullable(certificates)
                .flatMap(used -> used.expiry(Instant.now()))
                .ifPresent(problems::add);
        tokens.expiring()
                .forEach(token -> problems.add(new Problem(
                        "the token %s expires at %s"
                                .formatted(token.name(), token.expires().orElseThrow()),
                        "give its client a new one (`http token new`), then run `http token revoke %s`"
                                .formatted(token.id()))));
        if (tokens.damaged() > 0) {
            problems.add(new Problem(
                    "%d lines of state/http/tokens cannot be read; those tokens are refused."
                            .formatted(tokens.damaged()),
                    "Create these tokens again, and remove the lines."));
        }
        return new Finding(server == null ? "not listening" : url(), problems);
    }

    @Override
    public Map<String, String> unusable() {
        return problem == null
                ? Map.of()
                : Stream.of("host", "port", "tls", "certificate", "key")
                        .collect(Collectors.toMap(key -> PID + "/" + key, key -> problem.problem()));
    }

    @Deactivate
    void close() throws IOException {
        Files.deleteIfExists(portFile);
        if (server != null) {
            server.close();
        }
        if (certificates != null) {
            certificates.close();
        }
    }
}
