package network.mycelium.containers.images.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.containers.images.model.DeniedException;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.web.WebRequest.Body;
import network.mycelium.support.web.WebResponse;

/// What shows registries who asks, kept as long as they say. Threading: any.
final class Tokens {
    private static final int MAX_ANSWER = 1 << 16;
    private static final int MAX_KEPT = 1_000;
    /// What a token lasts if nobody says how long.
    private static final long USUAL_SECONDS = 60;

    private static final long MAX_SECONDS = 3600;

    private final RegistryClient client;
    private final RegistrySettings settings;
    private final Map<String, Token> kept = new ConcurrentHashMap<>();

    /// By host: why the last search for credentials failed. It matters only if access is then denied.
    private final Map<String, String> problems = new ConcurrentHashMap<>();

    private record Token(String authorization, long until) {}

    Tokens(RegistryClient client, RegistrySettings settings) {
        this.client = client;
        this.settings = settings;
    }

    /// The client by which the tokens are requested, and then shown.
    RegistryClient client() {
        return client;
    }

    /// What was good for this before.
    ///
    /// @param what host and scope
    Optional<String> kept(String what) {
        return Optional.ofNullable(kept.get(what))
                .filter(token -> token.until() - System.nanoTime() > 0)
                .map(Token::authorization);
    }

    /// Does as a challenge asks.
    ///
    /// @param host as settings name it
    /// @param scope what is wanted, unless the challenge says so itself
    /// @return empty if this node has nothing to show
    Optional<String> answer(String what, String host, String scope, Challenge challenge) throws IOException {
        Optional<Login> login = login(host);
        if ("basic".equals(challenge.scheme())) {
            login.ifPresent(known -> keep(what, known.basic(), MAX_SECONDS));
            return login.map(Login::basic);
        }
        String realm = challenge.values().getOrDefault("realm", "");
        if (!"bearer".equals(challenge.scheme()) || realm.isEmpty()) {
            throw new IOException("it requires an unsupported authentication scheme");
        }
        String service = challenge.values().getOrDefault("service", "");
        String wanted = challenge.values().getOrDefault("scope", scope);
        var uri = new StringJoiner("&", realm + (realm.contains("?") ? "&" : "?"), "");
        if (!wanted.isEmpty()) {
            uri.add("scope=" + URLEncoder.encode(wanted, UTF_8));
        }
        if (!service.isEmpty()) {
            uri.add("service=" + URLEncoder.encode(service, UTF_8));
        }
        Map<String, String> headers =
                login.map(known -> Map.of("Authorization", known.basic())).orElse(Map.of());
        try (WebResponse answer = client.send("GET", address(uri.toString()), headers, Body.NONE)) {
            explainDenial(host, answer);
            if (answer.status() != 200) {
                throw RegistryClient.failure(answer);
            }
            return Optional.of(token(what, RegistryClient.content(answer, MAX_ANSWER)));
        }
    }

    private Optional<Login> login(String host) {
        List<String> found = new ArrayList<>();
        Optional<Login> login = settings.logins().of(host, found::add);
        if (problems.size() >= MAX_KEPT) {
            problems.clear();
        }
        problems.compute(host, (_, _) -> found.isEmpty() ? null : String.join("; ", found));
        return login;
    }

    /// Closes the answer and throws, if it denies access after the search for credentials has failed.
    void explainDenial(String host, WebResponse answer) throws DeniedException {
        String problem = problems.get(host);
        if (RegistryClient.isDenied(answer) && problem != null) {
            answer.close();
            throw new DeniedException("it denied access, and " + problem);
        }
    }

    private static URI address(String uri) throws IOException {
        try {
            return URI.create(uri);
        } catch (IllegalArgumentException e) {
            throw new IOException("its token URL is invalid", e);
        }
    }

    private String token(String what, byte[] json) throws IOException {
        Object value;
        try {
            value = JsonText.parse(new String(json, UTF_8));
        } catch (IllegalArgumentException e) {
            throw new IOException("its token cannot be read", e);
        }
        if (value instanceof Map<?, ?> answer) {
            Object token = answer.get("token") == null ? answer.get("access_token") : answer.get("token");
            if (token instanceof String text && text.matches("[\\x21-\\x7e]+")) {
                long seconds = answer.get("expires_in") instanceof Long given ? given : USUAL_SECONDS;
                keep(what, "Bearer " + text, Math.clamp(seconds, 0, MAX_SECONDS));
                return "Bearer " + text;
            }
        }
        throw new IOException("it returned no token");
    }

    private void keep(String what, String authorization, long seconds) {
        if (kept.size() >= MAX_KEPT) {
            kept.clear();
        }
        // A tenth less, so that none ends on its way.
        kept.put(
                what,
                new Token(
                        authorization,
                        System.nanoTime() + Duration.ofMillis(seconds * 900).toNanos()));
    }
}
