package network.mycelium.ipfs.gateway.web;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.ipfs.content.NameResolver;
import network.mycelium.ipfs.gateway.dns.DnsLink;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multibase;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.HttpRequest;

/// Finds the content path of a request (ipfs/specs: path-gateway, subdomain-gateway, dnslink-gateway).
record Router(SiteSettings sites, NameResolver domains) {
    private static final int MAX_LABEL = 63;
    private static final Pattern HOST = Pattern.compile("([a-z0-9._-]*[a-z0-9_-])\\.?(:[0-9]{1,5})?");
    private static final Pattern PATH = Pattern.compile("/+(ipfs|ipns)/+([^/]+)(.*)");
    private static final Pattern SUBDOMAIN = Pattern.compile("(.+)\\.(ipfs|ipns)\\.");
    private static final Pattern NATIVE = Pattern.compile("(?s)(ipfs|ipns)://([^/?#]+.*)");

    /// Returns empty if the request was redirected.
    Optional<Route> route(HttpRequest request, Duration timeout) throws IOException {
        String path = Urls.ofRequest(request.path());
        // The first value is the client's, and each further proxy appends one.
        Matcher host = HOST.matcher(request.header("X-Forwarded-Host")
                .or(() -> request.header("Host"))
                .orElse("")
                .split(",", 2)[0]
                .strip()
                .toLowerCase(Locale.ROOT));
        String name = host.matches() ? host.group(1) : "";
        Optional<String> domain = sites.domains().stream()
                .filter(one -> name.equals(one) || name.endsWith("." + one))
                .max(Comparator.comparingInt(String::length));
        if (domain.isEmpty()) {
            if (hasDnsLink(name, path, timeout)) {
                return Optional.of(new Route(true, name, path, true));
            }
            Optional<Route> route = byPath(request, path);
            if (route.filter(Router::hasLegacyKey).isPresent()) {
                // Caches see one URL for each key.
                request.set(
                                "Location",
                                "/ipns/" + label(route.get()) + route.get().rest() + Urls.query(request))
                        .answer(302, 0);
                return Optional.empty();
            }
            return route;
        }
        String authority = domain.get() + Optional.ofNullable(host.group(2)).orElse("");
        if (name.equals(domain.get())) {
            Optional<Route> route = byPath(request, path);
            return route.isEmpty() ? route : redirect(request, route.get(), authority);
        }
        Matcher subdomain =
                SUBDOMAIN.matcher(name.substring(0, name.length() - domain.get().length()));
        if (subdomain.matches()) {
            return bySubdomain(
                    request, new Route(subdomain.group(2).equals("ipns"), subdomain.group(1), path, true), authority);
        }
        if (hasDnsLink(name, path, timeout)) {
            return Optional.of(new Route(true, name, path, true));
        }
        throw new HttpException(
                400, "Invalid host %s: expected CID.ipfs.%s or NAME.ipns.%2$s".formatted(name, domain.get()));
    }

    private static boolean hasLegacyKey(Route route) {
        return route.isNamed()
                && (route.root().startsWith("1") || route.root().startsWith("Qm"))
                && key(route.root()).isPresent();
    }

    private boolean hasDnsLink(String host, String path, Duration timeout) throws HttpException {
        try {
            return sites.resolves(host) && domains.resolve(host, timeout).isPresent();
        } catch (IOException e) {
            // With `*`, the host may be the gateway's own name. A listed site never serves other content on its origin.
            if (!sites.lists(host) && PATH.matcher(path).matches()) {
                return false;
            }
            throw Gateway.unresolved(e);
        }
    }

    private Optional<Route> byPath(HttpRequest request, String path) throws IOException {
        Optional<String> uri = request.query().text("uri");
        if (uri.isPresent() && path.matches("/ip[fn]s/?")) {
            Matcher address = NATIVE.matcher(uri.get());
            if (!address.matches()) {
                throw new HttpException(400, "The parameter uri must begin with ipfs:// or ipns://");
            }
            return moved(request, "/%s/%s".formatted(address.group(1), Urls.of(address.group(2))));
        }
        Matcher parts = PATH.matcher(path);
        if (!parts.matches()) {
            throw new HttpException(404, "Content is at /ipfs/CID/path and /ipns/NAME/path");
        }
        var route = new Route(parts.group(1).equals("ipns"), parts.group(2), parts.group(3), false);
        if (route.names().isEmpty()
                && !path.endsWith("/")
                && request.header("Service-Worker").filter("script"::equals).isPresent()) {
            throw new HttpException(400, "A service worker may not be for more than one CID");
        }
        return Optional.of(checked(route));
    }

    private Optional<Route> bySubdomain(HttpRequest request, Route route, String authority) throws IOException {
        String root = route.root();
        if (!route.isNamed()) {
            fitting(root, root);
            return Optional.of(checked(route));
        }
        if (key(root).isPresent()) {
            // Each key has one origin.
            return label(route).equals(root) ? Optional.of(route) : redirect(request, route, authority);
        }
        String domain = root.contains(".")
                ? root
                : root.replace("--", "/").replace('-', '.').replace('/', '-');
        return Optional.of(checked(new Route(true, domain, route.rest(), true)));
    }

    /// Refuses an invalid root, and a domain that clients may not have resolved.
    private Route checked(Route route) throws HttpException {
        if (!route.isNamed()) {
            cid(route);
            return route;
        }
        if (key(route.root()).isPresent()) {
            return route;
        }
        String domain = route.root().toLowerCase(Locale.ROOT);
        if (!DnsLink.isDomain(domain)) {
            throw new HttpException(400, "invalid path \"%s\": expected a key or a domain".formatted(route.base()));
        }
        if (!sites.resolves(domain)) {
            throw new HttpException(
                    403, "This gateway does not resolve %s: it is not in gateway.dnslink".formatted(domain));
        }
        return new Route(true, domain, route.rest(), route.isIsolated());
    }

    static Cid cid(Route route) throws HttpException {
        try {
            return Cid.parse(route.root());
        } catch (IllegalArgumentException e) {
            throw new HttpException(
                    400, "invalid path \"%s\": invalid CID: %s".formatted(route.base(), e.getMessage()));
        }
    }

    /// A peer id, also in a CID of any codec: older tools convert one to dag-pb.
    static Optional<PeerId> key(String text) {
        try {
            return Optional.of(
                    text.startsWith("1")
                            ? PeerId.parse(text)
                            : new PeerId(Cid.parse(text).hash()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// The root as one DNS label, which is case-insensitive.
    private static String label(Route route) throws HttpException {
        if (!route.isNamed()) {
            Cid cid = cid(route);
            byte[] bytes = new Cid(1, cid.codec(), cid.hash()).bytes();
            String usual = Multibase.BASE32.encode(bytes);
            return fitting(usual.length() <= MAX_LABEL ? usual : Multibase.BASE36.encode(bytes), route.root());
        }
        return fitting(
                key(route.root())
                        .map(key -> Multibase.BASE36.encode(
                                Cid.of(Multicodec.LIBP2P_KEY, key.hash()).bytes()))
                        .orElseGet(() -> route.root().replace("-", "--").replace('.', '-')),
                route.root());
    }

    private static String fitting(String label, String root) throws HttpException {
        if (label.length() > MAX_LABEL) {
            throw new HttpException(
                    400,
                    "%s incompatible with DNS label length limit of %d: %s"
                            .formatted(root.contains(".") ? "Domain" : "CID", MAX_LABEL, root));
        }
        return label;
    }

    private static Optional<Route> redirect(HttpRequest request, Route route, String authority) throws IOException {
        boolean isSecure = request.header("X-Forwarded-Proto")
                .filter(scheme -> scheme.toLowerCase(Locale.ROOT).startsWith("https"))
                .isPresent();
        return moved(
                request,
                "%s://%s.%s.%s%s%s"
                        .formatted(
                                isSecure ? "https" : "http",
                                label(route),
                                route.isNamed() ? "ipns" : "ipfs",
                                authority,
                                route.rest().isEmpty() ? "/" : route.rest(),
                                Urls.query(request)));
    }

    private static Optional<Route> moved(HttpRequest request, String location) throws IOException {
        request.set("Location", location).answer(301, 0);
        return Optional.empty();
    }
}
