package network.mycelium.telemetry.provider.collect;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;
import network.mycelium.node.command.UsageException;
import network.mycelium.telemetry.core.wire.StoredTarget;

/// An exporter that this node scrapes. The constructor throws a [UsageException] for an invalid value.
record ScrapeTarget(String name, URI url, String job, Duration interval, Duration timeout, int maxSamples) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final int MAX_URL = 2048;

    ScrapeTarget {
        checkName("name", name);
        checkName("job", job);
        if (!timeout.isPositive() || timeout.compareTo(interval) > 0) {
            throw new UsageException("The timeout is longer than the interval. Lower --timeout, or raise --interval.");
        }
    }

    private static void checkName(String what, String text) {
        if (!NAME.matcher(text).matches()) {
            throw new UsageException(
                    "Invalid %s \"%s\": expected up to 63 letters, digits, '.', '_' and '-'.".formatted(what, text));
        }
    }

    /// Accepts `HOST:PORT` too, and adds the path `/metrics` if there is none. No message repeats a password.
    static URI url(String given) {
        String text = given.strip();
        String expected =
                "Invalid URL: expected HOST:PORT, or an HTTP or HTTPS URL of at most %d characters.".formatted(MAX_URL);
        URI url;
        try {
            url = new URI(text.contains("://") ? text : "http://" + text);
        } catch (URISyntaxException _) {
            throw new UsageException(expected);
        }
        String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
        if (url.getRawUserInfo() != null) {
            throw new UsageException("The URL has a user name or a password. A node scrapes without credentials.");
        }
        boolean web = scheme.equals("http") || scheme.equals("https");
        boolean bareWithoutPort = !text.contains("://") && url.getPort() < 0;
        if (!web || bareWithoutPort || url.getHost() == null || url.getPort() > 65_535 || text.length() > MAX_URL) {
            throw new UsageException(expected);
        }
        return URI.create(scheme + "://" + url.getRawAuthority()
                + (url.getRawPath().isEmpty() ? "/metrics" : url.getRawPath())
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()));
    }

    /// The value of the label `instance`.
    String instance() {
        int usual = url.getScheme().equals("https") ? 443 : 80;
        return url.getHost() + ":" + (url.getPort() < 0 ? usual : url.getPort());
    }

    static ScrapeTarget of(StoredTarget stored) {
        return new ScrapeTarget(
                stored.getName(),
                url(stored.getUrl()),
                stored.getJob(),
                Duration.ofMillis(stored.getIntervalMillis()),
                Duration.ofMillis(stored.getTimeoutMillis()),
                stored.getMaxSamples());
    }

    StoredTarget stored() {
        return StoredTarget.newBuilder()
                .setName(name)
                .setUrl(url.toString())
                .setJob(job)
                .setIntervalMillis((int) interval.toMillis())
                .setTimeoutMillis((int) timeout.toMillis())
                .setMaxSamples(maxSamples)
                .build();
    }
}
