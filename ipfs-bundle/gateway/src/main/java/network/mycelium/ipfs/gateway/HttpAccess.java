package network.mycelium.ipfs.gateway;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import network.mycelium.ipfs.content.Content;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.gateway.dns.DnsLink;
import network.mycelium.ipfs.gateway.rpc.Rpc;
import network.mycelium.ipfs.gateway.rpc.RpcNode;
import network.mycelium.ipfs.gateway.web.Gateway;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.ipfs.store.Pins;
import network.mycelium.libp2p.Host;
import network.mycelium.support.http.WebServer;

/// A node's content by HTTP: the gateway, and what the command line of Kubo asks for. Serves from when it is made until
/// it is closed; then no thread of it is left.
public final class HttpAccess implements AutoCloseable {
    private final Optional<WebServer> gateway;
    private final Optional<WebServer> api;

    /// @throws IOException if an address is taken, or is none of this machine; then neither is served
    public HttpAccess(HttpSettings settings, Content content, BlockStore store, Pins pins, Exchange exchange, Host host)
            throws IOException {
        this(settings, content, store, pins, exchange, host, Extensions.NONE);
    }

    /// The same with names and further commands.
    public HttpAccess(
            HttpSettings settings,
            Content content,
            BlockStore store,
            Pins pins,
            Exchange exchange,
            Host host,
            Extensions extensions)
            throws IOException {
        var names = new Names(extensions.keys(), new DnsLink(settings.resolvers(), System::nanoTime));
        var web = extensions
                .gateway()
                .map(source ->
                        new Gateway(store, source::open, new Names(source.keys(), names.domains()), settings.content()))
                .orElseGet(() -> new Gateway(store, exchange, names, settings.content()));
        var rpc = new Rpc(
                new RpcNode(content, store, pins, host, names, settings.agent(), settings.patience()),
                settings.access(),
                extensions.files(),
                extensions.endpoints());
        gateway = start("ipfs-gateway", settings.gateway(), settings, web);
        try {
            api = start("ipfs-api", settings.api(), settings, rpc);
        } catch (IOException e) {
            gateway.ifPresent(WebServer::close);
            throw e;
        }
    }

    private static Optional<WebServer> start(
            String name, Optional<InetSocketAddress> address, HttpSettings settings, WebServer.Handler handler)
            throws IOException {
        return address.isEmpty()
                ? Optional.empty()
                : Optional.of(WebServer.start(name, address.get(), settings.limits(), handler));
    }

    /// Where content is read, with the real port.
    public Optional<InetSocketAddress> gateway() {
        return gateway.map(WebServer::address);
    }

    /// Where commands are taken, with the real port.
    public Optional<InetSocketAddress> api() {
        return api.map(WebServer::address);
    }

    @Override
    public void close() {
        api.ifPresent(WebServer::close);
        gateway.ifPresent(WebServer::close);
    }
}
