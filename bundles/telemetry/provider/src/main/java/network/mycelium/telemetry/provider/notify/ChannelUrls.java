package network.mycelium.telemetry.provider.notify;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Objects;

/// Splits a receiver's URL into its public origin and the rest, which often is a token.
final class ChannelUrls {
    private static final String MASK = "/...";
    private static final String EXPECTED = "expected a URL such as https://example.org/hook";

    private ChannelUrls() {}

    /// @throws IllegalArgumentException with a message that does not repeat the text
    static URI parse(String text) {
        URI url;
        try {
            url = new URI(text);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(
                    "%s (%s)".formatted(EXPECTED, e.getReason().toLowerCase(Locale.ROOT)));
        }
        if (!String.valueOf(url.getScheme()).matches("(?i)https?") || url.getHost() == null || url.getPort() > 65_535) {
            throw new IllegalArgumentException(EXPECTED);
        }
        if (url.getRawUserInfo() != null) {
            throw new IllegalArgumentException("the URL contains a login; use the options user and secret instead");
        }
        return URI.create(url.toASCIIString());
    }

    /// The origin, followed by `/...` if the URL has a path or a query.
    static String masked(URI url) {
        String origin = url.getScheme().toLowerCase(Locale.ROOT) + "://" + url.getRawAuthority();
        return pathAndQuery(url).length() <= 1 ? origin : origin + MASK;
    }

    static boolean isMasked(String url) {
        return url.endsWith(MASK);
    }

    static String pathAndQuery(URI url) {
        return Objects.toString(url.getRawPath(), "") + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
    }
}
