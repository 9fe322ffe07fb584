package network.mycelium.kubernetes.provider.server;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity.Deed;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.support.loop.ControlLoop;

/// Records the writes of tokens in the node's audit log, without their content. Each entry costs a sync, and the log
/// has a size limit. So no request waits for its entry, and the writes of a burst share entries. Thread-safe.
public final class WriteAudit {
    private static final Duration SPACING = Duration.ofSeconds(1);
    /// The audit log cuts longer details.
    private static final int MAX_DETAILS = 2_000;
    /// A longer name is invalid.
    private static final int MAX_NAME = 253;

    private static final int MAX_PENDING = 20_000;
    private static final String SEPARATOR = ", ";

    private final Recorder recorder;
    private final ControlLoop loop = ControlLoop.adaptive("kubernetes audit", SPACING, this::pass);
    /// In order; guarded by itself.
    private final List<Write> pending = new ArrayList<>();

    private volatile String failure;

    /// Appends an entry to the audit log.
    public interface Recorder {
        void note(Deed deed) throws IdentityException;
    }

    private record Group(String token, String outcome) {}

    private record Write(Group group, String text) {}

    public WriteAudit(Recorder recorder) {
        this.recorder = recorder;
    }

    /// Starts the thread that writes the entries.
    public WriteAudit start() {
        loop.start();
        return this;
    }

    /// Like a remote command, a write is refused if it cannot be recorded.
    ///
    /// @throws StatusException ServiceUnavailable or TooManyRequests
    void requireWritable() {
        problem().ifPresent(problem -> {
            throw StatusException.unavailable(problem);
        });
        synchronized (pending) {
            if (pending.size() >= MAX_PENDING) {
                throw new StatusException(429, "TooManyRequests", "the audit log is behind; try again later");
            }
        }
    }

    /// Why writes are refused, if they are.
    public Optional<String> problem() {
        return Optional.ofNullable(failure).map(why -> "writes are refused until they can be audited: " + why);
    }

    /// @param subresource empty for the object itself
    void record(String token, String verb, ObjectKey key, String subresource, String outcome) {
        var plain = new ObjectKey(key.kind(), plain(key.namespace()), plain(key.name()));
        String text = verb + " " + plain + (subresource.isEmpty() ? "" : "/" + subresource);
        synchronized (pending) {
            pending.add(new Write(new Group(token, outcome), text));
        }
        loop.wakeSpaced(SPACING);
    }

    /// A refused request can have any name, which must not read as further writes.
    private static String plain(String name) {
        char[] letters = name.substring(0, Math.min(name.length(), MAX_NAME)).toCharArray();
        for (int i = 0; i < letters.length; i++) {
            char letter = letters[i];
            letters[i] = letter <= ' ' || letter > '~' || letter == ',' || letter == '/' ? '?' : letter;
        }
        return new String(letters);
    }

    private Duration pass() throws IdentityException {
        flush();
        return ControlLoop.UNTIL_WOKEN;
    }

    /// Writes the pending entries. For one thread at a time. After a failure, the next call may repeat some.
    void flush() throws IdentityException {
        List<Write> writes;
        synchronized (pending) {
            writes = List.copyOf(pending);
        }
        Map<Group, StringBuilder> entries = new LinkedHashMap<>();
        for (Write write : writes) {
            StringBuilder details = entries.computeIfAbsent(write.group(), _ -> new StringBuilder());
            if (details.length() + SEPARATOR.length() + write.text().length() > MAX_DETAILS) {
                note(write.group(), details);
            }
            details.append(details.isEmpty() ? "" : SEPARATOR).append(write.text());
        }
        for (Map.Entry<Group, StringBuilder> entry : entries.entrySet()) {
            note(entry.getKey(), entry.getValue());
        }
        synchronized (pending) {
            pending.subList(0, writes.size()).clear();
        }
        failure = null;
    }

    private void note(Group group, StringBuilder details) throws IdentityException {
        try {
            recorder.note(new Deed(group.token(), "", "kubernetes", details.toString(), group.outcome()));
            details.setLength(0);
        } catch (IdentityException e) {
            failure = e.getMessage();
            throw e;
        }
    }

    /// Writes the pending entries, and ends the thread.
    public void close() throws InterruptedException, IdentityException {
        loop.close();
        loop.join();
        flush();
    }
}
