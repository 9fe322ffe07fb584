package network.mycelium.containers.provider.directory.compat;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;

/// The packed replicas of all nodes at one moment, by their services. Immutable.
public final class PackedIndex {
    private static final Logger LOG = System.getLogger(PackedIndex.class.getName());

    private record Placed(PeerId node, PackedReplica replica) {}

    private final List<Instance> pages;
    private final Map<Integer, List<Placed>> byKey = new HashMap<>();

    public PackedIndex(List<Instance> pages) {
        this.pages = pages;
        for (Instance page : pages) {
            try {
                PackedReplica.decode(page.service())
                        .forEach(replica -> byKey.computeIfAbsent(replica.key(), _ -> new ArrayList<>())
                                .add(new Placed(page.node(), replica)));
            } catch (IllegalArgumentException e) {
                LOG.log(Level.DEBUG, "{0} announces malformed replicas: {1}", page.node(), e.getMessage());
            }
        }
    }

    /// This one, if the pages are the same.
    public PackedIndex of(List<Instance> now) {
        return now.equals(pages) ? this : new PackedIndex(now);
    }

    /// The replicas of a service as if each had its own registration. Those that are not ready are critical.
    public List<Instance> find(String key) {
        return byKey.getOrDefault(PackedReplica.hash(key), List.of()).stream()
                .map(each -> new Instance(
                        each.node(),
                        each.replica().unpack(key),
                        each.replica().ready() ? Health.PASSING : Health.CRITICAL))
                .toList();
    }
}
