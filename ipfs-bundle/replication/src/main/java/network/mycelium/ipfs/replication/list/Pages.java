package network.mycelium.ipfs.replication.list;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.ipfs.replication.list.Wanted.Origin;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.records.SignedRecords;
import network.mycelium.support.records.SignedRecords.Verdict;

/// The newest pages of all members, and what follows from them. In whatever order pages come, the same set of them
/// gives the same list. One thread at a time.
public final class Pages {
    private record Key(PeerId owner, int number) implements Comparable<Key> {
        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::owner).thenComparingInt(Key::number);

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    /// @param page null if it exceeded the budget; its version is remembered, so that it is not requested again
    /// @param envelope as it was signed; empty if there is no page
    private record Kept(Key key, Version version, Page page, byte[] envelope)
            implements SignedRecords.Entry<PeerId, Key, Kept> {
        Kept(PeerId owner, Page page, byte[] bytes, byte[] envelope) {
            this(new Key(owner, page.number()), Version.of(page, bytes), page, envelope);
        }

        @Override
        public PeerId author() {
            return key.owner;
        }

        @Override
        public boolean covers(Kept other) {
            return !other.version.isAfter(version);
        }

        @Override
        public long size() {
            return envelope.length;
        }
    }

    /// New pages of each member: 20 a second, and twice its whole list at once.
    private final SignedRecords<PeerId, Key, Kept> records =
            new SignedRecords<PeerId, Key, Kept>().limitRate(20, 2 * (Page.SPACE + 1));

    private final Map<Cid, Root> roots = new HashMap<>();
    private Set<Unpin> honoured = Set.of();

    /// @param bytes the page as it was signed
    /// @param envelope around it
    /// @param budget how many bytes the envelopes of this owner may have together
    public Verdict take(PeerId owner, Page page, byte[] bytes, byte[] envelope, long budget) {
        var kept = new Kept(owner, page, bytes, envelope);
        return apply(kept, records.check(kept, budget));
    }

    /// Like [#take], within the owner's rate limit.
    ///
    /// @param now in milliseconds of a monotonic clock
    public Verdict receive(PeerId owner, Page page, byte[] bytes, byte[] envelope, long budget, long now) {
        var kept = new Kept(owner, page, bytes, envelope);
        return apply(kept, records.admit(kept, budget, now));
    }

    private Verdict apply(Kept kept, Verdict verdict) {
        if (verdict == Verdict.NEW) {
            replace(kept);
            kept.page
                    .wanted()
                    .forEach((root, wanted) -> change(root, listed(root).wanted(kept.author(), wanted)));
            kept.page.held().forEach((root, held) -> change(root, listed(root).held(kept.author(), held)));
        } else if (verdict == Verdict.TOO_LARGE) {
            replace(new Kept(kept.key, kept.version, null, new byte[0]));
        }
        return verdict;
    }

    private void replace(Kept kept) {
        records.get(kept.key).ifPresent(this::undo);
        records.put(kept);
    }

    private void undo(Kept old) {
        if (old.page != null) {
            old.page.wanted().keySet().forEach(root -> change(root, listed(root).wanted(old.author(), null)));
            old.page.held().keySet().forEach(root -> change(root, listed(root).held(old.author(), null)));
        }
    }

    /// Forgets all that some owners told.
    public void forget(Predicate<PeerId> who) {
        records.removeIf(kept -> who.test(kept.author())).forEach(this::undo);
    }

    private void change(Cid cid, Root root) {
        if (root.wanted().isEmpty() && root.held().isEmpty()) {
            roots.remove(cid);
        } else {
            roots.put(cid, root);
        }
    }

    /// What is listed of a root, without the pins that were removed by tombstones.
    public Root root(Cid cid) {
        return uncancelled(listed(cid));
    }

    /// The same for all roots.
    public List<Root> roots() {
        return roots.values().stream().map(this::uncancelled).toList();
    }

    Root listed(Cid cid) {
        Root known = roots.get(cid);
        return known == null ? new Root(cid, Map.of(), Map.of()) : known;
    }

    List<Root> listed() {
        return List.copyOf(roots.values());
    }

    private Root uncancelled(Root root) {
        if (honoured.isEmpty()) {
            return root;
        }
        Map<PeerId, Wanted> left = new HashMap<>();
        root.wanted()
                .forEach((signer, wish) ->
                        uncancelled(root.cid(), signer, wish).ifPresent(valid -> left.put(signer, valid)));
        return new Root(root.cid(), left, root.held());
    }

    /// What the tombstones leave of an entry.
    Optional<Wanted> uncancelled(Cid root, PeerId signer, Wanted wish) {
        List<Origin> left = wish.origins(signer).stream()
                .filter(origin ->
                        !honoured.contains(Unpin.of(root, origin)) && !honoured.contains(Unpin.allOf(origin.owner())))
                .toList();
        return left.isEmpty() || honoured.contains(Unpin.allOf(signer))
                ? Optional.empty()
                : Optional.of(wish.isInherited() ? wish.from(left) : wish);
    }

    void honour(Set<Unpin> unpins) {
        honoured = unpins;
    }

    /// The tombstones by their signers, whether or not these may issue them.
    Map<PeerId, List<Unpin>> unpins() {
        Map<PeerId, List<Unpin>> all = new HashMap<>();
        records.authors().forEach(owner -> page(owner, Page.SPACE).ifPresent(page -> all.put(owner, page.unpins())));
        return all;
    }

    Set<PeerId> owners() {
        return Set.copyOf(records.authors());
    }

    /// The page in which an owner would tell of a root, if one is known.
    public Optional<Page> page(PeerId owner, int number) {
        return records.get(new Key(owner, number)).map(Kept::page);
    }

    /// A page as its owner signed it, if it is known.
    public Optional<byte[]> envelope(PeerId owner, int number) {
        return records.get(new Key(owner, number))
                .filter(kept -> kept.page != null)
                .map(Kept::envelope);
    }

    /// What nodes have for replicas, by their own words.
    public Map<PeerId, Space> spaces() {
        Map<PeerId, Space> all = new HashMap<>();
        records.authors()
                .forEach(owner ->
                        page(owner, Page.SPACE).flatMap(Page::space).ifPresent(space -> all.put(owner, space)));
        return all;
    }

    /// A sum over the pages of each owner: who has the same sums has the same pages.
    public Map<PeerId, Long> sums() {
        return records.stream().collect(Collectors.toMap(Kept::author, kept -> kept.version.hash(), Long::sum));
    }

    private Stream<Kept> of(PeerId owner) {
        return records.keys().subSet(new Key(owner, 0), true, new Key(owner, Page.SPACE), true).stream()
                .flatMap(key -> records.get(key).stream());
    }

    /// Which pages of an owner are here, or were refused.
    public Map<Integer, Version> versions(PeerId owner) {
        Map<Integer, Version> versions = new TreeMap<>();
        of(owner).forEach(kept -> versions.put(kept.key.number, kept.version));
        return versions;
    }

    /// Pages that somebody lacks: newer ones, and others of the same sequence, of which their owner wants to know.
    ///
    /// @param has the peer's page versions, by owner
    /// @param bytes how much may be given at once
    public List<byte[]> newer(Map<PeerId, Map<Integer, Version>> has, int bytes) {
        Stream<byte[]> lacking = has.keySet().stream()
                .flatMap(this::of)
                .filter(kept -> kept.page != null
                        && isLacking(kept.version, has.get(kept.author()).get(kept.key.number)))
                .map(Kept::envelope);
        return SignedRecords.page(lacking, envelope -> envelope.length, bytes);
    }

    private static boolean isLacking(Version mine, Version theirs) {
        return theirs == null || (mine.sequence() >= theirs.sequence() && !mine.equals(theirs));
    }

    /// All envelopes, as they are to be kept over a restart.
    public List<byte[]> envelopes() {
        return records.stream()
                .filter(kept -> kept.page != null)
                .map(Kept::envelope)
                .toList();
    }
}
