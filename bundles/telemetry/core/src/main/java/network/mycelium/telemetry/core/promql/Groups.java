package network.mycelium.telemetry.core.promql;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import network.mycelium.telemetry.series.Labels;

/// What an operation keeps in memory for each set of labels, in the order of arrival. It counts towards the limits.
final class Groups<T> {
    private final Query query;
    private final Map<Labels, T> groups = new LinkedHashMap<>();
    private long held;

    Groups(Query query) {
        this.query = query;
    }

    /// The group, created if necessary with a size in samples.
    T get(Labels key, int samples, Supplier<T> create) {
        T group = groups.get(key);
        if (group == null) {
            query.checkSeries(groups.size() + 1);
            hold(samples);
            group = create.get();
            groups.put(key, group);
        }
        return group;
    }

    Optional<T> find(Labels key) {
        return Optional.ofNullable(groups.get(key));
    }

    /// Counts samples that were added to a group.
    void hold(int samples) {
        held += samples;
        query.hold(samples);
    }

    /// Hands over the groups, and forgets each at once, so that the receiver can use its memory.
    void drain(BiConsumer<Labels, T> receiver) {
        for (var rest = groups.entrySet().iterator(); rest.hasNext(); ) {
            long share = held / groups.size();
            Map.Entry<Labels, T> entry = rest.next();
            Labels key = entry.getKey();
            T group = entry.getValue();
            rest.remove();
            held -= share;
            query.release(share);
            receiver.accept(key, group);
        }
    }

    void clear() {
        groups.clear();
        query.release(held);
        held = 0;
    }
}
