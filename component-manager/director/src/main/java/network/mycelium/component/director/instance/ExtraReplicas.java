package network.mycelium.component.director.instance;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.component.Directive;

/// The replicas of an instance beyond the first on each of its nodes. They exist only where no other node can take
/// them, and are distributed evenly. Not thread-safe.
final class ExtraReplicas {
    private final Directive directive;
    private final String key;
    private final List<Site> sites;
    private final Occupancy occupancy;
    private final Map<Site, Integer> extras = new HashMap<>();

    /// Ignores the load, which differs between the views of two nodes while replicas start.
    private final Comparator<Site> emptier;

    private int total;

    /// @param sites the nodes with a first replica, as they are chosen
    ExtraReplicas(Directive directive, List<Site> sites, Occupancy occupancy) {
        this.directive = directive;
        this.key = directive.key();
        this.sites = sites;
        this.occupancy = occupancy;
        long hash = Site.hash(key);
        this.emptier = Comparator.comparingInt(this::on)
                .thenComparingInt(occupancy::around)
                .thenComparingInt(site -> -site.weight(directive))
                .thenComparingLong(site -> site.draw(hash))
                .thenComparing(site -> site.member.peer());
    }

    int total() {
        return total;
    }

    /// All placed replicas, without those on nodes that cannot run the instance. Such a node keeps trying.
    int usable() {
        return total
                + (int) sites.stream().filter(site -> site.unfit(key).isEmpty()).count();
    }

    /// Whether these replicas make up for every node that has none, or cannot run the instance.
    boolean areEnough() {
        return total > 0 && usable() >= directive.count();
    }

    int on(Site site) {
        return extras.getOrDefault(site, 0);
    }

    /// Keeps those that run, as far as they are wanted and fit.
    void keep() {
        boolean isKept = true;
        while (isKept) {
            isKept = add(this::runsMore);
        }
    }

    private boolean runsMore(Site site) {
        return site.replicas(key) > 1 + on(site);
    }

    /// Places one more, on a node that need not stop anything for it if there is one.
    ///
    /// @return false if none is missing, or no node takes it
    boolean fill() {
        return add(this::isFree) || add(site -> runsMore(site) || isWilling(site));
    }

    private boolean isWilling(Site site) {
        return site.unfit(key).isEmpty() && !site.member.state().offer().pressed();
    }

    private boolean isFree(Site site) {
        return runsMore(site) || (isWilling(site) && site.taken.fitsMore(directive.needs(), 1));
    }

    private boolean add(Predicate<Site> eligible) {
        if (directive.spread().perNode() == 1 || usable() >= directive.count()) {
            return false;
        }
        Optional<Site> best = emptiest(eligible);
        best.ifPresent(site -> change(site, 1));
        return best.isPresent();
    }

    private Optional<Site> emptiest(Predicate<Site> eligible) {
        return sites.stream()
                .filter(site -> !site.isLegacy() && occupancy.admits(site) && eligible.test(site))
                .filter(site -> site.placed.fitsMore(directive.needs(), 1))
                .min(emptier);
    }

    /// Gives one up if it is too many, because another node has got its first replica.
    void yieldSurplus() {
        if (total > 0 && usable() > directive.count()) {
            change(fullest(), -1);
        }
    }

    private Site fullest() {
        return sites.stream().max(emptier).orElseThrow();
    }

    /// Moves replicas from the fullest nodes to those that have at least two fewer.
    void balance() {
        while (total > 0) {
            Site from = fullest();
            change(from, -1);
            Site to = emptiest(site -> on(site) < on(from) && isFree(site)).orElse(from);
            change(to, 1);
            if (to == from) {
                return;
            }
        }
    }

    /// What a node reports is counted in [Site#taken] and its load already.
    private void change(Site site, int by) {
        int number = 1 + Math.max(on(site), on(site) + by);
        if (number > site.replicas(key)) {
            site.taken.change(directive.needs(), by);
            site.load(by * site.share(directive));
        }
        site.placed.change(directive.needs(), by);
        occupancy.change(site, by);
        extras.merge(site, by, Integer::sum);
        total += by;
    }
}
