package network.mycelium.ipfs.replication.list;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import network.mycelium.ipfs.replication.list.Wanted.Origin;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// What all members together tell of one root.
///
/// @param wanted by whom it is wanted; if by nobody, nobody need keep it
/// @param held who keeps it
public record Root(Cid cid, Map<PeerId, Wanted> wanted, Map<PeerId, Held> held) {
    /// The strictest that somebody asks for.
    public StorageClass storage() {
        return wanted.values().stream()
                .map(Wanted::storage)
                .min(StorageClass::compareTo)
                .orElse(StorageClass.PUBLIC);
    }

    /// The most that somebody tells.
    public long bytes() {
        return wanted.values().stream().mapToLong(Wanted::bytes).max().orElse(0);
    }

    /// The pins that the entries stand for.
    public Set<Origin> origins() {
        Set<Origin> origins = new HashSet<>();
        wanted.forEach((signer, wish) -> origins.addAll(wish.origins(signer)));
        return origins;
    }

    /// How much it is read where it is read most.
    public int demand() {
        return held.values().stream().mapToInt(Held::demand).max().orElse(0);
    }

    Root wanted(PeerId by, Wanted wish) {
        return new Root(cid, with(wanted, by, wish), held);
    }

    Root held(PeerId by, Held replica) {
        return new Root(cid, wanted, with(held, by, replica));
    }

    /// @param value null to remove it
    private static <T> Map<PeerId, T> with(Map<PeerId, T> map, PeerId key, T value) {
        Map<PeerId, T> changed = new HashMap<>(map);
        if (value == null) {
            changed.remove(key);
        } else {
            changed.put(key, value);
        }
        return Map.copyOf(changed);
    }
}
