package network.mycelium.bft.core.chain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.identity.core.wire.Hash;

/// The last final block, those that may follow it, and the states after them. Final blocks stay for a while,
/// for those who are late.
public final class Chain {
    /// A final block with the state after it.
    public record Decided(Block block, State state) {}

    /// Final blocks one after the other, and the certificate of the last.
    public record Section(List<Block> blocks, Certificate finalization) {}

    private final Map<Hash, Block> blocks = new HashMap<>();
    private final Map<Hash, State> states = new HashMap<>();
    private final TreeMap<Long, Block> past = new TreeMap<>();
    private final TreeMap<Long, Certificate> finalizations = new TreeMap<>();
    private final int pastLimit;
    private long pastBytes;
    private Block tip;
    private State state;

    /// @param pastLimit bytes of final blocks that are kept
    public Chain(Block tip, State state, int pastLimit) {
        this.tip = tip;
        this.state = state;
        this.pastLimit = pastLimit;
        requireRoot(tip, state);
    }

    private static void requireRoot(Block block, State state) {
        if (!state.root().equals(block.root())) {
            throw new IllegalArgumentException("the state does not belong to " + block);
        }
    }

    /// The last final block.
    public Block tip() {
        return tip;
    }

    /// The state after it.
    public State state() {
        return state;
    }

    /// The certificate of the last final block that has one of its own; blocks before it are final by it.
    public Optional<Certificate> finalization() {
        return finalizations.isEmpty()
                ? Optional.empty()
                : Optional.of(finalizations.lastEntry().getValue());
    }

    /// Takes a block that may follow.
    ///
    /// @return whether it is new
    public boolean add(Block block) {
        return block.view() > tip.view() && blocks.putIfAbsent(block.hash(), block) == null;
    }

    /// Blocks that may follow the last final one.
    public Collection<Block> open() {
        return blocks.values();
    }

    public Optional<Block> block(Hash hash) {
        return hash.equals(tip.hash()) ? Optional.of(tip) : Optional.ofNullable(blocks.get(hash));
    }

    /// Which block is missing between the last final one and this one.
    ///
    /// @return its view; 0 if none is missing, and −1 if the block does not come after the last final one
    public long gap(Hash hash, long view) {
        Hash next = hash;
        long at = view;
        while (!next.equals(tip.hash())) {
            if (at <= tip.view()) {
                return -1;
            }
            Block block = blocks.get(next);
            if (block == null) {
                return at;
            }
            next = block.parent();
            at = block.parentView();
        }
        return 0;
    }

    /// The state after a block that has no gap before it.
    ///
    /// @return nothing if the block, or one before it, is not as a correct leader makes it
    public Optional<State> stateAfter(Hash hash) {
        Deque<Block> todo = new ArrayDeque<>();
        Hash next = hash;
        while (!next.equals(tip.hash()) && !states.containsKey(next)) {
            todo.push(blocks.get(next));
            next = todo.peek().parent();
        }
        State now = next.equals(tip.hash()) ? state : states.get(next);
        for (Block block : todo) {
            Optional<State> after = apply(now, block);
            if (after.isEmpty()) {
                return after;
            }
            now = after.get();
            states.put(block.hash(), now);
        }
        return Optional.of(now);
    }

    private Optional<State> apply(State before, Block block) {
        Block parent = block(block.parent()).orElseThrow();
        if (block.height() != parent.height() + 1
                || block.parentView() != parent.view()
                || block.view() <= parent.view()) {
            return Optional.empty();
        }
        Optional<State> after = block.payload().length == 0 ? Optional.of(before) : before.apply(block.payload());
        return after.filter(state -> state.root().equals(block.root()));
    }

    /// Makes a block final, and all before it; those beside it are dropped.
    ///
    /// @return what is final now and was not before, in order
    /// @throws IllegalStateException if a quorum finalised what no correct validator votes for
    public List<Decided> decide(Certificate finalization) {
        Hash hash = finalization.subject().block();
        if (stateAfter(hash).isEmpty()) {
            throw new IllegalStateException("a quorum finalised a block in view " + finalization.view()
                    + " that is invalid on this node: too many validators are faulty, or this node"
                    + " computes a different state");
        }
        List<Decided> decided = new ArrayList<>();
        for (Hash next = hash;
                !next.equals(tip.hash());
                next = decided.getLast().block().parent()) {
            decided.add(new Decided(blocks.get(next), states.get(next)));
        }
        List<Decided> inOrder = decided.reversed();
        inOrder.forEach(each -> remember(each.block()));
        tip = decided.getFirst().block();
        state = decided.getFirst().state();
        finalizations.put(tip.height(), finalization);
        forget();
        return inOrder;
    }

    private void remember(Block block) {
        past.put(block.height(), block);
        pastBytes += block.bytes();
    }

    private void forget() {
        blocks.values().removeIf(block -> block.view() <= tip.view());
        states.keySet().retainAll(blocks.keySet());
        while (pastBytes > pastLimit && past.size() > 1) {
            pastBytes -= past.pollFirstEntry().getValue().bytes();
        }
        // The last one always stays: it is what this node can prove.
        finalizations
                .headMap(Math.min(past.isEmpty() ? tip.height() : past.firstKey(), finalizations.lastKey()))
                .clear();
    }

    /// Takes over a snapshot that has been verified.
    public void restore(Block block, Certificate finalization, State after) {
        requireRoot(block, after);
        tip = block;
        state = after;
        past.clear();
        pastBytes = 0;
        finalizations.clear();
        finalizations.put(block.height(), finalization);
        forget();
    }

    /// Final blocks after a height for somebody who is late.
    ///
    /// @param maxBytes a single section may be larger
    /// @return nothing if they are not kept any more, or there are none
    public Optional<Section> after(long height, int maxBytes) {
        if (height >= tip.height() || past.isEmpty() || past.firstKey() > height + 1) {
            return Optional.empty();
        }
        long end = finalizations.higherKey(height);
        long bytes = 0;
        for (Block block : past.tailMap(height, false).values()) {
            bytes += block.bytes();
            if (bytes > maxBytes) {
                break;
            }
            end = finalizations.containsKey(block.height()) ? block.height() : end;
        }
        return Optional.of(
                new Section(List.copyOf(past.subMap(height, false, end, true).values()), finalizations.get(end)));
    }
}
