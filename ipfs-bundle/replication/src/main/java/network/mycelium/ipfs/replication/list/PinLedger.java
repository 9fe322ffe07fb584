package network.mycelium.ipfs.replication.list;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.ipfs.replication.list.Wanted.Origin;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Decides how long a pin lasts. It ends when its owner or an operator removes it, and by nothing else. When the owner
/// departs, each node that stores the content copies the pin into its own page. Not thread-safe.
public final class PinLedger {
    private final PeerId self;
    private final Pages pages;
    private final OwnPages own;
    private final Roster roster;

    public PinLedger(PeerId self, Pages pages, OwnPages own, Roster roster) {
        this.self = self;
        this.pages = pages;
        this.own = own;
        this.roster = roster;
    }

    /// Applies the tombstones whose signers may issue them. Call it when pages or members have changed.
    public void refresh() {
        Set<Unpin> valid = new HashSet<>();
        pages.unpins()
                .forEach((signer, unpins) ->
                        unpins.stream().filter(unpin -> mayIssue(signer, unpin)).forEach(valid::add));
        pages.honour(valid);
    }

    private boolean mayIssue(PeerId signer, Unpin unpin) {
        PeerId owner = unpin.origin().owner();
        return unpin.root().isEmpty()
                ? roster.isOperator(signer) && roster.isRevoked(owner)
                : roster.isOperator(signer) || roster.currentKey(owner).equals(signer);
    }

    /// The departed members whose pages are still here.
    public Set<PeerId> departed() {
        return pages.owners().stream()
                .filter(owner -> !owner.equals(self) && roster.hasDeparted(owner))
                .collect(Collectors.toSet());
    }

    /// Whether the pages of another present member are here.
    public boolean hasOthers() {
        return pages.owners().stream().anyMatch(owner -> !owner.equals(self) && !roster.hasDeparted(owner));
    }

    /// Inherits the pins of departed members, and removes the entries and tombstones that are obsolete.
    ///
    /// @param stored whether this node has a root, or is fetching it
    public void settle(Predicate<Cid> stored) {
        Set<PeerId> departed = departed();
        pages.unpins().forEach((signer, unpins) -> {
            if (departed.contains(signer) && roster.currentKey(signer).equals(self)) {
                own.unpin(unpins);
            }
        });
        refresh();
        for (Root listed : pages.listed()) {
            Root root = pages.root(listed.cid());
            own.wanted(root.cid()).ifPresent(mine -> prune(root, mine, stored));
            root.wanted().forEach((signer, wish) -> {
                if (departed.contains(signer) && stored.test(root.cid())) {
                    own.inherit(root.cid(), wish.from(bequeathed(root, signer, wish)));
                }
            });
        }
        own.removeUnpins(unpin -> !isNeeded(unpin, departed));
    }

    /// An origin that only the departed member names is charged to that member. Otherwise it could hide its own pins
    /// behind another name.
    private static List<Origin> bequeathed(Root root, PeerId signer, Wanted wish) {
        return wish.origins(signer).stream()
                .map(origin -> root.wanted().entrySet().stream()
                                        .filter(other -> !other.getKey().equals(signer))
                                        .anyMatch(other -> origins(other).anyMatch(origin::equals))
                                || !wish.isInherited()
                        ? origin
                        : new Origin(signer, 0))
                .distinct()
                .toList();
    }

    private static Stream<Origin> origins(Map.Entry<PeerId, Wanted> entry) {
        return entry.getValue().origins(entry.getKey()).stream();
    }

    private void prune(Root root, Wanted mine, Predicate<Cid> stored) {
        Optional<Wanted> valid = pages.uncancelled(root.cid(), self, mine);
        if (!mine.isInherited()) {
            // While the local pin exists, the cancelled entry keeps it from being published as a new pin.
            if (valid.isEmpty() && !stored.test(root.cid())) {
                own.forget(root.cid());
            }
            return;
        }
        List<Origin> left = valid.stream()
                .flatMap(wish -> wish.inherited().stream())
                .filter(origin -> !hasReturned(root, origin.owner()))
                .toList();
        if (left.isEmpty()) {
            own.forget(root.cid());
        } else if (!left.equals(mine.inherited())) {
            own.want(root.cid(), mine.from(left));
        }
    }

    /// Whether the owner is back, as after a renewal of its certificate, and lists the pin itself again.
    private boolean hasReturned(Root root, PeerId owner) {
        Wanted wish = root.wanted().get(owner);
        return wish != null && !wish.isInherited() && !roster.hasDeparted(owner);
    }

    /// A tombstone also waits for the last replica: a node that was away would inherit the pin from its old pages.
    private boolean isNeeded(Unpin unpin, Set<PeerId> departed) {
        if (unpin.root().isEmpty()) {
            return roster.isRevoked(unpin.origin().owner());
        }
        Root listed = pages.listed(unpin.root().get());
        return listed.origins().contains(unpin.origin())
                || pages.root(listed.cid()).wanted().isEmpty()
                        && listed.held().entrySet().stream()
                                .anyMatch(held -> !held.getValue().pinned() && !departed.contains(held.getKey()));
    }

    /// Forgets the pages of the departed members whose pins have all been inherited or removed. A pin that nobody can
    /// inherit stays listed, so that it is reported as unavailable. Publish this node's pages first.
    ///
    /// @return whether any pages were forgotten
    public boolean forgetDeparted(Predicate<Cid> stored) {
        Set<PeerId> departed = departed();
        Set<PeerId> done = new HashSet<>(departed);
        for (Root root : departed.isEmpty() ? List.<Root>of() : pages.roots()) {
            Set<PeerId> signers = root.wanted().keySet();
            if (signers.stream().anyMatch(done::contains)
                    && (departed.containsAll(signers)
                            || stored.test(root.cid())
                                    && !pages.listed(root.cid()).wanted().containsKey(self))) {
                done.removeAll(signers);
            }
        }
        pages.forget(done::contains);
        return !done.isEmpty();
    }

    /// Whether nobody pins a replica any more. That is known only from the page of the member for which it was fetched,
    /// or after that member has departed.
    public boolean isUnpinned(Cid root, PeerId fetchedFor) {
        return pages.root(root).wanted().isEmpty()
                && (roster.hasDeparted(fetchedFor)
                        || pages.page(fetchedFor, Page.numberOf(root)).isPresent());
    }

    /// Removes this member's pin, also one that it made under a former key.
    ///
    /// @return whether it had one
    /// @throws IllegalStateException if this node's page has no room for the tombstones
    public boolean unpinOwn(Cid root) {
        boolean listed = own.hasPin(root) && own.forget(root);
        List<Unpin> unpins =
                tombstones(root, origin -> roster.currentKey(origin.owner()).equals(self));
        issue(unpins);
        return listed || !unpins.isEmpty();
    }

    /// Removes the pins of all members on a root.
    ///
    /// @throws IllegalStateException if this node is no operator, or its page has no room for the tombstones
    public void unpinAll(Cid root) {
        requireOperator();
        issue(tombstones(root, origin -> true));
        if (own.wants(root)) {
            own.forget(root);
        }
    }

    /// Removes all pins that a revoked member made under these keys.
    ///
    /// @throws IllegalStateException as [#unpinAll], or if the member is not revoked
    public void unpinRevoked(Collection<PeerId> keys) {
        requireOperator();
        if (!keys.stream().allMatch(roster::isRevoked)) {
            throw new IllegalStateException("The member is not revoked. Run `network revoke` first.");
        }
        issue(keys.stream().map(Unpin::allOf).toList());
    }

    private void requireOperator() {
        if (!roster.isOperator(self)) {
            throw new IllegalStateException(
                    "Only an operator can remove the pins of other members. Run this on an operator's node.");
        }
    }

    /// This node's own entry needs none, because it is simply removed.
    private List<Unpin> tombstones(Cid root, Predicate<Origin> which) {
        return pages.root(root).wanted().entrySet().stream()
                .filter(entry ->
                        !entry.getKey().equals(self) || entry.getValue().isInherited())
                .flatMap(PinLedger::origins)
                .filter(which)
                .distinct()
                .map(origin -> Unpin.of(root, origin))
                .toList();
    }

    private void issue(List<Unpin> unpins) {
        if (unpins.isEmpty() || own.unpin(unpins)) {
            return;
        }
        Set<PeerId> named = new HashSet<>(pages.owners());
        pages.listed().forEach(root -> root.origins().forEach(origin -> named.add(origin.owner())));
        own.removeUnpins(unpin ->
                unpin.root().isEmpty() && !named.contains(unpin.origin().owner()));
        if (!own.unpin(unpins)) {
            throw new IllegalStateException(("%d removed pins are still in the lists of other members, which is the"
                            + " limit. Revoke the members that are gone for good, then try again.")
                    .formatted(Page.MAX_UNPINS));
        }
    }
}
