package network.mycelium.ipfs.replication.list;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.mycelium.ipfs.replication.list.Wanted.Origin;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// The newest pages of all members, and what follows from them. In whatever order pages come, the same set of them
/// gives the same list. One thread at a time.
public final class Pages {
    /// What became of a page.
    public enum Taken {
        NEWS,
        /// It, or a newer one, is there.
        KNOWN,
        /// Its owner tells too much. The version is remembered, so that it is not asked for again.
        REFUSED
    }

    /// @param page null if it was refused
    /// @param envelope as it was signed; empty if it was refused
    private record Kept(Version version, Page page, byte[] envelope) {}

    private final Map<PeerId, TreeMap<Integer, Kept>> owners = new HashMap<>();
    private final Map<Cid, Root> roots = new HashMap<>();
    private Set<Unpin> honoured = Set.of();

    /// @param bytes the page as it was signed
    /// @param envelope around it
    /// @param budget how many bytes the envelopes of this owner may have together
    public Taken take(PeerId owner, Page page, byte[] bytes, byte[] envelope, long budget) {
        Map<Integer, Kept> pages = owners.computeIfAbsent(owner, peer -> new TreeMap<>());
        Kept before = pages.get(page.number());
        Version version = Version.of(page, bytes);
        if (before != null && !version.isAfter(before.version)) {
            return Taken.KNOWN;
        }
        long others = pages.entrySet().stream()
                .filter(entry -> entry.getKey() != page.number())
                .mapToLong(entry -> entry.getValue().envelope.length)
                .sum();
        if (before != null) {
            undo(owner, before);
        }
        if (others + envelope.length > budget) {
            pages.put(page.number(), new Kept(version, null, new byte[0]));
            return Taken.REFUSED;
        }
        pages.put(page.number(), new Kept(version, page, envelope));
        page.wanted().forEach((root, wanted) -> change(root, listed(root).wanted(owner, wanted)));
        page.held().forEach((root, held) -> change(root, listed(root).held(owner, held)));
        return Taken.NEWS;
    }

    private void undo(PeerId owner, Kept before) {
        if (before.page != null) {
            before.page
                    .wanted()
                    .keySet()
                    .forEach(root -> change(root, listed(root).wanted(owner, null)));
            before.page
                    .held()
                    .keySet()
                    .forEach(root -> change(root, listed(root).held(owner, null)));
        }
    }

    /// Forgets all that some owners told.
    public void forget(Predicate<PeerId> who) {
        for (PeerId owner : owners.keySet().stream().filter(who).toList()) {
            owners.remove(owner).values().forEach(page -> undo(owner, page));
        }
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
        owners.keySet().forEach(owner -> page(owner, Page.SPACE).ifPresent(page -> all.put(owner, page.unpins())));
        return all;
    }

    Set<PeerId> owners() {
        return Set.copyOf(owners.keySet());
    }

    /// The page in which an owner would tell of a root, if one is known.
    public Optional<Page> page(PeerId owner, int number) {
        return Optional.ofNullable(owners.get(owner))
                .map(pages -> pages.get(number))
                .map(Kept::page);
    }

    /// A page as its owner signed it, if it is known.
    public Optional<byte[]> envelope(PeerId owner, int number) {
        return Optional.ofNullable(owners.get(owner))
                .map(pages -> pages.get(number))
                .filter(kept -> kept.page != null)
                .map(Kept::envelope);
    }

    /// What nodes have for replicas, by their own words.
    public Map<PeerId, Space> spaces() {
        Map<PeerId, Space> all = new HashMap<>();
        owners.keySet()
                .forEach(owner ->
                        page(owner, Page.SPACE).flatMap(Page::space).ifPresent(space -> all.put(owner, space)));
        return all;
    }

    /// A sum over the pages of each owner: who has the same sums has the same pages.
    public Map<PeerId, Long> sums() {
        Map<PeerId, Long> sums = new HashMap<>();
        owners.forEach((owner, pages) -> sums.put(
                owner,
                pages.values().stream().mapToLong(kept -> kept.version.hash()).sum()));
        return sums;
    }

    /// Which pages of an owner are here, or were refused.
    public Map<Integer, Version> versions(PeerId owner) {
        Map<Integer, Version> versions = new TreeMap<>();
        owners.getOrDefault(owner, new TreeMap<>()).forEach((number, kept) -> versions.put(number, kept.version));
        return versions;
    }

    /// Pages that somebody lacks: newer ones, and others of the same sequence, of which their owner wants to know.
    ///
    /// @param has the peer's page versions, by owner
    /// @param bytes how much may be given at once; at least one page is
    public List<byte[]> newer(Map<PeerId, Map<Integer, Version>> has, int bytes) {
        List<byte[]> given = new ArrayList<>();
        long size = 0;
        for (Map.Entry<PeerId, Map<Integer, Version>> one : has.entrySet()) {
            for (Map.Entry<Integer, Kept> page :
                    owners.getOrDefault(one.getKey(), new TreeMap<>()).entrySet()) {
                Kept kept = page.getValue();
                Version theirs = one.getValue().get(page.getKey());
                boolean wanted = theirs == null
                        || kept.version.sequence() > theirs.sequence()
                        || kept.version.sequence() == theirs.sequence() && kept.version.hash() != theirs.hash();
                if (kept.page != null && wanted) {
                    size += kept.envelope.length;
                    if (size > bytes && !given.isEmpty()) {
                        return given;
                    }
                    given.add(kept.envelope);
                }
            }
        }
        return given;
    }

    /// All envelopes, as they are to be kept over a restart.
    public List<byte[]> envelopes() {
        return owners.values().stream()
                .flatMap(pages -> pages.values().stream())
                .filter(kept -> kept.page != null)
                .map(Kept::envelope)
                .toList();
    }
}
