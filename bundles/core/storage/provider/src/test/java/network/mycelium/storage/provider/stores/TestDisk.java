package network.mycelium.storage.provider.stores;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.node.Fakes;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;

/// A disk of which stores reserve their quotas.
final class TestDisk {
    final List<long[]> reserved = new ArrayList<>();
    private final long total;

    TestDisk(long total) {
        this.total = total;
    }

    /// One that never ends.
    static Resources endless() {
        return new TestDisk(Long.MAX_VALUE / 4).resources();
    }

    long used() {
        return reserved.stream().mapToLong(one -> one[0]).sum();
    }

    Resources resources() {
        return Fakes.of(Resources.class, Map.of("reserve", a -> {
            long[] own = {0};
            change(own, a.get(1));
            reserved.add(own);
            return Fakes.of(
                    Reservation.class,
                    Map.of("change", b -> change(own, b.getFirst()), "close", Fakes.doing(b -> reserved.remove(own))));
        }));
    }

    private Object change(long[] own, Object amounts) throws ResourcesException {
        long wanted = (Long) ((Map<?, ?>) amounts).get(Resource.DISK);
        long free = total - used() + own[0];
        if (wanted > free) {
            throw new ResourcesException(Resource.DISK, wanted, free, wanted + " wanted, " + free + " free");
        }
        own[0] = wanted;
        return null;
    }
}
