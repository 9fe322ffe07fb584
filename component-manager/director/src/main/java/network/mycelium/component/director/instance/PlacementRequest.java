package network.mycelium.component.director.instance;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.director.state.Binding;
import network.mycelium.component.director.state.Pin;
import network.mycelium.component.state.StateBinding.Start;

/// One instance while places are sought for it. One thread at a time.
final class PlacementRequest {
    /// Two members whose preferences differ by less than this are alike.
    private static final int CLEARLY = 20;

    final Directive directive;
    final String key;
    /// Where it should run.
    final List<Site> sites = new ArrayList<>();
    /// Members that it may run on.
    private final List<Site> selected;

    final Occupancy occupancy;
    final ExtraReplicas extras;
    private final long hash;
    private final Comparator<Site> better;

    /// Empty if it has no data that binds it to nodes.
    final Optional<Pin> pin;
    /// How many places a pinned instance gets, once [#keepWithData] has run.
    private int limit;

    PlacementRequest(Directive directive, List<Site> selected, Optional<Pin> pin, Occupancy occupancy) {
        this.pin = pin;
        this.occupancy = occupancy;
        this.extras = new ExtraReplicas(directive, sites, occupancy);
        this.directive = directive;
        this.key = directive.key();
        this.selected = selected;
        this.hash = Site.hash(key);
        this.better = Comparator.<Site, Boolean>comparing(
                        site -> !site.unfit(key).isEmpty())
                .thenComparingInt(occupancy::on)
                .thenComparingInt(occupancy::around)
                .thenComparingInt(site -> -site.weight(directive) / CLEARLY)
                .thenComparingLong(Site::load)
                .thenComparingLong(site -> site.draw(hash))
                .thenComparing(site -> site.member.peer());
    }

    /// On how many nodes it should run.
    int wanted() {
        if (pin.isPresent()) {
            return limit;
        }
        return directive.count() == Directive.ALL ? selected.size() : Math.min(directive.count(), selected.size());
    }

    /// How many replicas are placed on a node.
    int replicas(Site site) {
        return sites.contains(site) ? 1 + extras.on(site) : 0;
    }

    /// Whether all replicas are placed, or every node that could take one has one.
    boolean isPlaced() {
        return sites.size() >= wanted() || extras.areEnough();
    }

    /// Those that have it and may, whether they should keep it or not.
    Stream<Site> holders() {
        return selected.stream().filter(site -> site.holds(key));
    }

    /// Places a pinned instance where its data is, also on a node in maintenance or one that is no longer selected. A
    /// replica whose node is missing gets no other.
    ///
    /// @param lacksShared whether a node lacks the shared data. A replica that has not started there leaves it
    void keepWithData(Map<String, Site> byPeer, Predicate<String> lacksShared) {
        if (pin.isEmpty()) {
            return;
        }
        Pin data = pin.get();
        for (Binding binding : data.bindings()) {
            if (binding.start() == Start.NEW
                    && !data.copies().containsKey(binding.owner())
                    && lacksShared.test(binding.owner())) {
                continue;
            }
            boolean hasOwner = take(byPeer.get(binding.owner()));
            if (binding.isMoving() && (hasOwner || binding.standbys().contains(binding.target()))) {
                take(byPeer.get(binding.target()));
            }
            for (String peer : data.replicated() ? binding.standbys() : List.<String>of()) {
                Site standby = byPeer.get(peer);
                if (sites.size() < directive.count()
                        && selected.contains(standby)
                        && standby.unfit(key).isEmpty()) {
                    take(standby);
                }
            }
        }
        int bound = sites.size();
        int free = data.replicated() && (bound > 0 || data.unbound() > 0)
                ? Math.max(0, directive.count() - bound)
                : data.unbound();
        byPeer.values().stream()
                .filter(site -> data.unbound() > 0 && site.member.isSelected(directive))
                .filter(site -> !lacksShared.test(site.member.peer()))
                .filter(site -> site.isHealthy(key) || data.copies().containsKey(site.member.peer()))
                .sorted(Comparator.<Site, Boolean>comparing(site -> !site.isHealthy(key))
                        .thenComparing(
                                site -> data.copies().getOrDefault(site.member.peer(), Instant.MIN),
                                Comparator.reverseOrder())
                        .thenComparing(site -> site.member.peer()))
                .forEachOrdered(site -> {
                    if (sites.size() < bound + free) {
                        take(site);
                    }
                });
        long others = selected.stream().filter(site -> !sites.contains(site)).count();
        limit = (int) Math.min(bound + free, sites.size() + others);
    }

    /// @param site null if the node is not there
    private boolean take(Site site) {
        boolean fits = site != null
                && !sites.contains(site)
                && site.member.accepts(directive.component())
                && site.placed.fits(directive.needs());
        if (fits) {
            begin(site);
        }
        return fits;
    }

    /// The best node for the data of a replica that must leave its owner.
    Optional<Site> destination() {
        Pin data = pin.orElseThrow();
        Stream<Site> candidates = data.replicated() && sites.size() > 1
                ? sites.stream().filter(selected::contains)
                : selected.stream()
                        .filter(site -> !sites.contains(site) && occupancy.admits(site))
                        .filter(site -> !site.member.state().offer().pressed())
                        .filter(site -> site.placed.fits(directive.needs()));
        return candidates
                .filter(site -> data.ownedBy(site.member.peer()).isEmpty())
                .filter(site -> site.unfit(key).isEmpty() && site.member.state().ledger() != 0)
                .min(better);
    }

    /// Who has it keeps it, as far as there is room.
    void keep() {
        List<Site> left =
                new ArrayList<>(holders().filter(site -> !sites.contains(site)).toList());
        while (!left.isEmpty() && sites.size() < wanted()) {
            Site best = left.stream().min(better).orElseThrow();
            left.remove(best);
            if (best.placed.fits(directive.needs()) && occupancy.admits(best)) {
                place(best);
            }
        }
    }

    /// Finds one place more. Who need not give way to it does not.
    ///
    /// @return whether there was any
    boolean fill() {
        Optional<Site> best = selected.stream()
                .filter(site -> !sites.contains(site))
                .filter(site -> site.placed.fits(directive.needs()) && occupancy.admits(site))
                .filter(site -> !site.member.state().offer().pressed() || site.holds(key))
                .min(Comparator.<Site, Boolean>comparing(
                                site -> !site.unfit(key).isEmpty())
                        .thenComparing(site -> !site.holds(key) && !site.taken.fits(directive.needs()))
                        // An older version would not keep it with its data.
                        .thenComparing(
                                site -> pin.isPresent() && site.member.state().ledger() == 0)
                        .thenComparing(better));
        best.ifPresent(this::begin);
        extras.yieldSurplus();
        return best.isPresent();
    }

    private void begin(Site site) {
        place(site);
        if (!site.holds(key)) {
            site.taken.add(directive.needs());
            site.load(site.share(directive));
        }
    }

    private void place(Site site) {
        sites.add(site);
        site.placed.add(directive.needs());
        occupancy.change(site, 1);
    }

    private void leave(Site site) {
        sites.remove(site);
        site.placed.remove(directive.needs());
        occupancy.change(site, -1);
    }

    /// Whether it runs well where it should and nowhere else, and may move.
    boolean isSettled() {
        return directive.once() == Directive.Once.NO
                && extras.total() == 0
                && pin.isEmpty()
                && directive.count() != Directive.ALL
                && sites.size() == wanted()
                && holders().count() == sites.size()
                && sites.stream().allMatch(site -> site.isHealthy(key));
    }

    /// How many of its places are on their way: begun and not held yet, or held and to be given up.
    int underWay() {
        long begun = sites.stream().filter(site -> !site.holds(key)).count();
        long left = holders().filter(site -> !sites.contains(site)).count();
        return (int) Math.max(begun, left);
    }

    /// Moves one replica to a member that is clearly better, if there is one. A move back would gain nothing then, so
    /// nothing moves to and fro.
    ///
    /// @return whether one moved
    boolean improve() {
        Site worst = sites.stream().max(better).orElse(null);
        Site best = selected.stream()
                .filter(site -> !sites.contains(site))
                .filter(site -> site.unfit(key).isEmpty())
                .filter(site -> !site.member.state().offer().pressed())
                .filter(site -> site.placed.fits(directive.needs()) && site.taken.fits(directive.needs()))
                .min(better)
                .orElse(null);
        if (worst == null || best == null || !isClearlyBetter(best, worst)) {
            return false;
        }
        leave(worst);
        begin(best);
        worst.load(-worst.share(directive));
        return true;
    }

    private boolean isClearlyBetter(Site best, Site worst) {
        boolean isSamePlace = best.place(directive).equals(worst.place(directive));
        int thinner = isSamePlace ? 1 : occupancy.around(worst) - occupancy.around(best);
        if (!directive.spread().label().isEmpty() && thinner != 1) {
            return thinner > 1;
        }
        int preferred = best.weight(directive) / CLEARLY - worst.weight(directive) / CLEARLY;
        if (preferred != 0) {
            return preferred > 0 && best.weight(directive) - worst.weight(directive) >= CLEARLY;
        }
        return worst.load() - worst.share(directive) >= best.load() + best.share(directive);
    }
}
