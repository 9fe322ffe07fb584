package network.mycelium.component.director.instance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.component.Directive;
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
/// first in its class, and only where that data is.
public final class InstancePlacement {
    private static final int MAX_MOVES = 8;
    /// Of so many members one more moves at a time.
    private static final int MEMBERS_A_MOVE = 8;

    private final List<Site> sites;
    private final Map<String, PlacementRequest> wishes = new TreeMap<>();
    private final Map<String, Site> byPeer = new HashMap<>();

    /// Of instances that have stored nothing yet.
    public InstancePlacement(Collection<Directive> instances, Collection<LiveMember> living) {
        this(instances, living, StateView.EMPTY);
    }

    /// @param instances directives of instances
    /// @param living who counts as living
    public InstancePlacement(Collection<Directive> instances, Collection<LiveMember> living, StateView state) {
        sites = living.stream()
                .filter(one -> !one.state().offer().isNone())
                .sorted(Comparator.comparing(LiveMember::peer))
                .map(Site::new)
                .toList();
        sites.forEach(site -> byPeer.put(site.member.peer(), site));
        instances.forEach(one -> wishes.put(one.key(), new PlacementRequest(one, selected(one), state.pin(one))));
        reckon();
        Map<Integer, List<PlacementRequest>> classes = new TreeMap<>(Comparator.reverseOrder());
        wishes.values()
                .forEach(wish -> classes.computeIfAbsent(wish.directive.priority(), p -> new ArrayList<>())
                        .add(wish));
        classes.values().forEach(this::place);
        rebalance();
    }

    private List<Site> selected(Directive directive) {
        return sites.stream()
                .filter(site -> Placement.mayRun(directive, site.member))
                .toList();
    }

    /// What members say that they run counts, whether it should run there or not: it takes room until it ended.
    private void reckon() {
        for (Site site : sites) {
            for (String key : site.held()) {
                PlacementRequest wish = wishes.get(key);
                if (wish != null) {
                    site.taken.add(wish.directive.needs());
                    site.load(site.share(wish.directive));
                }
            }
        }
    }

    /// Each gets one place in turn, so that none goes without where others have many.
    private void place(List<PlacementRequest> alike) {
        alike.forEach(wish -> wish.keepWithData(byPeer));
        alike.forEach(PlacementRequest::keep);
        List<PlacementRequest> open = new ArrayList<>(alike);
        while (!open.isEmpty()) {
            open.removeIf(wish -> wish.sites.size() >= wish.wanted() || !wish.fill());
        }
    }

    private void rebalance() {
        int moves = Math.min(MAX_MOVES, 1 + sites.size() / MEMBERS_A_MOVE)
                - wishes.values().stream().mapToInt(PlacementRequest::underWay).sum();
        for (PlacementRequest wish : wishes.values()) {
            if (moves > 0 && wish.isSettled() && wish.improve()) {
                moves--;
            }
        }
    }

    /// The peer ids of the members on which an instance should run.
    public List<String> of(String key) {
        PlacementRequest wish = wishes.get(key);
        return wish == null
                ? List.of()
                : wish.sites.stream().map(site -> site.member.peer()).toList();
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

    /// Whether nodes that could run an instance have no capacity for it.
    boolean lacksRoom(String key) {
        PlacementRequest wish = wishes.get(key);
        return wish != null && wish.sites.size() < wish.wanted();
    }

    /// Whether this directive is among those that were placed.
    boolean knows(Directive directive) {
        PlacementRequest wish = wishes.get(directive.key());
        return wish != null && wish.directive.equals(directive);
    }

    /// Whether a member has the spare capacity to keep running a misplaced instance until others have taken it
    /// over.
    public boolean hasRoomBeside(String peer, Directive directive) {
        Site site = byPeer.get(peer);
        return site == null || site.placed.fits(directive.needs());
    }

    /// Whether a member did not find that it cannot run an instance.
    boolean isFit(String peer, String key) {
        Site site = byPeer.get(peer);
        return site == null || site.unfit(key).isEmpty();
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
        return wish == null
                || wish.sites.size() >= wish.wanted() && wish.sites.stream().allMatch(site -> site.isHealthy(key));
    }

    /// Why a member that an instance selects is among those that run it, or is not.
    String why(String key, String peer) {
        PlacementRequest wish = wishes.get(key);
        Site site = byPeer.get(peer);
        if (site == null) {
            return "its version takes no instances";
        }
        String reserved = "%d %% of it is reserved".formatted(site.load() / 100);
        if (wish.sites.contains(site)) {
            return (site.holds(key) ? "has it, and " : "") + reserved;
        }
        if (wish.pin
                .filter(pin -> pin.isExclusive()
                        && !pin.bindings().isEmpty()
                        && pin.ownedBy(peer).isEmpty())
                .isPresent()) {
            return "does not have its current data";
        }
        String lack = site.placed.lack(wish.directive.needs());
        if (!lack.isEmpty()) {
            return lack;
        }
        if (!wish.mayStandAt(site)) {
            return "%s=%s has %d already, the most"
                    .formatted(
                            wish.directive.spread().label(),
                            site.place(wish.directive),
                            wish.directive.spread().most());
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
