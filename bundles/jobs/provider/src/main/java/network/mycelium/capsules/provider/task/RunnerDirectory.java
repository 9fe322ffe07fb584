package network.mycelium.capsules.provider.task;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.capsules.core.job.Capacity;
import network.mycelium.capsules.core.job.Runners;
import network.mycelium.component.Architectures;
import network.mycelium.component.Director;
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

    private final JobMembers members;
    private final Resources resources;
    private final InstantSource clock;
    private final Supplier<JobSettings> settings;
    private final Supplier<Optional<Market>> market;
    private final Supplier<Optional<Presence>> presence;
    private final Supplier<Optional<Director>> director;
    private final Supplier<Optional<Trust>> trust;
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

    public RunnerDirectory(
            JobMembers members,
            Resources resources,
            InstantSource clock,
            Supplier<JobSettings> settings,
            Supplier<Optional<Market>> market,
            Supplier<Optional<Presence>> presence,
            Supplier<Optional<Director>> director,
            Supplier<Optional<Trust>> trust) {
        this.members = members;
        this.resources = resources;
        this.clock = clock;
        this.settings = settings;
        this.market = market;
        this.presence = presence;
        this.director = director;
        this.trust = trust;
    }

    /// The other live members that keep the cache with this node. Guests take no part in it.
    public List<PeerId> peers() {
        return members.isGuest(members.self())
                ? List.of()
                : announced()
                        .filter(peer -> !members.isGuest(peer) && isAlive(peer))
                        .toList();
    }

    private boolean isAlive(PeerId peer) {
        return presence.get()
                .filter(known -> known.state(peer) == Presence.State.ALIVE)
                .isPresent();
    }

    private Stream<PeerId> announced() {
        if (System.nanoTime() - announced.readAt() >= FRESH.toNanos()) {
            readAnnouncements();
        }
        return announced.peers().stream()
                .filter(peer -> members.hasAccess(peer, Access.STANDARD) || members.isGuest(peer));
    }

    private void readAnnouncements() {
        Map<PeerId, Optional<String>> architectures = new LinkedHashMap<>();
        director.get().stream()
                .flatMap(current -> current.liveNodesAnnouncing(STATUS_LINE).stream())
                .forEach(report -> architectures.put(PeerId.parse(report.peer()), Architectures.find(report)));
        architectures.remove(members.self());
        announced = new Announced(List.copyOf(architectures.keySet()), architectures, System.nanoTime());
    }

    /// Empty if it is unknown.
    public Optional<String> architecture(PeerId peer) {
        return peer.equals(members.self())
                ? Optional.of(Architectures.here())
                : announced.architectures().getOrDefault(peer, Optional.empty());
    }

    /// The known architectures of this node and of the other members that run this component.
    public SortedSet<String> architectures() {
        return Stream.concat(Stream.of(members.self()), announced().filter(peer -> !members.isGuest(peer)))
                .flatMap(peer -> architecture(peer).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public boolean isTrusted(PeerId peer) {
        Optional<Trust> current = trust.get();
        if (current.isEmpty() || peer.equals(members.self())) {
            return true;
        }
        if (System.nanoTime() - scoresReadAt > FRESH.toNanos()) {
            scoresReadAt = System.nanoTime();
            scores.clear();
        }
        return scores.computeIfAbsent(peer, _ -> current.get().of(peer).score())
                >= settings.get().minTrust();
    }

    /// As [#readOffers], unless that has just been done.
    public void refreshOffers() {
        if (Duration.between(offers.readAt(), clock.instant()).abs().compareTo(FRESH) >= 0) {
            readOffers();
        }
    }

    /// Fetches the offers from the broker. The earlier ones stay if it does not respond.
    public void readOffers() {
        readAnnouncements();
        Map<PeerId, OfferStatus> read = new HashMap<>();
        Optional<Market> current = market.get();
        try {
            if (current.isPresent()) {
                current.get().offers().forEach(offer -> read.put(offer.provider(), offer));
            }
        } catch (MarketException e) {
            LOG.log(Level.DEBUG, "the offers were not read", e);
            read.putAll(offers.byProvider());
        }
        offers = new Offers(read, clock.instant());
    }

    /// This node first. Does not use the network.
    public List<Candidate> candidates() {
        Map<PeerId, OfferStatus> known = market.get().isPresent() ? offers.byProvider() : Map.of();
        return Stream.concat(Stream.of(members.self()), announced())
                .map(peer -> candidate(peer, known.get(peer)))
                .toList();
    }

    private Candidate candidate(PeerId peer, OfferStatus offer) {
        if (!peer.equals(members.self()) && !isAlive(peer)) {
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
        Map<Resource, Resources.Usage> usage = resources.usage();
        var own = new Capacity(
                new ResourceAmounts(
                        usage.get(Resource.PROCESSORS).total(),
                        usage.get(Resource.MEMORY).total()),
                Optional.of(Architectures.here()));
        shared.keySet().stream()
                .filter(peer -> !peer.equals(members.self()) && members.isGuest(peer))
                .forEach(guests::add);
        guests.removeIf(peer -> members.hasAccess(peer, Access.STANDARD));
        return new Runners(shared, settings.get().runLocally() ? own : Capacity.NONE, Set.copyOf(guests));
    }
}
