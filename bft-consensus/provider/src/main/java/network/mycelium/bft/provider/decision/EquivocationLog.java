package network.mycelium.bft.provider.decision;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;

/// The proofs that validators lied, one for each validator and epoch, in a log. Thread-safe.
public final class EquivocationLog {
    private static final int MAX = 1_000;
    private static final Logger LOG = System.getLogger(EquivocationLog.class.getName());

    /// @param validator the signer of both votes
    public record Proven(Key validator, Equivocation lie) {}

    private record Place(Hash epoch, int signer) {}

    private final Log log;
    private final Map<Place, Proven> known = new HashMap<>();

    public EquivocationLog(Log log) {
        this.log = log;
        try {
            long next = log.first();
            while (next < log.next()) {
                for (byte[] record : log.read(next, Log.MAX_APPEND)) {
                    next++;
                    Equivocation lie =
                            Equivocation.parse(java.util.Arrays.copyOfRange(record, Hash.SIZE, record.length));
                    Key validator = new Key(Hash.of(java.util.Arrays.copyOf(record, Hash.SIZE)));
                    known.put(place(lie), new Proven(validator, lie));
                }
            }
        } catch (StorageException | IllegalArgumentException e) {
            LOG.log(Level.WARNING, "some proofs against validators are lost: {0}", e.getMessage());
            log.truncateFrom(log.first());
        }
    }

    private static Place place(Equivocation lie) {
        return new Place(lie.epoch(), lie.evidence().first().signer());
    }

    /// @return whether it is the first one against that validator in that epoch
    public synchronized boolean add(Validators validators, Evidence evidence) {
        var lie = new Equivocation(validators.epoch(), evidence);
        Key validator = validators.keys().get(evidence.first().signer());
        if (known.size() >= MAX || known.putIfAbsent(place(lie), new Proven(validator, lie)) != null) {
            return false;
        }
        LOG.log(Level.WARNING, "validator {0} equivocated: {1}", validator, lie.text());
        byte[] bytes = lie.toBytes();
        byte[] record = java.util.Arrays.copyOf(validator.point().bytes(), Hash.SIZE + bytes.length);
        System.arraycopy(bytes, 0, record, Hash.SIZE, bytes.length);
        log.append(record);
        return true;
    }

    public synchronized List<Proven> all() {
        return new ArrayList<>(known.values());
    }
}
