package network.mycelium.ipfs.gateway.dns;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.NameResolver;
import network.mycelium.ipfs.content.Names;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.TXTRecord;

/// Resolves a domain by the TXT record `dnslink=PATH` of `_dnslink.DOMAIN` (dnslink.dev), and caches the result for
/// its TTL. Thread-safe.
public final class DnsLink implements NameResolver {
    private static final String LABEL = "_dnslink.";
    private static final String PREFIX = "dnslink=";
    private static final int MAX_DOMAIN = 253 - LABEL.length();
    /// The last label is not a number, which rules out IPv4 addresses.
    private static final Pattern DOMAIN = Pattern.compile("([a-z0-9_-]{1,63}\\.)+(?![0-9]+$)[a-z0-9_-]{1,63}");

    private static final int MAX_CACHED = 1_024;
    private static final Duration MAX_TTL = Duration.ofHours(1);
    /// How long a domain is known to have no record.
    private static final Duration NEGATIVE_TTL = Duration.ofSeconds(10);

    /// @param expires on the clock
    private record Cached(Optional<String> path, long expires) {}

    private final DnsClient client;
    private final LongSupplier clock;
    private final SequencedMap<String, Cached> cache = new LinkedHashMap<>();

    /// Asks these recursive resolvers, or those of the host if there are none.
    ///
    /// @param clock in nanoseconds
    public DnsLink(List<InetSocketAddress> resolvers, LongSupplier clock) {
        this.client = new DnsClient(resolvers);
        this.clock = clock;
    }

    /// Whether a name in lower case can have a DNSLink record.
    public static boolean isDomain(String name) {
        return name.length() <= MAX_DOMAIN && DOMAIN.matcher(name).matches();
    }

    @Override
    public Optional<Target> resolve(String name, Duration timeout) throws IOException {
        String domain = name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        if (!isDomain(domain)) {
            return Optional.empty();
        }
        long now = clock.getAsLong();
        Cached known = cached(domain);
        if (known == null || known.expires() - now <= 0) {
            if (timeout.isZero()) {
                throw new IOException("the DNSLink of %s is not cached, and the request is offline".formatted(domain));
            }
            known = lookUp(domain, timeout, now);
            remember(domain, known);
        }
        Duration left = Duration.ofNanos(known.expires() - now);
        return known.path().map(path -> new Target(path, left));
    }

    private synchronized Cached cached(String domain) {
        return cache.get(domain);
    }

    private synchronized void remember(String domain, Cached result) {
        cache.putLast(domain, result);
        if (cache.size() > MAX_CACHED) {
            cache.pollFirstEntry();
        }
    }

    /// Of several valid records the first in lexical order counts, so that all nodes agree.
    private Cached lookUp(String domain, Duration timeout, long now) throws IOException {
        List<Record> records = client.txt(Name.fromString(LABEL + domain, Name.root), timeout);
        Optional<String> path = records.stream()
                .flatMap(record -> path(record).stream())
                .sorted()
                .findFirst();
        long seconds = path.isEmpty()
                ? NEGATIVE_TTL.toSeconds()
                : records.stream().mapToLong(Record::getTTL).reduce(MAX_TTL.toSeconds(), Math::min);
        return new Cached(path, now + Duration.ofSeconds(seconds).toNanos());
    }

    private static Optional<String> path(Record record) {
        if (!(record instanceof TXTRecord txt)) {
            return Optional.empty();
        }
        var joined = new ByteArrayOutputStream();
        txt.getStringsAsByteArrays().forEach(joined::writeBytes);
        String text = joined.toString(UTF_8).strip();
        if (!text.startsWith(PREFIX)) {
            return Optional.empty();
        }
        String path = text.substring(PREFIX.length());
        try {
            return Optional.of(
                    Names.isNamed(path) ? path : ContentPath.parse(path).toString());
        } catch (IllegalArgumentException e) {
            // DNSLink also serves other namespaces.
            return Optional.empty();
        }
    }
}
