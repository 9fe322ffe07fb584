package network.mycelium.ipfs.gateway.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.HttpRequest;

/// Decides who may use the RPC API: which token a client must send, and which web pages may call it.
public final class RpcAccess {
    /// No token, and no origin but the API's own.
    public static final RpcAccess LOCAL = new RpcAccess(Optional.empty(), Set.of());

    private static final int MIN_TOKEN = 16;
    private static final String ANY = "*";

    private final Optional<byte[]> token;
    private final Set<String> origins;

    /// Checks the settings.
    ///
    /// @param origins such as `https://app.example.org`, or `*` for all
    /// @throws IllegalArgumentException if the token is short, an origin is invalid, or `*` comes without a token
    public RpcAccess(Optional<String> token, Collection<String> origins) {
        if (token.filter(text -> text.length() < MIN_TOKEN).isPresent()) {
            throw new IllegalArgumentException("The API token must have at least %d characters".formatted(MIN_TOKEN));
        }
        for (String origin : origins) {
            if (origin.equals(ANY) && token.isEmpty()) {
                throw new IllegalArgumentException("The origin * lets every web page use the API, so it needs a token");
            }
            if (!origin.equals(ANY) && !origin.matches("[a-zA-Z][a-zA-Z0-9+.-]*://[^/*\\s]+")) {
                throw new IllegalArgumentException(
                        "Invalid origin '%s': expected scheme://host or scheme://host:port".formatted(origin));
            }
        }
        this.token = token.map(text -> text.getBytes(UTF_8));
        this.origins =
                origins.stream().map(origin -> origin.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
    }

    /// Sets the CORS headers if the request comes from an allowed page.
    void share(HttpRequest request) {
        request.set("Vary", "Origin");
        request.header("Origin")
                .filter(origin -> isAllowed(origin, request.port()))
                .ifPresent(origin -> request.set("Access-Control-Allow-Origin", origin)
                        .set("Access-Control-Allow-Methods", "POST")
                        .set("Access-Control-Allow-Headers", "Authorization, Content-Type, X-Requested-With")
                        .set("Access-Control-Expose-Headers", "X-Stream-Output, X-Chunked-Output, X-Content-Length"));
    }

    /// Refuses other pages, and a browser that does not name its page, as Kubo does.
    void checkOrigin(HttpRequest request) throws HttpException {
        Optional<String> page = request.header("Origin").or(() -> request.header("Referer"));
        String agent = request.header("User-Agent").orElse("");
        boolean isProgram = !agent.startsWith("Mozilla") || agent.contains("Electron");
        if (!page.map(url -> isAllowed(url, request.port())).orElse(isProgram)) {
            throw new HttpException(403, "403 - Forbidden: the origin of this page is not in the setting api.origins");
        }
    }

    private boolean isAllowed(String page, int port) {
        try {
            URI uri = URI.create(page);
            String origin = (uri.getScheme() + "://" + uri.getRawAuthority()).toLowerCase(Locale.ROOT);
            return origins.contains(ANY)
                    || origins.contains(origin)
                    || origin.matches("https?://(127\\.0\\.0\\.1|localhost|\\[::1]):" + port);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /// Accepts the token as a bearer token, or as the password of any user.
    void checkToken(HttpRequest request) throws HttpException {
        if (token.isPresent()
                && !MessageDigest.isEqual(
                        secret(request.header("Authorization").orElse("")).getBytes(UTF_8), token.get())) {
            throw new HttpException(
                    401,
                    "This API requires a token. Send it as `Authorization: Bearer TOKEN`,"
                            + " or pass --api-auth bearer:TOKEN",
                    Map.of("WWW-Authenticate", "Bearer"));
        }
    }

    private static String secret(String authorization) {
        String[] parts = authorization.strip().split(" +", 2);
        if (parts.length == 2 && parts[0].equalsIgnoreCase("Bearer")) {
            return parts[1];
        }
        if (parts.length < 2 || !parts[0].equalsIgnoreCase("Basic")) {
            return "";
        }
        try {
            String login = new String(Base64.getDecoder().decode(parts[1]), UTF_8);
            return login.substring(login.indexOf(':') + 1);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
