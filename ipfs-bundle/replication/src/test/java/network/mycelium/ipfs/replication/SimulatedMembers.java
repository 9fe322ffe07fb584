package network.mycelium.ipfs.replication;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.testing.DurabilityTable;
import network.mycelium.testing.DurabilityTable.Departure;
import network.mycelium.testing.DurabilityTable.Outcome;

/// The schedule that names and files share in the durability table: two nodes write, a write is acknowledged when
/// another node has stored it, and anti-entropy runs between random pairs.
///
/// @param <N> the state of one node
public abstract class SimulatedMembers<N> implements DurabilityTable.Cluster {
    protected final Random random;
    private final List<N> nodes = new ArrayList<>();
    private final Function<Random, N> create;
    private N snapshot;
    private boolean isFirstDown;
    private boolean isPartitioned;

    protected SimulatedMembers(long seed, Function<Random, N> create) {
        this.random = new Random(seed);
        this.create = create;
        Stream.generate(() -> create.apply(random)).limit(4).forEach(nodes::add);
    }

    protected abstract void write(N node, String value);

    protected abstract void pull(N node, N from);

    protected abstract void restart(N node);

    protected abstract Set<String> read(N node);

    /// A node that starts from a copy of the other's disk.
    protected abstract N copy(N node);

    private List<N> reachable(int node) {
        return IntStream.range(isFirstDown ? 1 : 0, nodes.size())
                .filter(other -> other != node && (!isPartitioned || (other < 2) == (node < 2)))
                .mapToObj(nodes::get)
                .toList();
    }

    @Override
    public boolean write(String value) {
        int first = nodes.getLast().equals(snapshot) && random.nextBoolean() ? nodes.size() - 1 : 0;
        int writer = isFirstDown || random.nextBoolean() ? 2 : first;
        write(nodes.get(writer), value);
        List<N> others = new ArrayList<>(reachable(writer));
        if (snapshot != null) {
            // A node does not connect to its own key.
            others.removeIf(other -> writer != 2 && (other.equals(snapshot) || other.equals(nodes.getFirst())));
        }
        pull(others.get(random.nextInt(others.size())), nodes.get(writer));
        return true;
    }

    @Override
    public void advance(int seconds) {
        int node = 1 + random.nextInt(nodes.size() - 1);
        if (seconds > 5) {
            reachable(node).forEach(other -> pull(other, nodes.get(node)));
        }
    }

    @Override
    public void snapshot() {
        snapshot = copy(nodes.getFirst());
    }

    @Override
    public void leave(Departure departure) {
        switch (departure) {
            case REBALANCE -> nodes.add(create.apply(random));
            case PREEMPTION, MAINTENANCE, STOP, DEATH -> isFirstDown = true;
            case PARTITION -> isPartitioned = true;
            case REVOKE -> {
                isFirstDown = true;
                nodes.set(0, create.apply(random));
            }
            case ROLLBACK -> {
                nodes.set(0, snapshot);
                nodes.forEach(this::restart);
            }
            case CLONE -> nodes.add(snapshot);
            case RELOAD -> nodes.forEach(this::restart);
        }
    }

    @Override
    public void recover(Departure departure) {
        isFirstDown = false;
        isPartitioned = false;
        if (departure == Departure.CLONE) {
            nodes.removeLast();
        }
        restart(nodes.getFirst());
    }

    /// Each side of a partition serves its own writes, so the values are those of both sides.
    @Override
    public Outcome read() {
        Set<String> values = new HashSet<>();
        for (int node : isPartitioned ? List.of(1, 3) : List.of(1)) {
            reachable(node).forEach(other -> pull(nodes.get(node), other));
            values.addAll(read(nodes.get(node)));
        }
        return new DurabilityTable.Served(values);
    }
}
