package network.mycelium.bft.provider.decision;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.storage.Log;
import network.mycelium.storage.StateLog;
import network.mycelium.storage.StorageException;

/// The proofs that validators lied, one for each validator and epoch, in a log. Thread-safe.
public final class EquivocationLog {
    private static final int MAX = 1_000;
    private static final Logger LOG = System.getLogger(EquivocationLog.class.getName());

    /// @param validator the signer of both votes
    public record Proven(Key validator, Equivocation lie) {}

    private record Place(Hash epoch, int signer) {}

    private final StateLog log;
    private final Map<Place, Proven> known = new HashMap<>();

    public EquivocationLog(Log log) {
        this.log = new StateLog(log);
        try {
            List<String> damage = this.log.replay(this::replay);
            if (!damage.isEmpty()) {
                LOG.log(Level.WARNING, "some proofs against validators are lost: {0}", damage.getFirst());
                this.log.compact(known.values().stream().map(EquivocationLog::encode));
            }
        } catch (StorageException e) {
            LOG.log(Level.WARNING, "the proofs against validators were not all restored: {0}", e.getMessage());
        }
    }

    private void replay(byte[] record) {
        Equivocation lie = Equivocation.parse(Arrays.copyOfRange(record, Hash.SIZE, record.length));
        known.put(place(lie), new Proven(new Key(Hash.of(Arrays.copyOf(record, Hash.SIZE))), lie));
    }

    private static byte[] encode(Proven proven) {
        byte[] lie = proven.lie().toBytes();
        return ByteBuffer.allocate(Hash.SIZE + lie.length)
                .put(proven.validator().point().bytes())
                .put(lie)
                .array();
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
        log.append(List.of(encode(new Proven(validator, lie))));
        return true;
    }

    public synchronized List<Proven> all() {
        return new ArrayList<>(known.values());
    }
}
