package network.mycelium.ipfs.replication.list;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.ipfs.replication.list.Wanted.Origin;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.libp2p.multiformats.Cid;

/// What this node tells of itself, and the pages that this makes. One thread at a time.
///
/// A node that lost its pages, or has old ones from a backup, hears its newer ones from others. These hold then, with
/// what was said since its start; what it keeps it knows better itself.
public final class OwnPages {
    /// What was said since the start and is remembered for such a case.
    private static final int REMEMBERED = 10_000;

    private static final class Part {
        final Map<Cid, Wanted> wanted = new LinkedHashMap<>();
        final Map<Cid, Held> held = new LinkedHashMap<>();
        final Set<Unpin> unpins = new LinkedHashSet<>();
        Page told;
        long sequence;

        Page next(int number, Optional<Space> space) {
            return new Page(number, sequence + 1, wanted, held, space, List.copyOf(unpins));
        }
    }

    private final Map<Integer, Part> parts = new TreeMap<>();
    private final Map<Cid, Optional<Wanted>> said = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Cid, Optional<Wanted>> eldest) {
            return size() > REMEMBERED;
        }
    };
    /// Tombstones that were issued since the start.
    private final Set<Unpin> issued = new LinkedHashSet<>();

    private Optional<Space> space = Optional.empty();

    private Part part(Cid root) {
        return parts.computeIfAbsent(Page.numberOf(root), number -> new Part());
    }

    /// @throws IllegalStateException if this node tells of as many as it can
    public void want(Cid root, Wanted wanted) {
        Part part = part(root);
        if (part.wanted.size() >= Page.MAX_WANTED && !part.wanted.containsKey(root)) {
            throw new IllegalStateException(
                    "This node has reached its limit of about %d pins: put files into directories and pin those"
                            .formatted(Page.MAX_WANTED * Page.SPACE));
        }
        part.wanted.put(root, wanted);
        said.put(root, Optional.of(wanted));
    }

    /// Lists a pin of this member, in place of an earlier or an inherited one.
    ///
    /// @throws IllegalStateException as [#want]
    public void pin(Cid root, StorageClass storage, long bytes) {
        want(root, new Wanted(storage, bytes, part(root).sequence + 1, List.of()));
    }

    /// Whether this member has a pin of its own on a root.
    public boolean hasPin(Cid root) {
        return wanted(root).filter(wish -> !wish.isInherited()).isPresent();
    }

    public Optional<Wanted> wanted(Cid root) {
        return Optional.ofNullable(part(root).wanted.get(root));
    }

    /// Continues the pin of a departed member. Does nothing if this member has its own, or the page is full.
    void inherit(Cid root, Wanted wish) {
        Part part = part(root);
        Wanted before = part.wanted.get(root);
        if (before == null ? part.wanted.size() >= Page.MAX_WANTED : !before.isInherited()) {
            return;
        }
        Set<Origin> origins = new LinkedHashSet<>(before == null ? List.of() : before.inherited());
        int known = origins.size();
        origins.addAll(wish.inherited());
        int listed = part.wanted.values().stream()
                .mapToInt(other -> other.inherited().size())
                .sum();
        if (origins.size() > known && listed + origins.size() - known <= Page.MAX_ORIGINS) {
            StorageClass storage =
                    before == null ? wish.storage() : before.storage().orHigher(wish.storage());
            long bytes = Math.max(wish.bytes(), before == null ? 0 : before.bytes());
            want(root, new Wanted(storage, bytes, 0, List.copyOf(origins)));
        }
    }

    /// Issues all of these tombstones, or none.
    ///
    /// @return false if the page has no room for them
    boolean unpin(List<Unpin> more) {
        Set<Unpin> unpins = spacePart().unpins;
        if (unpins.size() + more.stream().filter(one -> !unpins.contains(one)).count() > Page.MAX_UNPINS) {
            return false;
        }
        unpins.addAll(more);
        issued.addAll(more);
        return true;
    }

    void removeUnpins(Predicate<Unpin> which) {
        spacePart().unpins.removeIf(which);
        issued.retainAll(spacePart().unpins);
    }

    private Part spacePart() {
        return parts.computeIfAbsent(Page.SPACE, number -> new Part());
    }

    public boolean wants(Cid root) {
        return part(root).wanted.containsKey(root);
    }

    /// @return whether it was wanted
    public boolean forget(Cid root) {
        said.put(root, Optional.empty());
        return part(root).wanted.remove(root) != null;
    }

    /// Whether one more replica can be told of.
    public boolean hasPlace(Cid root) {
        return part(root).held.size() < Page.MAX_HELD;
    }

    /// @return whether it can be told; if not, nobody counts on it
    public boolean hold(Cid root, Held held) {
        boolean told = part(root).held.containsKey(root) || hasPlace(root);
        if (told) {
            part(root).held.put(root, held);
        }
        return told;
    }

    /// It is not here any more. Who pinned it and then did not want it here wants it nowhere.
    ///
    /// @return whether a user had pinned it here
    public boolean drop(Cid root) {
        Held before = part(root).held.remove(root);
        boolean pinned = before != null && before.pinned();
        if (pinned && hasPin(root)) {
            forget(root);
        }
        return pinned;
    }

    public void space(Space now) {
        space = Optional.of(now);
        spacePart();
    }

    /// Takes a page of this node that comes from the disk or from others.
    public void recover(Page page) {
        Part part = parts.computeIfAbsent(page.number(), number -> new Part());
        if (page.sequence() < part.sequence || page.equals(part.told)) {
            return;
        }
        part.sequence = page.sequence();
        part.told = page;
        part.wanted.clear();
        part.wanted.putAll(page.wanted());
        if (page.number() == Page.SPACE) {
            part.unpins.clear();
            Stream.concat(issued.stream(), page.unpins().stream())
                    .distinct()
                    .limit(Page.MAX_UNPINS)
                    .forEach(part.unpins::add);
        }
        said.forEach((root, wanted) -> {
            if (Page.numberOf(root) == page.number()) {
                wanted.ifPresentOrElse(wish -> part.wanted.put(root, wish), () -> part.wanted.remove(root));
            }
        });
    }

    /// The pages that say something else than those before, each with the next sequence. They count as told.
    public List<Page> changed() {
        return changed(true);
    }

    /// @param synced false while another member may have later pages of this node. A page with a higher sequence would
    ///     replace those and end their pins, so a change of the replicas alone waits
    public List<Page> changed(boolean synced) {
        List<Page> changed = new ArrayList<>();
        parts.forEach((number, part) -> {
            if (number == Page.SPACE && space.isEmpty()) {
                return;
            }
            Page next = part.next(number, number == Page.SPACE ? space : Optional.empty());
            boolean nothing = part.told == null
                    && part.wanted.isEmpty()
                    && part.held.isEmpty()
                    && next.space().isEmpty();
            boolean waits = !synced
                    && number != Page.SPACE
                    && next.wanted().equals(part.told == null ? Map.of() : part.told.wanted());
            if (!nothing && !waits && (part.told == null || !next.saysAs(part.told))) {
                part.told = next;
                part.sequence++;
                changed.add(next);
            }
        });
        return changed;
    }
}
