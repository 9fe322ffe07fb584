package network.mycelium.ipfs.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.StorageException;

/// Pins, and how often each node is referred to by pins and by nodes that are counted themselves: notes of the blocks'
/// own store. A node is counted together with its links, after all that is below it. So whenever the power goes, all
/// that is below a counted node is counted too; at worst, nodes are left that nothing refers to.
///
/// Notes: `p` and a CID for a pin: 1 if it is recursive, else 0, then its name in UTF-8. `b` and a multihash for a
/// block: its [Counts].
final class References {
    private static final byte PIN = 'p';
    private static final byte BLOCK = 'b';

    /// A node and the nodes that it links to.
    record Linked(Cid node, List<Cid> links) {}

    /// Notes that are written together.
    private final class Change {
        private final Map<Multihash, Counts> counts = new HashMap<>();
        private final List<Blocks.Note> notes = new ArrayList<>();

        Counts of(Multihash hash) {
            return counts.computeIfAbsent(hash, References.this::counts);
        }

        boolean has(Cid node) {
            return of(node.hash()).has(Nodes.codec(node));
        }

        /// @return whether nothing refers to it any more
        boolean refer(Cid node, int more) {
            return of(node.hash()).add(Nodes.codec(node), more) == 0;
        }

        void forget(Cid node) {
            of(node.hash()).remove(Nodes.codec(node));
        }

        void write() throws IOException {
            counts.forEach((hash, count) -> notes.add(new Blocks.Note(key(BLOCK, hash.bytes()), count.bytes())));
            try {
                blocks.note(notes);
            } catch (StorageException e) {
                throw new IOException("The pins were not changed: " + e.getMessage(), e);
            }
        }
    }

    private final Blocks blocks;
    /// Held while counts are read and written again, never while blocks are read or fetched.
    private final ReentrantLock lock = new ReentrantLock();

    References(Blocks blocks) {
        this.blocks = blocks;
    }

    private static byte[] key(byte kind, byte[] of) {
        byte[] key = new byte[of.length + 1];
        key[0] = kind;
        System.arraycopy(of, 0, key, 1, of.length);
        return key;
    }

    private static byte[] rest(byte[] key) {
        return Arrays.copyOfRange(key, 1, key.length);
    }

    private Counts counts(Multihash hash) {
        return Counts.parse(blocks.note(key(BLOCK, hash.bytes())).orElse(new byte[0]));
    }

    /// Whether a node is counted, and so all below it.
    boolean isCounted(Cid node) {
        return counts(node.hash()).has(Nodes.codec(node));
    }

    /// Whether a node with links is referred to by one other.
    boolean isReferredToOnce(Cid node) {
        return !Nodes.isLeaf(node) && counts(node.hash()).count(Nodes.codec(node)) == 1;
    }

    boolean isReferredTo(Multihash hash) {
        return counts(hash).isReferredTo();
    }

    /// Whether a block may not be collected: something refers to it, or may do so soon.
    boolean has(byte[] multihash) {
        return blocks.note(key(BLOCK, multihash)).isPresent();
    }

    private static Pin pin(Cid root, byte[] value) {
        return new Pin(root, new String(value, 1, value.length - 1, StandardCharsets.UTF_8), value[0] == 1);
    }

    Optional<Pin> pin(Cid root) {
        return blocks.note(key(PIN, root.bytes())).map(value -> pin(root, value));
    }

    void forEachPin(Predicate<Pin> visitor) {
        blocks.forEachNote(new byte[] {PIN}, note -> visitor.test(pin(Cid.parse(rest(note.key())), note.value())));
    }

    /// Counts nodes with their links, each after those below it.
    ///
    /// @return false if something below is not counted any more: nothing was changed
    boolean add(Collection<Linked> nodes) throws IOException {
        lock.lock();
        try {
            var change = new Change();
            if (!add(nodes, change)) {
                return false;
            }
            change.write();
            return true;
        } finally {
            lock.unlock();
        }
    }

    private static boolean add(Collection<Linked> nodes, Change change) {
        for (Linked linked : nodes) {
            if (!change.has(linked.node())) {
                if (!refer(linked.links(), change)) {
                    return false;
                }
                change.refer(linked.node(), 0);
            }
        }
        return true;
    }

    private static boolean refer(List<Cid> nodes, Change change) {
        for (Cid node : nodes) {
            if (!Nodes.isLeaf(node) && !change.has(node)) {
                return false;
            }
            change.refer(node, 1);
        }
        return true;
    }

    /// @return the pin of the same root that there is already
    /// @throws IOException if that one is recursive, and this one is not
    Optional<Pin> checkSame(Pin pin) throws IOException {
        Optional<Pin> before = pin(pin.root());
        if (before.isPresent() && before.get().recursive() && !pin.recursive()) {
            throw new IOException("%s is already pinned recursively. Remove that pin first.".formatted(pin.root()));
        }
        return before;
    }

    /// Counts the last nodes and pins what they lead to, in one step. A pin that is there gets the new name,
    /// and a direct one becomes recursive.
    ///
    /// @param targets what the root stands for
    /// @return false if something below is not counted any more: nothing was changed
    /// @throws IOException also if a direct pin would replace a recursive one
    boolean pin(Pin pin, List<Cid> targets, Collection<Linked> nodes) throws IOException {
        lock.lock();
        try {
            var change = new Change();
            Optional<Pin> before = checkSame(pin);
            boolean isUpgrade = before.isPresent() && !before.get().recursive() && pin.recursive();
            if ((before.isEmpty() || isUpgrade) && !(add(nodes, change) && refer(targets, change))) {
                return false;
            }
            if (isUpgrade) {
                leave(Pins.targets(before.get()), change);
            }
            byte[] name = pin.name().getBytes(StandardCharsets.UTF_8);
            byte[] value = key((byte) (pin.recursive() ? 1 : 0), name);
            change.notes.add(new Blocks.Note(key(PIN, pin.root().bytes()), value));
            change.write();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /// @return those to which nothing refers any more; nothing if there was no such pin
    Optional<List<Cid>> unpin(Cid root) throws IOException {
        lock.lock();
        try {
            Optional<Pin> pin = pin(root);
            if (pin.isEmpty()) {
                return Optional.empty();
            }
            var change = new Change();
            List<Cid> free = leave(Pins.targets(pin.get()), change);
            change.notes.add(new Blocks.Note(key(PIN, root.bytes()), new byte[0]));
            change.write();
            return Optional.of(free);
        } finally {
            lock.unlock();
        }
    }

    /// Leaves are forgotten at once.
    private static List<Cid> leave(List<Cid> nodes, Change change) {
        List<Cid> free = new ArrayList<>();
        for (Cid node : nodes) {
            if (change.refer(node, -1)) {
                if (Nodes.isLeaf(node)) {
                    change.forget(node);
                } else {
                    free.add(node);
                }
            }
        }
        return free;
    }

    /// Forgets nodes with their links, but for those to which something refers.
    ///
    /// @param nodes each before those below it
    /// @return more nodes to which nothing refers now
    List<Cid> forget(Collection<Linked> nodes) throws IOException {
        lock.lock();
        try {
            var change = new Change();
            List<Cid> free = new ArrayList<>();
            for (Linked linked : nodes) {
                Cid node = linked.node();
                if (change.has(node) && change.of(node.hash()).count(Nodes.codec(node)) == 0) {
                    change.forget(node);
                    free.addAll(leave(linked.links(), change));
                }
            }
            free.removeIf(node -> !change.has(node));
            change.write();
            return free;
        } finally {
            lock.unlock();
        }
    }

    /// Shows the nodes to which nothing refers.
    void forEachFree(Predicate<Cid> visitor) {
        forEachBlock((hash, counts) -> {
            for (long codec : counts.free()) {
                if (!visitor.test(new Cid(1, codec, hash))) {
                    return false;
                }
            }
            return true;
        });
    }

    /// Is shown a block that is counted.
    interface Visitor {
        /// @return whether to continue
        boolean visit(Multihash hash, Counts counts);
    }

    void forEachBlock(Visitor visitor) {
        blocks.forEachNote(
                new byte[] {BLOCK},
                note -> visitor.visit(Multihash.parse(rest(note.key())), Counts.parse(note.value())));
    }
}
