package network.mycelium.ipfs.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.ipfs.gateway.Extensions;
import network.mycelium.ipfs.gateway.GatewaySource;
import network.mycelium.ipfs.gateway.HttpAccess;
import network.mycelium.ipfs.gateway.HttpSettings;
import network.mycelium.ipfs.gateway.dns.DnsLink;
import network.mycelium.ipfs.gateway.rpc.RpcAccess;
import network.mycelium.ipfs.gateway.web.GatewaySettings;
import network.mycelium.ipfs.gateway.web.SiteSettings;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.setting.UnusableSettings;
import network.mycelium.support.http.HttpLimits;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Content by HTTP, where the settings want it. If that fails, the node does all else, and its health says why.
@Component(
        service = {HealthCheck.class, UnusableSettings.class},
        immediate = true,
        configurationPid = IpfsConfig.PID)
public final class IpfsHttp implements HealthCheck, UnusableSettings {
    private static final Logger LOG = System.getLogger(IpfsHttp.class.getName());

    private final IpfsConfig config;
    private final IpfsNode node;
    private final Host host;
    private final String agent;
    private Extensions extensions = Extensions.NONE;
    private Optional<HttpAccess> access = Optional.empty();
    private Optional<String> problem = Optional.empty();

    @Activate
    public IpfsHttp(
            BundleContext context,
            IpfsConfig config,
            @Reference IpfsNode node,
            @Reference Host host,
            @Reference MutableContent mutable,
            @Reference GatewaySource source) {
        this(config, node, host, "mycelium/" + context.getBundle().getVersion());
        this.extensions = mutable.extensions().withGateway(source);
    }

    IpfsHttp(IpfsConfig config, IpfsNode node, Host host, String agent) {
        this.config = config;
        this.node = node;
        this.host = host;
        this.agent = agent;
    }

    private HttpSettings settings() throws IOException {
        GatewaySettings usual = GatewaySettings.DEFAULT;
        return new HttpSettings(
                HttpSettings.address(config.gateway()),
                HttpSettings.address(config.api()),
                HttpLimits.DEFAULT,
                new GatewaySettings(
                        IpfsNode.fetchTimeout(config),
                        usual.memory(),
                        usual.entries(),
                        Arrays.stream(config.refused())
                                .map(text -> Cid.parse(text).hash())
                                .collect(Collectors.toSet()),
                        new SiteSettings(List.of(config.gateway_domains()), List.of(config.gateway_dnslink()))),
                agent,
                new RpcAccess(token(), List.of(config.api_origins())),
                Arrays.stream(config.dnslink_resolvers())
                        .flatMap(text -> HttpSettings.address(text).stream())
                        .toList());
    }

    private Optional<String> token() throws IOException {
        if (config.api_token_file().isEmpty()) {
            return Optional.empty();
        }
        Path file = Path.of(config.api_token_file());
        if (!file.isAbsolute() || !Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException("api.token.file must be the absolute path of a readable file, not " + file);
        }
        return Optional.of(Files.readString(file).strip());
    }

    @Activate
    synchronized void activate() {
        try {
            HttpSettings settings = settings();
            node.resolveDomainsBy(new DnsLink(settings.resolvers(), System::nanoTime));
            if (settings.gateway().isPresent() || settings.api().isPresent()) {
                var served = new HttpAccess(
                        settings, node.content(), node.store(), node.store().pins(), node.exchange(), host, extensions);
                access = Optional.of(served);
                served.gateway()
                        .ifPresent(at -> LOG.log(Level.INFO, "The IPFS gateway listens on http:/{0}/ipfs/", at));
                served.api().ifPresent(at -> LOG.log(Level.INFO, "The IPFS RPC API listens on {0}", at));
            }
        } catch (IOException | IllegalArgumentException e) {
            problem = Optional.of(e.getMessage());
            LOG.log(Level.WARNING, "Content is not served by HTTP: {0}", e.getMessage());
        }
    }

    /// What is served, if anything is.
    synchronized Optional<HttpAccess> access() {
        return access;
    }

    @Override
    public String name() {
        return "ipfs http";
    }

    @Override
    public synchronized Finding look() {
        String detail = access.map(
                        served -> "gateway at %s, api at %s".formatted(text(served.gateway()), text(served.api())))
                .orElse("off");
        return new Finding(
                detail,
                problem.stream()
                        .map(why -> new Problem(
                                "content is not served by HTTP: " + why,
                                "change the settings gateway, api or refused of network.mycelium.ipfs"))
                        .toList());
    }

    @Override
    public synchronized Map<String, String> unusable() {
        Map<String, String> all = new HashMap<>();
        node.quotaProblem().ifPresent(why -> all.put(IpfsConfig.PID + "/quota", why));
        problem.ifPresent(why -> List.of(
                        "gateway",
                        "gateway.domains",
                        "gateway.dnslink",
                        "dnslink.resolvers",
                        "api",
                        "api.token.file",
                        "api.origins",
                        "refused")
                .forEach(key -> all.put(IpfsConfig.PID + "/" + key, "content is not served by HTTP: " + why)));
        return all;
    }

    private static String text(Optional<InetSocketAddress> address) {
        return address.map(at -> at.getHostString() + ":" + at.getPort()).orElse("off");
    }

    @Deactivate
    synchronized void deactivate() {
        access.ifPresent(HttpAccess::close);
        access = Optional.empty();
    }
}
