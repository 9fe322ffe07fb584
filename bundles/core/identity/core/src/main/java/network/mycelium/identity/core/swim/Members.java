package network.mycelium.identity.core.swim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.RingPosition;
import network.mycelium.identity.core.swim.message.Version;

/// The last word of each member, in the order of their places, which is a ring; and a sum for each part of it, by which
/// two nodes see at once where they know different things.
final class Members {
    /// At the bound nobody else is taken up.
    static final int MAX = 20_000;

    private static final int PART_SHIFT = Long.SIZE - Integer.numberOfTrailingZeros(Message.PARTS);

    private Alive[] sorted = new Alive[16];
    private int size;
    private final long[] sums = new long[Message.PARTS];

    int size() {
        return size;
    }

    Optional<Alive> get(long place) {
        int index = index(place);
        return index < 0 ? Optional.empty() : Optional.of(sorted[index]);
    }

    /// @return whether there was room
    boolean put(Alive alive) {
        int index = index(alive.place());
        if (index >= 0) {
            add(sorted[index].place(), sorted[index].version(), -1);
            sorted[index] = alive;
        } else if (size == MAX) {
            return false;
        } else {
            int at = -index - 1;
            if (size == sorted.length) {
                sorted = Arrays.copyOf(sorted, size * 2);
            }
            System.arraycopy(sorted, at, sorted, at + 1, size - at);
            sorted[at] = alive;
            size++;
        }
        add(alive.place(), alive.version(), 1);
        return true;
    }

    void remove(long place) {
        int index = index(place);
        if (index < 0) {
            return;
        }
        add(place, sorted[index].version(), -1);
        System.arraycopy(sorted, index + 1, sorted, index, size - index - 1);
        sorted[--size] = null;
    }

    /// Many at once, of whom nothing is known yet but of those that are among them.
    void putAll(List<Alive> words) {
        sorted = words.stream()
                .sorted((a, b) -> Long.compareUnsigned(a.place(), b.place()))
                .toArray(Alive[]::new);
        size = sorted.length;
        Arrays.fill(sums, 0);
        words.forEach(word -> add(word.place(), word.version(), 1));
    }

    /// Puts into the sums that most watchers miss a member's last word, or takes it out.
    void mark(long place, boolean suspected) {
        get(place)
                .ifPresent(alive ->
                        sums[part(place)] += (suspected ? 1 : -1) * RingPosition.mix(~weight(alive.version()) ^ place));
    }

    private void add(long place, Version version, int sign) {
        sums[part(place)] += sign * RingPosition.mix(place ^ weight(version));
    }

    private static long weight(Version version) {
        return RingPosition.mix(version.run() * 31 + version.incarnation());
    }

    static int part(long place) {
        return (int) (place >>> PART_SHIFT);
    }

    long[] sums() {
        return sums.clone();
    }

    /// Over all; never 0.
    long sum() {
        long sum = 0;
        for (long one : sums) {
            sum = RingPosition.mix(sum ^ one);
        }
        return sum == 0 ? 1 : sum;
    }

    List<Alive> all() {
        return Collections.unmodifiableList(Arrays.asList(sorted).subList(0, size));
    }

    /// The nearest on both sides of a place.
    ///
    /// @param each how many on each side
    /// @param counts who counts; that place itself never does
    List<Long> around(long place, int each, LongPredicate counts) {
        List<Long> found = new ArrayList<>(2 * each);
        int index = index(place);
        int at = index >= 0 ? index : -index - 1;
        LongPredicate others = other -> other != place && counts.test(other);
        walk(at, 1, each, others, found);
        walk(at - 1, -1, each, others, found);
        return found;
    }

    private void walk(int from, int step, int wanted, LongPredicate counts, List<Long> found) {
        int enough = found.size() + wanted;
        for (int i = 0; i < size && found.size() < enough; i++) {
            long place = sorted[Math.floorMod(from + i * step, size)].place();
            if (counts.test(place) && !found.contains(place)) {
                found.add(place);
            }
        }
    }

    private int index(long place) {
        int low = 0;
        int high = size - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(sorted[middle].place(), place);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }
}
