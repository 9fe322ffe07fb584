package network.mycelium.containers.provider.volume.network;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Session;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Put;

/// One node's right to a volume of the network: a lock of the primary spore, and what all nodes know of the volume. For
/// one thread at a time.
public final class VolumeClaim implements AutoCloseable {
    public static final String KEYS = "containers/volumes/";
    public static final String LOCKS = "containers/volume-locks/";
    /// How long a dead holder keeps others out.
    private static final Duration LIFE = Duration.ofSeconds(15);
    /// How long the holder before may take to put it back.
    static final Duration PATIENCE = Duration.ofMinutes(2);
    /// For a lock that at most this node's process before has left.
    static final Duration OWN = LIFE.plusSeconds(5);
    /// For a lock that nobody should have.
    private static final Duration AT_ONCE = Duration.ofSeconds(5);

    /// Begins what is said of a volume while nothing of it was saved. Its holder follows: a peer id, and a name.
    private static final String UNSAVED = "unsaved ";
    /// Follows the holder if there is a save without its last writes. The CID of that save follows.
    private static final String AFTER = " after ";
    /// The prefix of an archive that the next holder could not load, and therefore skipped.
    private static final String PASSED = "!";

    /// Precedes what was said of a volume, while its backup is being restored.
    public static final String RESTORING = "restoring ";

    private static final int MOST_PASSED = 8;

    private final Needed<Coordination> coordination;
    private final String name;
    private Session session;
    private long revision;
    private List<String> contents;
    private List<String> passedOver = List.of();
    /// The newest archive of a volume that is marked as unsaved.
    private Optional<String> lastSave = Optional.empty();
    /// What was told last without an answer: it may stand there.
    private Optional<String> unsure = Optional.empty();

    /// Waits until nobody else has it.
    ///
    /// @param node this one: its peer id, and its name after a space
    /// @throws CoordinationException if the primary spore does not answer, or somebody else keeps the volume
    /// @throws ElsewhereException if all that was ever written to it is on another node
    VolumeClaim(Needed<Coordination> coordination, String name, String node, Duration patience)
            throws CoordinationException, IOException {
        this.coordination = coordination;
        this.name = name;
        this.session = lock(patience);
        boolean done = false;
        try {
            Optional<KeyValue> known = coordination.get().get(KEYS + name);
            revision = known.map(KeyValue::modified).orElse(0L);
            String text = known.map(KeyValue::text).orElse("");
            if (text.startsWith(RESTORING)) {
                throw new IOException(
                        "The volume %s waits for its backup; see `node health`. Without that, `spore delete %s` starts it empty"
                                .formatted(name, KEYS + name));
            }
            if (text.startsWith(UNSAVED)) {
                String[] parts = text.substring(UNSAVED.length()).split(AFTER, 2);
                lastSave = Stream.of(parts).skip(1).findFirst();
                throwIfElsewhere(parts[0], node);
            }
            List<String> archives = text.isEmpty() || text.startsWith(UNSAVED) ? List.of() : List.of(text.split(" "));
            contents = archives.stream().filter(cid -> !cid.startsWith(PASSED)).toList();
            passedOver = archives.stream()
                    .filter(cid -> cid.startsWith(PASSED))
                    .map(cid -> cid.substring(PASSED.length()))
                    .toList();
            done = true;
        } finally {
            if (!done) {
                session.close();
            }
        }
    }

    /// The CIDs that the value of a volume's key names, the newest first.
    public static List<String> saves(String text) {
        if (text.startsWith(UNSAVED)) {
            return Stream.of(text.split(AFTER, 2)).skip(1).toList();
        }
        return text.startsWith(RESTORING)
                ? List.of()
                : Stream.of(text.split(" "))
                        .filter(cid -> !cid.isEmpty() && !cid.startsWith(PASSED))
                        .toList();
    }

    /// Whether the value of a volume's key says that its last writes are on one node alone.
    public static boolean isUnsaved(String text) {
        return text.startsWith(UNSAVED);
    }

    private void throwIfElsewhere(String holder, String node) throws ElsewhereException {
        String[] words = holder.split(" ", 2);
        if (!words[0].equals(node.split(" ", 2)[0])) {
            if (lastSave.isPresent()) {
                throw new ElsewhereException(("The last writes to the volume %s are on the node %s, which could not"
                                + " save them. If that node is gone for good, `spore put %s %s` continues without them")
                        .formatted(name, words[words.length - 1], KEYS + name, lastSave.get()));
            }
            throw new ElsewhereException(
                    "All data of the volume %s is on the node %s, which has not saved it yet. The replica resumes when that node returns. If it is gone for good, `spore delete %s` starts the volume empty"
                            .formatted(name, words[words.length - 1], KEYS + name));
        }
    }

    private Session lock(Duration patience) throws CoordinationException, IOException {
        Session opened = coordination.get().open(LIFE);
        boolean done = false;
        try {
            opened.lock(LOCKS + name, new byte[0], patience);
            done = true;
            return opened;
        } finally {
            if (!done) {
                opened.close();
            }
        }
    }

    /// CIDs of its archives, the newest first; empty if none was made yet. There is an older one while nobody can say
    /// whether others have the newest.
    List<String> contents() {
        return contents;
    }

    /// The archives that later holders skipped. Only the node that wrote them has their data.
    List<String> passedOver() {
        return passedOver;
    }

    /// Publishes that this node continues from one of the archives, without the newer ones.
    void begin(String archive) throws IOException {
        passedOver = Stream.concat(contents.stream().takeWhile(cid -> !cid.equals(archive)), passedOver.stream())
                .limit(MOST_PASSED)
                .toList();
        contents(List.of(archive));
    }

    /// Tells all nodes what is in it from now on.
    ///
    /// @throws IOException if another node has written to it, or has it now
    void contents(List<String> now) throws IOException {
        tell(Stream.concat(now.stream(), passedOver.stream().map(PASSED::concat))
                .collect(Collectors.joining(" ")));
        contents = List.copyOf(now);
    }

    /// Tells all nodes that what is written from now on is on this one alone.
    void unsaved(String node) throws IOException {
        tell(UNSAVED
                + node
                + contents.stream()
                        .findFirst()
                        .or(() -> lastSave)
                        .map(AFTER::concat)
                        .orElse(""));
    }

    private void tell(String text) throws IOException {
        try {
            if (session.left().isZero()) {
                // The group was unreachable for a while. A node that claimed the volume meanwhile keeps it.
                session.close();
                session = lock(AT_ONCE);
            }
            if (unsure.isPresent()) {
                coordination
                        .get()
                        .get(KEYS + name)
                        .filter(there -> there.text().equals(unsure.get()))
                        .ifPresent(there -> revision = there.modified());
            }
            unsure = Optional.of(text);
            Transaction.Outcome outcome = session.commit(
                    Transaction.when(new Unchanged(KEYS + name, revision)).then(Put.text(KEYS + name, text)));
            unsure = Optional.empty();
            if (!outcome.held()) {
                throw new IOException("another node has written to it since");
            }
            revision = outcome.revision();
        } catch (CoordinationException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
