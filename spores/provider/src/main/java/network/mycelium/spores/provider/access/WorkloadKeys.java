package network.mycelium.spores.provider.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Election;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.wire.ProtoReader;

/// What a node without full access may write to the records of workloads. The leader enforces it, whether or not it
/// runs the components that own these keys.
///
/// Only an operator deletes the record of a job or a volume. A node that may write a job's record may also have it
/// expire.
///
/// @param caller its peer id
/// @param keys its present and former peer ids
/// @param standings of the caller, for the [#instances] of its transactions
public record WorkloadKeys(String caller, Collection<PeerId> keys, Map<String, Standing> standings) {
    private static final Pattern INSTANCE = Pattern.compile("[^/_]*");

    private enum Kind {
        KUBERNETES("kubernetes/"),
        CONTROLLER_LOCK("kubernetes-signer/"),
        JOB("containers/jobs/"),
        NETWORK_VOLUME("containers/volumes/"),
        VOLUME_LOCK("containers/volume-locks/"),
        REPLICATED_VOLUME("containers/replicated/"),
        SNAPSHOT("containers/snapshots/");

        private final String prefix;
        private final List<Range> ranges;

        Kind(String prefix) {
            this.prefix = prefix;
            this.ranges = AccessRules.ranges(prefix).toList();
        }
    }

    private static final List<Kind> KINDS = List.of(Kind.values());

    private static Optional<Kind> kind(Operation write) {
        Range range = AccessRules.range(write);
        return KINDS.stream()
                .filter(kind -> kind.ranges.stream().anyMatch(all -> SystemKeys.overlap(all, range)))
                .findFirst();
    }

    /// What follows the prefix of its kind.
    private static String name(Kind kind, Operation write) {
        String key = AccessRules.range(write).from();
        int start = key.indexOf(kind.prefix);
        return start < 0 ? "" : key.substring(start + kind.prefix.length());
    }

    private static String instance(String name) {
        return INSTANCE.matcher(name).results().findFirst().orElseThrow().group();
    }

    /// The instances whose records a transaction writes.
    public static Stream<String> instances(Transaction transaction) {
        return AccessRules.writes(transaction)
                .flatMap(write -> kind(write).map(kind -> instance(name(kind, write))).stream());
    }

    /// @return why only an operator may run this transaction by hand, if so
    static Optional<String> manualDenial(Transaction transaction) {
        return AccessRules.writes(transaction)
                .flatMap(write -> kind(write).stream())
                .findFirst()
                .map(WorkloadKeys::operatorsOnly);
    }

    private static String operatorsOnly(Kind kind) {
        return "the keys below %s are records of workloads: run this on an operator's node, with full access"
                .formatted(kind.prefix);
    }

    /// @return why the caller may not, if so
    public Optional<String> denial(Store store, Commit commit) {
        return AccessRules.writes(commit.transaction())
                .flatMap(write -> kind(write).flatMap(kind -> denial(store, commit, kind, write)).stream())
                .findFirst();
    }

    private Optional<String> denial(Store store, Commit commit, Kind kind, Operation write) {
        long session = commit.session();
        if (!isUsual(session, kind, write)) {
            return Optional.of(operatorsOnly(kind));
        }
        String name = name(kind, write);
        if (kind == Kind.SNAPSHOT) {
            return isNew(commit.transaction(), write) || isOwnOrAbsent(store, kind.prefix + name)
                    ? Optional.empty()
                    : Optional.of(
                            "only operators and the node that took the snapshot %s change its entry".formatted(name));
        }
        Standing standing = standings.get(instance(name));
        // A node that the placement has just dropped must still save its last writes, and hand its volume over.
        boolean isPermitted = standing == Standing.SELECTED
                || switch (kind) {
                    case NETWORK_VOLUME -> isQueued(store, session, Kind.VOLUME_LOCK.prefix + name);
                    case VOLUME_LOCK -> write instanceof Delete;
                    case JOB, REPLICATED_VOLUME ->
                        standing == Standing.UNDEPLOYED || isNamedIn(store, kind.prefix + name);
                    case KUBERNETES, CONTROLLER_LOCK, SNAPSHOT -> false;
                };
        return isPermitted
                ? Optional.empty()
                : Optional.of("only operators and the nodes that the deployment %s selects write its keys below %s"
                        .formatted(instance(name), kind.prefix));
    }

    /// Whether the owning component writes so. A deadline, or a key that is bound to a session, is a deletion too.
    private static boolean isUsual(long session, Kind kind, Operation write) {
        Range range = AccessRules.range(write);
        String key = range.from();
        if (!range.equals(Range.of(key))) {
            return false;
        }
        boolean isDeadline = key.startsWith(SystemKeys.EXPIRY);
        boolean isLasting = write instanceof Put put && !put.bound();
        return switch (kind) {
            case KUBERNETES, CONTROLLER_LOCK -> false;
            case JOB -> isLasting || (isDeadline && write instanceof Delete);
            case NETWORK_VOLUME, REPLICATED_VOLUME -> isDeadline ? write instanceof Delete : isLasting;
            case VOLUME_LOCK -> !isLasting && (Election.belongsTo(key, session) || key.endsWith("/" + session));
            case SNAPSHOT -> write instanceof Delete || (isLasting && !isDeadline);
        };
    }

    /// Whether a write takes place only if its key does not exist.
    private static boolean isNew(Transaction transaction, Operation write) {
        return write instanceof Put put
                && transaction.conditions().contains(new Unchanged(put.key(), 0))
                && !transaction.otherwise().contains(write);
    }

    private boolean isOwnOrAbsent(Store store, String key) {
        return store.get(Range.of(key), 1).stream()
                .allMatch(
                        stored -> signer(stored.value()).filter(keys::contains).isPresent());
    }

    /// A libp2p envelope begins with its signer's public key. Those who read the entry check the signature.
    private static Optional<PeerId> signer(byte[] envelope) {
        try {
            var in = new ProtoReader(envelope);
            return in.next() == 1 ? Optional.of(PeerId.ofPublicKey(in.bytes())) : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static boolean isQueued(Store store, long session, String lock) {
        var election = new Election(lock);
        return election.ranges().stream()
                .flatMap(range -> store.get(range, Integer.MAX_VALUE).stream())
                .anyMatch(place -> place.session() == session && election.isQueued(place));
    }

    /// A record has the peer ids of a volume's copies, or of a job's attempts, as text.
    private boolean isNamedIn(Store store, String key) {
        return store.get(Range.of(key), 1).stream()
                .anyMatch(stored -> new String(stored.value(), ISO_8859_1).contains('"' + caller + '"'));
    }
}
