package network.mycelium.ipfs.gateway.web;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.NameLoopException;
import network.mycelium.ipfs.content.NameResolver.Target;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.content.NotThereException;
import network.mycelium.ipfs.content.ResolvedPath;
import network.mycelium.ipfs.core.Hashes;
import network.mycelium.ipfs.exchange.BlockSession;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.gateway.blocks.HotBlocks;
import network.mycelium.ipfs.gateway.blocks.RequestBlocks;
import network.mycelium.ipfs.gateway.web.Format.Wanted;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.HttpRequest;
import network.mycelium.support.http.WebServer;

/// The HTTP gateway of specs.ipfs.tech: path, trustless, subdomain and DNSLink. It serves files and directories to
/// browsers, and blocks and archives to clients that verify them. Thread-safe.
public final class Gateway implements WebServer.Handler {
    private static final String METHODS = "GET, HEAD, OPTIONS";

    private final BlockStore store;
    private final Function<Duration, BlockSession> sessions;
    private final Names names;
    private final GatewaySettings settings;
    private final Router router;
    private final HotBlocks hot;

    public Gateway(BlockStore store, Exchange exchange, Names names, GatewaySettings settings) {
        this(store, exchange::open, names, settings);
    }

    /// @param sessions opens the source of a request's blocks, with the timeout for a block
    public Gateway(BlockStore store, Function<Duration, BlockSession> sessions, Names names, GatewaySettings settings) {
        this.store = store;
        this.sessions = sessions;
        this.names = names;
        this.settings = settings;
        this.router = new Router(settings.sites(), names.domains());
        this.hot = new HotBlocks(settings.memory());
    }

    @Override
    public void handle(HttpRequest request) throws IOException {
        // Any origin may read a CID: no response depends on the client's identity.
        request.set("Access-Control-Allow-Origin", "*")
                .set("Access-Control-Allow-Methods", METHODS)
                .set(
                        "Access-Control-Allow-Headers",
                        "Cache-Control, Content-Type, If-None-Match, Range, User-Agent, X-Requested-With")
                .set(
                        "Access-Control-Expose-Headers",
                        "Content-Length, Content-Range, Etag, X-Chunked-Output, X-Ipfs-Path, X-Ipfs-Roots,"
                                + " X-Stream-Output");
        switch (request.method()) {
            case "GET", "HEAD" -> read(request);
            case "OPTIONS" -> request.answer(204, 0);
            default -> throw new HttpException(405, "A gateway is read from, by GET", Map.of("Allow", METHODS));
        }
    }

    private void read(HttpRequest request) throws IOException {
        boolean onlyCached = request.header("Cache-Control")
                .filter(value -> value.toLowerCase(Locale.ROOT).contains("only-if-cached"))
                .isPresent();
        try {
            Duration timeout = onlyCached ? Duration.ZERO : settings.patience();
            Optional<Route> route = router.route(request, timeout);
            if (route.isPresent()) {
                read(request, route.get(), timeout, onlyCached);
            }
        } catch (IOException e) {
            if (request.isAnswered()) {
                throw e;
            }
            HttpException error = e instanceof HttpException known
                    ? known
                    : new HttpException(e instanceof NotThereException ? 404 : 500, e.getMessage());
            boolean isMissing = e instanceof HttpException && (error.status() == 404 || error.status() == 502);
            throw onlyCached && isMissing ? new HttpException(412, e.getMessage()) : error;
        }
    }

    private void read(HttpRequest request, Route route, Duration timeout, boolean onlyCached) throws IOException {
        Optional<Target> target = route.isNamed() ? Optional.of(resolve(route, timeout)) : Optional.empty();
        ContentPath site = target.isPresent() ? parse(target.get()) : new ContentPath(Router.cid(route), List.of());
        if (onlyCached && !store.has(site.root())) {
            throw new HttpException(412, "%s is not on this node".formatted(site.root()));
        }
        try (var blocks = new RequestBlocks(hot, sessions, timeout, settings.refused())) {
            var asked = new Asked(request, blocks, route, site, target.map(Target::ttl));
            request.set("X-Ipfs-Path", route.base() + route.rest()).set("Vary", "Accept");
            Optional<Wanted> wanted = Format.of(request);
            switch (wanted.map(Wanted::format).orElse(Format.RAW)) {
                case IPNS_RECORD -> record(asked, timeout);
                case CAR -> {
                    asked.locate(wanted.orElseThrow());
                    new CarAnswer(asked).give(wanted.orElseThrow().parameters());
                }
                default -> give(asked, wanted);
            }
        }
    }

    private Target resolve(Route route, Duration timeout) throws HttpException {
        try {
            return names.resolve(
                    "/ipns/" + Router.key(route.root()).map(PeerId::toString).orElse(route.root()), timeout);
        } catch (IOException e) {
            throw unresolved(e);
        }
    }

    private static ContentPath parse(Target target) throws HttpException {
        try {
            return ContentPath.parse(target.path());
        } catch (IllegalArgumentException e) {
            throw new HttpException(500, "The name points to an invalid path: " + e.getMessage());
        }
    }

    static HttpException unresolved(IOException cause) {
        return switch (cause) {
            case NameLoopException _ -> new HttpException(400, cause.getMessage());
            case NotThereException _ -> new HttpException(500, cause.getMessage());
            default -> new HttpException(502, cause.getMessage(), Map.of("Retry-After", "60"));
        };
    }

    private void record(Asked asked, Duration timeout) throws IOException {
        Route route = asked.route();
        Optional<PeerId> key = Router.key(route.root());
        if (!route.isNamed() || key.isEmpty() || !route.names().isEmpty()) {
            throw new HttpException(400, "Only /ipns/KEY without a further path has an IPNS record");
        }
        byte[] record = names.keys()
                .record(key.get().toString(), timeout)
                .orElseThrow(() -> new HttpException(404, "%s has no record".formatted(route.base())));
        asked.request().set("X-Content-Type-Options", "nosniff");
        asked.offer(true, route.root() + ".ipns-record");
        Cid version = Cid.of(Multicodec.RAW, Hashes.digest(Multicodec.SHA2_256.code(), record, Hashes.DEFAULT_LENGTH));
        if (!asked.isKnown("\"%s.ipns-record\"".formatted(version))) {
            asked.request().answer(200, Format.IPNS_RECORD.type(), record);
        }
    }

    private void give(Asked asked, Optional<Wanted> wanted) throws IOException {
        ResolvedPath found;
        try {
            found = asked.resolve(asked.blocks());
        } catch (NotThereException e) {
            // Rules apply only where a site has its own origin, and never to a client that verifies blocks.
            boolean isForBrowser = wanted.isEmpty() || wanted.get().format() == Format.JSON;
            if (asked.route().isIsolated() && isForBrowser && new ContentAnswer(asked).giveByRules()) {
                return;
            }
            throw e;
        }
        Cid cid = found.cid();
        Optional<Wanted> chosen =
                wanted.filter(one -> !one.isOptional() || one.format().fits(cid));
        if (chosen.isPresent()) {
            asked.locate(chosen.get());
            new BlockAnswer(asked, found).give(chosen.get().format());
        } else if (BlockAnswer.isUnixFs(cid)) {
            new ContentAnswer(asked).give(cid, settings.entries());
        } else {
            new BlockAnswer(asked, found).give();
        }
    }
}
