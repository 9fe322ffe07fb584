package network.mycelium.capsules.provider.task;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.capsules.core.job.Capacity;
import network.mycelium.capsules.core.job.Runners;
import network.mycelium.component.Architectures;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.node.command.Access;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.ResourceAmounts;
import network.mycelium.node.resources.Resources;
import network.mycelium.trust.Trust;

/// Which members take part in jobs, and what they share. Thread-safe.
public final class RunnerDirectory {
    /// The status line by which a member announces this component.
    public static final String STATUS_LINE = "jobs";

    private static final Logger LOG = System.getLogger(RunnerDirectory.class.getName());
    private static final Duration FRESH = Duration.ofSeconds(1);

    private final JobServices services;
    private final Map<PeerId, Double> scores = new ConcurrentHashMap<>();
    /// One that has left since may still have a vote in a task.
    private final Set<PeerId> guests = ConcurrentHashMap.newKeySet();

    private volatile long scoresReadAt = System.nanoTime();
    private volatile Offers offers = new Offers(Map.of(), Instant.EPOCH);

    /// Cached, because each job would otherwise read the reports of all members twice.
    private volatile Announced announced = new Announced(List.of(), Map.of(), System.nanoTime() - FRESH.toNanos());

    private record Announced(List<PeerId> peers, Map<PeerId, Optional<String>> architectures, long readAt) {}

    private record Offers(Map<PeerId, OfferStatus> byProvider, Instant readAt) {}

    /// @param problem why it gets no task; empty if it does
    public record Candidate(PeerId peer, Capacity shared, String problem) {}

    public RunnerDirectory(JobServices services) {
        this.services = services;
    }

    /// The other live members that keep the cache with this node. Guests take no part in it.
    public List<PeerId> peers() {
        return services.isGuest(services.self())
                ? List.of()
                : announced()
                        .filter(peer -> !services.isGuest(peer) && isAlive(peer))
                        .toList();
    }

    private boolean isAlive(PeerId peer) {
        return services.current()
                .presence()
                .filter(presence -> presence.state(peer) == Presence.State.ALIVE)
                .isPresent();
    }

    private Stream<PeerId> announced() {
        if (System.nanoTime() - announced.readAt() >= FRESH.toNanos()) {
            readAnnouncements();
        }
        return announced.peers().stream()
                .filter(peer -> services.hasAccess(peer, Access.STANDARD) || services.isGuest(peer));
    }

    private void readAnnouncements() {
        Map<PeerId, Optional<String>> architectures = new LinkedHashMap<>();
        services.current().director().stream()
                .flatMap(director -> director.nodes().stream())
                .filter(report -> report.status().containsKey(STATUS_LINE))
                .forEach(report -> architectures.put(PeerId.parse(report.peer()), Architectures.find(report)));
        architectures.remove(services.self());
        announced = new Announced(List.copyOf(architectures.keySet()), architectures, System.nanoTime());
    }

    /// Empty if it is unknown.
    public Optional<String> architecture(PeerId peer) {
        return peer.equals(services.self())
                ? Optional.of(Architectures.here())
                : announced.architectures().getOrDefault(peer, Optional.empty());
    }

    /// The known architectures of this node and of the other members that run this component.
    public SortedSet<String> architectures() {
        return Stream.concat(Stream.of(services.self()), announced().filter(peer -> !services.isGuest(peer)))
                .flatMap(peer -> architecture(peer).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public boolean isTrusted(PeerId peer) {
        Optional<Trust> trust = services.current().trust();
        if (trust.isEmpty() || peer.equals(services.self())) {
            return true;
        }
        if (System.nanoTime() - scoresReadAt > FRESH.toNanos()) {
            scoresReadAt = System.nanoTime();
            scores.clear();
        }
        return scores.computeIfAbsent(peer, _ -> trust.get().of(peer).score())
                >= services.settings().minTrust();
    }

    /// As [#readOffers], unless that has just been done.
    public void refreshOffers() {
        if (Duration.between(offers.readAt(), services.clock().instant()).abs().compareTo(FRESH) >= 0) {
            readOffers();
        }
    }

    /// Fetches the offers from the broker. The earlier ones stay if it does not respond.
    public void readOffers() {
        readAnnouncements();
        Map<PeerId, OfferStatus> read = new HashMap<>();
        Optional<Market> market = services.current().market();
        try {
            if (market.isPresent()) {
                market.get().offers().forEach(offer -> read.put(offer.provider(), offer));
            }
        } catch (MarketException e) {
            LOG.log(Level.DEBUG, "the offers were not read", e);
            read.putAll(offers.byProvider());
        }
        offers = new Offers(read, services.clock().instant());
    }

    /// This node first. Does not use the network.
    public List<Candidate> candidates() {
        Map<PeerId, OfferStatus> known = services.current().market().isPresent() ? offers.byProvider() : Map.of();
        return Stream.concat(Stream.of(services.self()), announced())
                .map(peer -> candidate(peer, known.get(peer)))
                .toList();
    }

    private Candidate candidate(PeerId peer, OfferStatus offer) {
        if (!peer.equals(services.self()) && !isAlive(peer)) {
            return new Candidate(peer, Capacity.NONE, "unreachable");
        }
        if (offer == null) {
            return new Candidate(peer, Capacity.NONE, "shares nothing");
        }
        Amounts amounts = offer.terms().amounts();
        return new Candidate(
                peer,
                new Capacity(amounts.withoutSlots(), architecture(peer)),
                isTrusted(peer) ? offer.unavailable() : "distrusted");
    }

    /// Does not use the network.
    public Runners runners() {
        Map<PeerId, Capacity> shared = candidates().stream()
                .filter(candidate -> candidate.problem().isEmpty())
                .collect(Collectors.toMap(Candidate::peer, Candidate::shared));
        Map<Resource, Resources.Usage> usage = services.resources().usage();
        var own = new Capacity(
                ResourceAmounts.from(resource -> usage.get(resource).total()), Optional.of(Architectures.here()));
        shared.keySet().stream()
                .filter(peer -> !peer.equals(services.self()) && services.isGuest(peer))
                .forEach(guests::add);
        guests.removeIf(peer -> services.hasAccess(peer, Access.STANDARD));
        return new Runners(shared, services.settings().runLocally() ? own : Capacity.NONE, Set.copyOf(guests));
    }
}
