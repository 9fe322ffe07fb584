package network.mycelium.containers.provider.volume;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.ipfs.ContentCopies.Whereabouts;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Which members have most of what a deployment reads from the network's storage, so that little must be fetched there.
final class Locality {
    private static final int ENOUGH_PERCENT = 80;
    /// Each is named in what is signed.
    private static final int MOST = 16;

    private Locality() {}

    /// @return their peer ids, in their order
    static List<String> near(Deployment deployment, Function<Cid, Whereabouts> find) {
        List<Whereabouts> inputs = deployment.volumes().stream()
                .filter(volume -> volume.kind() == Volume.Kind.NETWORK && ContentFolders.isContent(volume.source()))
                .map(volume -> Cid.parse(volume.source()))
                .distinct()
                .map(find)
                .toList();
        long all = inputs.stream().mapToLong(Whereabouts::bytes).sum();
        Map<String, Long> held = new TreeMap<>();
        for (Whereabouts input : inputs) {
            for (PeerId holder : input.holders()) {
                held.merge(holder.toString(), input.bytes(), Long::sum);
            }
        }
        return held.entrySet().stream()
                .filter(one -> one.getValue() * 100.0 >= (double) all * ENOUGH_PERCENT)
                .map(Map.Entry::getKey)
                .limit(MOST)
                .toList();
    }
}
