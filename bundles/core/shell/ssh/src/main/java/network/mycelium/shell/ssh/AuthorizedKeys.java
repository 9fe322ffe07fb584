package network.mycelium.shell.ssh;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.node.health.HealthCheck.Finding;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.node.text.TextFile;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.PublicKeyEntryResolver;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.server.auth.pubkey.PublickeyAuthenticator;
import org.apache.sshd.server.session.ServerSession;

/// The keys that may log in, from `authorized_keys` in OpenSSH's format. The file is read at each login, so removing a
/// key takes effect at once. All logins are refused if other users can write the file or its directory. A key on an
/// invalid line is refused. Health reports why, and so does the log, once for each state of the file.
final class AuthorizedKeys implements PublickeyAuthenticator {
    private static final Logger LOG = System.getLogger(AuthorizedKeys.class.getName());
    private static final int MAX_FILE = 1 << 20;
    /// What the key of a session may do.
    static final AttributeKey<Grant> GRANT = new AttributeKey<>();

    private static final AttributeKey<PublicKey> KEY = new AttributeKey<>();

    /// A key that is accepted.
    ///
    /// @param name its comment, or the fingerprint
    record Grant(String name, String fingerprint, KeyOptions options) {}

    private record Entry(PublicKey key, Grant grant) {}

    private final Path file;
    private List<String> told = List.of();

    AuthorizedKeys(Path file) {
        this.file = file;
    }

    /// Called for keys that are only asked about too, before those that are proved: the last one counts.
    @Override
    public boolean authenticate(String username, PublicKey key, ServerSession session) {
        Optional<Grant> grant = find(key, address(session), Instant.now());
        session.setAttribute(KEY, key);
        session.removeAttribute(GRANT);
        grant.ifPresent(found -> session.setAttribute(GRANT, found));
        return grant.isPresent();
    }

    private static InetAddress address(Session session) {
        return session.getIoSession().getRemoteAddress() instanceof InetSocketAddress socket
                ? socket.getAddress()
                : null;
    }

    /// Whether the key of a session that has logged in would get the same rights now.
    boolean isStillValid(Session session) {
        KeyOptions then = session.getAttribute(GRANT).options();
        return find(session.getAttribute(KEY), address(session), Instant.now())
                .map(Grant::options)
                .filter(now -> now.access() == then.access()
                        && now.command().equals(then.command())
                        && now.terminal() == then.terminal())
                .isPresent();
    }

    /// @param from where the key's owner is; null if that is not known
    Optional<Grant> find(PublicKey key, InetAddress from, Instant now) {
        return entries().stream()
                .filter(entry -> KeyUtils.compareKeys(entry.key, key))
                .map(Entry::grant)
                .filter(grant -> now.isBefore(grant.options.expires()))
                .filter(grant -> grant.options
                        .from()
                        .map(patterns -> from != null && patterns.match(from))
                        .orElse(true))
                .findFirst();
    }

    /// The number of keys, and a problem for each line or file that is not accepted.
    Finding check() {
        List<String> problems = new ArrayList<>();
        int count = read(problems).size();
        return new Finding(
                count + " authorized keys",
                problems.stream()
                        .map(problem -> new Problem(problem, "correct the file; it is read again at each login"))
                        .toList());
    }

    private List<Entry> entries() {
        List<String> problems = new ArrayList<>();
        List<Entry> entries = read(problems);
        tell(problems);
        return entries;
    }

    private synchronized void tell(List<String> problems) {
        if (!problems.equals(told)) {
            problems.forEach(problem -> LOG.log(Level.WARNING, problem));
            told = List.copyOf(problems);
        }
    }

    private List<Entry> read(List<String> problems) {
        List<Entry> entries = new ArrayList<>();
        try {
            if (!Files.exists(file)) {
                return entries;
            }
            Path real = file.toRealPath();
            checkPrivate(real);
            checkPrivate(real.getParent());
            checkPrivate(file.toAbsolutePath().getParent());
            // One character for each byte: an invalid line must not lock out the keys of the other lines.
            List<String> lines = new String(TextFile.toUtf8(TextFile.bytes(real, MAX_FILE)), ISO_8859_1)
                    .lines()
                    .toList();
            for (int i = 0; i < lines.size(); i++) {
                if (!lines.get(i).strip().startsWith("#")) {
                    add(lines.get(i).getBytes(ISO_8859_1), i + 1, entries, problems);
                }
            }
        } catch (IOException e) {
            problems.add("Nobody gets in over SSH by %s: %s".formatted(file, e.getMessage()));
            entries.clear();
        }
        return entries;
    }

    private void add(byte[] raw, int number, List<Entry> entries, List<String> problems) {
        try {
            String line = TextFile.decodeLine(raw).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                return;
            }
            KeyLine parts = KeyLine.parse(line);
            KeyOptions options = KeyOptions.parse(parts.options(), ZoneId.systemDefault());
            PublicKey key = PublicKeyEntry.parsePublicKeyEntry(parts.key())
                    .resolvePublicKey(null, null, PublicKeyEntryResolver.FAILING);
            String fingerprint = KeyUtils.getFingerPrint(key);
            String name = parts.comment().isEmpty() ? fingerprint : parts.comment();
            entries.add(new Entry(key, new Grant(name, fingerprint, options)));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            problems.add("The key in line %d of %s is not accepted: %s".formatted(number, file, e.getMessage()));
        }
    }

    private static void checkPrivate(Path path) throws IOException {
        if (!path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
        if (attributes.permissions().contains(PosixFilePermission.GROUP_WRITE)
                || attributes.permissions().contains(PosixFilePermission.OTHERS_WRITE)) {
            throw new IOException(
                    "others may write %s; take that from them with `chmod go-w %s`".formatted(path, path));
        }
    }
}
