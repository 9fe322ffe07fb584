package network.mycelium.component.director.instance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.mycelium.component.Directive;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Placement;
import network.mycelium.component.director.state.Pin;
import network.mycelium.component.director.state.StateView;

/// On which nodes all instances run: worked out from the directives and from what members say of themselves, and so
/// alike on every node that heard the same.
///
/// Instances with a higher priority choose first, by their needs and the remaining capacity. Those of equal priority
/// keep what they have before any of them gets more. A member keeps an instance unless a more important one needs the
/// capacity or another member is clearly better, and few such moves run at a time. An instance with data is placed
/// first in its class, and only where that data is. A node gets a second replica only if no other node can take it.
///
/// Older versions know one replica on a node, and only one layout. While a member runs such a version, all that it
/// knows is placed first, exactly as it does, and the rest takes the remaining capacity of the newer members.
public final class InstancePlacement {
    private static final int MAX_MOVES = 8;
    /// Of so many members one more moves at a time.
    private static final int MEMBERS_A_MOVE = 8;

    private final List<Site> sites;
    private final Map<String, PlacementRequest> wishes = new TreeMap<>();
    private final Map<String, Site> byPeer = new HashMap<>();

    /// The requests of each signed directive, by its key: one, or one for each ordinal.
    private final Map<String, List<PlacementRequest>> signed = new HashMap<>();

    /// For each instance with replicated data, the only nodes that may have it.
    private final Map<String, List<Site>> withCopies = new HashMap<>();
    /// Those of these instances for which a selected node could get a copy.
    private final Set<String> movable = new HashSet<>();

    private final DataGroups groups;
    private final SharedDataNodes shared;

    /// Of instances that have stored nothing yet.
    public InstancePlacement(Collection<Directive> instances, Collection<LiveMember> living) {
        this(instances, living, StateView.EMPTY);
    }

    /// @param instances directives of instances
    /// @param living who counts as living
    public InstancePlacement(Collection<Directive> instances, Collection<LiveMember> living, StateView state) {
        List<LiveMember> offering = living.stream()
                .filter(one -> !one.state().offer().isNone())
                .sorted(Comparator.comparing(LiveMember::peer))
                .toList();
        boolean isMixed = offering.stream().anyMatch(one -> one.state().offer().legacy());
        sites = offering.stream()
                .map(one -> new Site(one, isMixed ? Reserved.MAX_INSTANCES_MIXED : Reserved.MAX_INSTANCES))
                .toList();
        sites.forEach(site -> byPeer.put(site.member.peer(), site));
        groups = new DataGroups(instances, state);
        List<Directive> expanded =
                instances.stream().flatMap(one -> Ordinals.expand(one).stream()).toList();
        shared = new SharedDataNodes(expanded, state, living);
        expanded.forEach(one -> request(one, state));
        Predicate<PlacementRequest> isFirst =
                wish -> !isMixed || wish.directive.spread().layout() == ReplicaLayout.SPREAD;
        place(isFirst, !isMixed);
        rebalance(wishes.values().stream().filter(isFirst).toList());
        if (isMixed) {
            place(isFirst.negate(), true);
        }
    }

    private void request(Directive directive, StateView state) {
        List<PlacementRequest> siblings = signed.computeIfAbsent(Ordinals.signedKey(directive), _ -> new ArrayList<>());
        Occupancy occupancy = siblings.isEmpty() ? new Occupancy(directive) : siblings.getFirst().occupancy;
        List<Site> selected = selected(
                directive, shared.isTied(directive) && state.pin(directive).isEmpty());
        List<Site> inSync = InSyncSites.of(directive, selected, sites, state);
        var wish =
                new PlacementRequest(directive, inSync.isEmpty() ? selected : inSync, state.pin(directive), occupancy);
        if (!inSync.isEmpty()) {
            withCopies.put(directive.key(), inSync);
            if (selected.stream().anyMatch(site -> site.unfit(directive.key()).isEmpty())) {
                movable.add(directive.key());
            }
        }
        siblings.add(wish);
        wishes.put(directive.key(), wish);
    }

    /// @param follows whether it reads what others write. Then it stays with them on a node in maintenance
    private List<Site> selected(Directive directive, boolean follows) {
        List<Site> possible = sites.stream()
                .filter(site -> exclusion(directive, site).isEmpty())
                .toList();
        List<Site> selected = possible.stream()
                .filter(site -> Placement.mayRun(directive, site.member))
                .toList();
        return selected.isEmpty() && follows
                ? possible.stream()
                        .filter(site -> site.member.isSelected(directive))
                        .toList()
                : selected;
    }

    private String dataObjection(Directive directive, String peer) {
        String objection = shared.objection(directive, peer);
        return objection.isEmpty() ? groups.objection(directive, peer) : objection;
    }

    /// Why the layout or the data of an instance excludes a node; empty if it does not.
    private String exclusion(Directive directive, Site site) {
        return site.isLegacy() && directive.spread().layout() != ReplicaLayout.SPREAD
                ? "runs an older version, without stateful replicas and shared volumes"
                : dataObjection(directive, site.member.peer());
    }

    /// @param which instances get their nodes
    /// @param withExtras whether all instances also get their further replicas
    private void place(Predicate<PlacementRequest> which, boolean withExtras) {
        reckon(which, withExtras);
        Map<Integer, List<PlacementRequest>> classes = new TreeMap<>(Comparator.reverseOrder());
        wishes.values()
                .forEach(wish -> classes.computeIfAbsent(wish.directive.priority(), p -> new ArrayList<>())
                        .add(wish));
        for (List<PlacementRequest> alike : classes.values()) {
            List<PlacementRequest> open = alike.stream().filter(which).toList();
            List<ExtraReplicas> extras =
                    withExtras ? alike.stream().map(wish -> wish.extras).toList() : List.of();
            open.forEach(wish -> wish.keepWithData(
                    byPeer, peer -> !shared.objection(wish.directive, peer).isEmpty()));
            open.forEach(PlacementRequest::keep);
            extras.forEach(ExtraReplicas::keep);
            inTurn(open, wish -> wish.sites.size() < wish.wanted() && wish.fill());
            inTurn(extras, ExtraReplicas::fill);
            extras.forEach(ExtraReplicas::balance);
        }
    }

    /// What members say that they run counts, whether it should run there or not: it takes room until it ended.
    private void reckon(Predicate<PlacementRequest> which, boolean withExtras) {
        for (Site site : sites) {
            for (String key : site.held()) {
                PlacementRequest wish = wishes.get(key);
                if (wish != null && which.test(wish)) {
                    site.taken.add(wish.directive.needs());
                    site.load(site.share(wish.directive));
                }
                if (wish != null && withExtras) {
                    site.taken.change(wish.directive.needs(), site.replicas(key) - 1);
                    site.load((site.replicas(key) - 1) * site.share(wish.directive));
                }
            }
        }
    }

    /// Each gets one place in turn, so that none goes without where others have many.
    private static <T> void inTurn(List<T> all, Predicate<T> placeOne) {
        List<T> open = new ArrayList<>(all);
        while (!open.isEmpty()) {
            open.removeIf(placeOne.negate());
        }
    }

    private void rebalance(List<PlacementRequest> placed) {
        int moves = Math.min(MAX_MOVES, 1 + sites.size() / MEMBERS_A_MOVE)
                - placed.stream().mapToInt(PlacementRequest::underWay).sum();
        for (PlacementRequest wish : placed) {
            if (moves > 0 && wish.isSettled() && wish.improve()) {
                moves--;
            }
        }
    }

    /// The request of an instance, or those of its ordinals.
    private List<PlacementRequest> requests(String key) {
        return wishes.containsKey(key) ? List.of(wishes.get(key)) : signed.getOrDefault(key, List.of());
    }

    /// The peer ids of the members on which an instance should run.
    public List<String> of(String key) {
        return List.copyOf(replicas(key).keySet());
    }

    /// How many replicas of an instance each member should run, by peer id.
    public Map<String, Integer> replicas(String key) {
        Map<String, Integer> replicas = new LinkedHashMap<>();
        for (PlacementRequest wish : requests(key)) {
            wish.sites.forEach(site -> replicas.merge(site.member.peer(), 1 + wish.extras.on(site), Integer::sum));
        }
        return replicas;
    }

    /// The best other node for the data of a pinned instance.
    public Optional<String> destination(String key) {
        return Optional.ofNullable(wishes.get(key))
                .filter(wish -> wish.pin.isPresent())
                .flatMap(PlacementRequest::destination)
                .map(site -> site.member.peer());
    }

    /// Empty if no data binds the instance to nodes.
    Optional<Pin> pin(String key) {
        return Optional.ofNullable(wishes.get(key)).flatMap(wish -> wish.pin);
    }

    /// Whether an instance mounts shared data that some node has.
    boolean isTied(Directive directive) {
        return shared.isTied(directive);
    }

    /// Whether nodes that could run an instance have no capacity for it.
    boolean lacksRoom(String key) {
        PlacementRequest wish = wishes.get(key);
        return wish != null && !wish.isPlaced();
    }

    /// Whether this directive is among those that were placed.
    boolean knows(Directive directive) {
        List<Directive> placed =
                requests(directive.key()).stream().map(wish -> wish.directive).toList();
        return !placed.isEmpty() && placed.equals(Ordinals.expand(directive));
    }

    /// Whether a member has the spare capacity to keep running a misplaced instance until others have taken it
    /// over.
    public boolean hasRoomBeside(String peer, Directive directive) {
        Site site = byPeer.get(peer);
        return site == null || site.placed.fits(directive.needs());
    }

    /// How many replicas a member may keep beyond those placed on it, until others have taken them over.
    int spareReplicas(String peer, Directive directive, int most) {
        Site site = byPeer.get(peer);
        int spare = most;
        while (spare > 0 && site != null && !site.placed.fitsMore(directive.needs(), spare)) {
            spare--;
        }
        return spare;
    }

    /// Whether a member did not find that it cannot run an instance.
    boolean isFit(String peer, String key) {
        Site site = byPeer.get(peer);
        return site == null || site.unfit(key).isEmpty();
    }

    /// Whether other nodes have the replicated data of an instance, and this one does not.
    boolean lacksCopy(String peer, String key) {
        return withCopies.containsKey(key) && !withCopies.get(key).contains(byPeer.get(peer));
    }

    /// Whether an instance can leave its node when another one has an in-sync copy.
    boolean movesWithCopy(String key) {
        return movable.contains(key);
    }

    /// Whether as many run it well as should, so that another place would be a move.
    public boolean isServed(String key) {
        PlacementRequest wish = wishes.get(key);
        return wish != null
                && wish.holders().filter(site -> site.isHealthy(key)).count() >= wish.wanted();
    }

    /// Whether it runs well wherever it should.
    public boolean isWellPlaced(String key) {
        PlacementRequest wish = wishes.get(key);
        return wish == null || wish.isPlaced() && wish.sites.stream().allMatch(site -> runsAll(wish, site));
    }

    private static boolean runsAll(PlacementRequest wish, Site site) {
        return site.unfit(wish.key).isEmpty()
                ? site.isHealthy(wish.key) && site.replicas(wish.key) > wish.extras.on(site)
                : wish.extras.areEnough();
    }

    /// Whether a member's surplus replicas are dispensable: the other members run theirs, or its own are not healthy.
    boolean isRelieved(String peer, String key) {
        PlacementRequest wish = wishes.get(key);
        Site own = byPeer.get(peer);
        return own == null
                || !own.isHealthy(key)
                || wish.sites.stream()
                        .allMatch(site -> site == own || !site.unfit(key).isEmpty() || runsAll(wish, site));
    }

    /// Why the owner of an instance's data is not where the rest of its group is; empty if it is.
    Optional<String> separation(String key) {
        return Optional.ofNullable(wishes.get(key)).stream()
                .flatMap(wish -> wish.sites.stream()
                        .filter(site -> !dataObjection(wish.directive, site.member.peer())
                                .isEmpty())
                        .map(site -> "%s has the data of %s, but %s."
                                .formatted(site.member.member().name(), key, exclusion(wish.directive, site))))
                .findFirst();
    }

    /// Why a member that has replicas of an instance takes no further one.
    String whyNoMore(String key, String peer) {
        PlacementRequest wish = wishes.get(key);
        Site site = byPeer.get(peer);
        String has = "has %d and ".formatted(wish.replicas(site));
        if (!wish.occupancy.admits(site)) {
            return wish.occupancy.limit(site);
        }
        if (site.isLegacy()) {
            return has + "runs an older version, which takes one replica";
        }
        String lack = site.placed.lackForMore(wish.directive.needs());
        if (!lack.isEmpty()) {
            return has + lack;
        }
        return has + (site.unfit(key).isEmpty() ? "is short of memory" : "cannot run it: " + site.unfit(key));
    }

    /// Why a member that an instance selects is among those that run it, or is not.
    String why(String key, String peer) {
        Site site = byPeer.get(peer);
        if (site == null) {
            return "its version takes no instances";
        }
        String reserved = "%d %% of it is reserved".formatted(site.load() / 100);
        List<PlacementRequest> all = requests(key);
        int replicas = all.stream().mapToInt(one -> one.replicas(site)).sum();
        if (replicas > 0) {
            return (replicas > 1 ? replicas + " replicas; " : "")
                    + (all.stream().anyMatch(one -> site.holds(one.key)) ? "has it, and " : "")
                    + reserved;
        }
        return all.stream()
                .min(Comparator.comparingInt(one -> one.sites.size()))
                .map(wish -> whyNot(wish, site, reserved))
                .orElse("0 are wanted");
    }

    private String whyNot(PlacementRequest wish, Site site, String reserved) {
        String key = wish.key;
        String peer = site.member.peer();
        if (!exclusion(wish.directive, site).isEmpty()) {
            return exclusion(wish.directive, site);
        }
        if (wish.pin
                .filter(pin -> pin.isExclusive()
                        && !pin.bindings().isEmpty()
                        && pin.ownedBy(peer).isEmpty())
                .isPresent()) {
            return "does not have its current data";
        }
        if (lacksCopy(peer, key)) {
            return "has no in-sync copy of its data";
        }
        String lack = site.placed.lack(wish.directive.needs());
        if (!lack.isEmpty()) {
            return lack;
        }
        if (!wish.occupancy.admits(site)) {
            return wish.occupancy.limit(site);
        }
        if (!site.unfit(key).isEmpty()) {
            return "cannot run it: " + site.unfit(key);
        }
        if (site.member.state().offer().pressed()) {
            return "is short of memory, whatever was reserved";
        }
        return wish.wanted() == 0
                ? "0 are wanted"
                : "%d of %d wanted run elsewhere; %s".formatted(wish.sites.size(), wish.wanted(), reserved);
    }
}
