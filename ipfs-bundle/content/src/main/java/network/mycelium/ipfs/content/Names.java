package network.mycelium.ipfs.content;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.ipfs.content.NameResolver.Target;

/// Resolves paths that begin with `/ipns/NAME`. A name with a dot is a domain, and any other name is a key.
/// Thread-safe.
public record Names(NameResolver keys, NameResolver domains) {
    /// Knows no name.
    public static final Names NONE = new Names(NameResolver.NONE, NameResolver.NONE);

    /// The longest chain of names, as in Kubo.
    public static final int MAX_DEPTH = 32;

    private static final String PREFIX = "/ipns/";

    /// Whether a path begins with a name rather than a CID.
    public static boolean isNamed(String path) {
        return path.startsWith(PREFIX) || path.startsWith("ipns://");
    }

    /// Replaces the name at the start of a path by what it points to, which may begin with another name.
    ///
    /// @throws NotThereException if the name has no record
    public Target step(String path, Duration timeout) throws IOException {
        if (!isNamed(path)) {
            throw new IllegalArgumentException("Invalid path %s: expected /ipns/NAME.".formatted(path));
        }
        String[] parts = path.substring(path.startsWith(PREFIX) ? PREFIX.length() : "ipns://".length())
                .split("/", 2);
        String name = parts[0];
        Optional<Target> found = (name.contains(".") ? domains : keys).resolve(name, timeout);
        Target target = found.orElseThrow(
                () -> new NotThereException("could not resolve name: /ipns/%s has no record".formatted(name)));
        return parts.length == 1
                ? target
                : new Target(target.path().replaceFirst("/$", "") + "/" + parts[1], target.ttl());
    }

    /// Follows names until the path begins with a CID. The TTL is the shortest on the way.
    ///
    /// @throws NotThereException if a name has no record
    /// @throws NameLoopException if the chain is too long
    public Target resolve(String path, Duration timeout) throws IOException {
        Target at = step(path, timeout);
        for (int depth = 1; isNamed(at.path()); depth++) {
            if (depth == MAX_DEPTH) {
                throw new NameLoopException(path);
            }
            Target next = step(at.path(), timeout);
            at = new Target(next.path(), next.ttl().compareTo(at.ttl()) < 0 ? next.ttl() : at.ttl());
        }
        return at;
    }

    /// Reads any path: with a name or with a CID.
    ///
    /// @throws IllegalArgumentException if it is no path
    public ContentPath path(String text, Duration timeout) throws IOException {
        return ContentPath.parse(isNamed(text) ? resolve(text, timeout).path() : text);
    }
}
