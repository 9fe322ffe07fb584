package network.mycelium.ipfs.store;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.storage.StorageException;

/// What is kept until a user says otherwise. Each block below a recursive pin is counted, so to pin what shares most
/// with another pin, to unpin, and to ask whether a block is kept cost no more than what differs.
///
/// Thread-safe. Blocks are read and fetched without any lock.
public final class Pins {
    private static final Logger LOG = System.getLogger(Pins.class.getName());

    /// The longest name, in characters.
    public static final int MAX_NAME = 255;

    /// So many links are forgotten at once.
    private static final int BATCH = 8_192;
    /// So many wait to be forgotten, about 100 bytes each; what is more is found by the next collection.
    private static final int MAX_FREE = 100_000;

    /// Starts the name of an internal pin.
    private static final String INTERNAL = "\0";

    private final BlockStore store;
    private final References references;
    /// Whether there may be counted nodes that nothing refers to: an operation was cut short, now or by the last stop.
    private volatile boolean hasFree = true;

    Pins(BlockStore store, References references) {
        this.store = store;
        this.references = references;
    }

    /// Keeps a root, and if wanted all that is below it. What is not here is taken from the source. All is on the disk
    /// when this returns.
    ///
    /// The same root pinned again gets the new name, and a direct pin can become recursive.
    /// CIDs of version 0 and 1 are roots of their own.
    ///
    /// @param name for people; may be empty; at most [#MAX_NAME] characters
    /// @throws IOException if a block cannot be had, is malformed or has an unknown codec, if there is no room,
    ///     or if a direct pin would replace a recursive one; nothing changes then
    public void add(Cid root, String name, boolean recursive, BlockSource source) throws IOException {
        if (name.startsWith(INTERNAL)
                || references.pin(root).filter(Pins::isInternal).isPresent()) {
            throw new IllegalArgumentException("The pin on %s or its name is reserved for the node.".formatted(root));
        }
        store(root, name, recursive, source);
    }

    /// Adds a recursive pin that the other methods neither show nor remove.
    ///
    /// @param owner the part of the node that needs it
    public void addInternal(String owner, Cid root, BlockSource source) throws IOException {
        store(root, INTERNAL + owner, true, source);
    }

    /// The roots of an owner's internal pins.
    public List<Cid> internal(String owner) {
        List<Cid> roots = new ArrayList<>();
        references.forEachPin(pin -> !pin.name().equals(INTERNAL + owner) || roots.add(pin.root()));
        return roots;
    }

    /// The owners with this prefix that have internal pins, in order.
    public SortedSet<String> internalOwners(String prefix) {
        SortedSet<String> owners = new TreeSet<>();
        forEachInternal(prefix, (owner, _) -> owners.add(owner));
        return owners;
    }

    /// Shows the owner and the root of each internal pin whose owner has this prefix.
    public void forEachInternal(String prefix, BiConsumer<String, Cid> visitor) {
        references.forEachPin(pin -> {
            if (pin.name().startsWith(INTERNAL + prefix)) {
                visitor.accept(pin.name().substring(INTERNAL.length()), pin.root());
            }
            return true;
        });
    }

    /// Whether the root has an internal pin.
    public boolean hasInternal(Cid root) {
        return references.pin(root).filter(Pins::isInternal).isPresent();
    }

    /// Removes an internal pin, if the root has one.
    public void removeInternal(Cid root) {
        remove(root, references.pin(root).filter(Pins::isInternal));
    }

    private static boolean isInternal(Pin pin) {
        return pin.name().startsWith(INTERNAL);
    }

    private void store(Cid root, String name, boolean recursive, BlockSource source) throws IOException {
        if (name.length() > MAX_NAME) {
            throw new IllegalArgumentException(
                    "A pin name of %,d characters exceeds the limit of %d".formatted(name.length(), MAX_NAME));
        }
        var pin = new Pin(root, name, recursive);
        List<Cid> targets = targets(pin);
        if (recursive) {
            Nodes.requireKnown(root);
        }
        references.checkSame(pin);
        boolean isPinned = false;
        try (Hold hold = store.hold()) {
            var walk = new Walk(store, references, hold, source);
            while (!isPinned) {
                // Something may be unpinned that this one shares, between the walk and the pin.
                isPinned = bring(pin, targets, walk) && references.pin(pin, targets, walk.ready());
            }
        } finally {
            hasFree |= !isPinned;
        }
    }

    private static boolean bring(Pin pin, List<Cid> targets, Walk walk) throws IOException {
        if (pin.recursive()) {
            return walk.run(targets);
        }
        walk.bring(List.of(pin.root()));
        return true;
    }

    static List<Cid> targets(Pin pin) throws IOException {
        if (pin.recursive()) {
            return Nodes.at(pin.root());
        }
        return Nodes.isInline(pin.root())
                ? List.of()
                : List.of(Nodes.leaf(pin.root().hash()));
    }

    /// Lets a root go. What only it kept is removed by the next collection.
    ///
    /// @return whether it was pinned
    /// @throws StorageException if it cannot be written: it is pinned then
    public boolean remove(Cid root) {
        return remove(root, of(root));
    }

    private boolean remove(Cid root, Optional<Pin> pin) {
        if (pin.isEmpty()) {
            return false;
        }
        Optional<List<Cid>> free;
        try {
            free = references.unpin(root);
        } catch (IOException e) {
            throw new StorageException("%s was not unpinned: %s".formatted(root, e.getMessage()), e);
        }
        store.released();
        try {
            forget(free.orElse(List.of()));
        } catch (IOException | StorageException e) {
            LOG.log(Level.WARNING, "the next garbage collection will find the unpinned blocks: {0}", e.getMessage());
        }
        return free.isPresent();
    }

    /// Forgets nodes to which nothing refers, and those below them to which nothing else does. Those whose links cannot
    /// be read stay counted until they can.
    private void forget(List<Cid> nodes) throws IOException {
        Deque<Cid> free = new ArrayDeque<>(nodes);
        boolean isDone = false;
        try {
            while (!free.isEmpty()) {
                for (Cid node : references.forget(batch(free))) {
                    if (free.size() < MAX_FREE) {
                        free.push(node);
                    } else {
                        hasFree = true;
                    }
                }
            }
            isDone = true;
        } finally {
            hasFree |= !isDone;
        }
    }

    /// Reads the next free nodes, and below them those that seem to be free when these are forgotten.
    private Collection<References.Linked> batch(Deque<Cid> free) throws IOException {
        Map<Cid, References.Linked> batch = new LinkedHashMap<>();
        Deque<Cid> next = new ArrayDeque<>();
        int links = 0;
        while (links < BATCH && !(next.isEmpty() && free.isEmpty())) {
            Cid node = next.isEmpty() ? free.pop() : next.pop();
            Optional<Block> block = batch.containsKey(node) ? Optional.empty() : store.get(node);
            if (block.isPresent()) {
                var linked = new References.Linked(node, Nodes.below(block.get()));
                batch.put(node, linked);
                links += linked.links().size() + 1;
                linked.links().stream().filter(references::isReferredToOnce).forEach(next::push);
            } else {
                hasFree |= !batch.containsKey(node);
            }
        }
        return batch.values();
    }

    /// Forgets what operations left that were cut short.
    void forgetFree() throws IOException {
        if (!hasFree) {
            return;
        }
        hasFree = false;
        List<Cid> free = new ArrayList<>();
        references.forEachFree(node -> {
            if (store.isHeld(node)) {
                hasFree = true;
            } else {
                free.add(node);
            }
            return free.size() < MAX_FREE;
        });
        hasFree |= free.size() == MAX_FREE;
        forget(free);
    }

    public Optional<Pin> of(Cid root) {
        return references.pin(root).filter(pin -> !isInternal(pin));
    }

    /// Shows each pin until told to stop, without reading blocks. Pins that come or go meanwhile may be shown or not.
    ///
    /// @param visitor returns whether to continue
    public void forEach(Predicate<Pin> visitor) {
        references.forEachPin(pin -> isInternal(pin) || visitor.test(pin));
    }

    /// The recursive pins whose root has a codec with unknown links. An older version accepted them, and they keep
    /// only that block.
    public List<Cid> withUnknownLinks() {
        List<Cid> roots = new ArrayList<>();
        forEach(pin -> {
            if (pin.recursive() && !Links.areKnown(pin.root())) {
                roots.add(pin.root());
            }
            return true;
        });
        return roots;
    }

    /// Whether a block is pinned, or below a recursive pin. Costs one look, however many pins there are.
    public boolean isKept(Cid any) {
        return references.isReferredTo(any.hash());
    }
}
