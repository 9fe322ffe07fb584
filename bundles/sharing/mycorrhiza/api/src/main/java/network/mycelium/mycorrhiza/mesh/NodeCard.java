package network.mycelium.mycorrhiza.mesh;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;

/// What a node publishes about itself. Each constructor throws [IllegalArgumentException] for an invalid value.
///
/// @param maxConnections the most links that the node accepts
/// @param specializations what the node is good at, sorted
/// @param interests the subjects of the packets that the node follows, sorted
/// @param links as this node reports them, sorted by peer. A link is on the map only if both ends list it
public record NodeCard(
        PeerId node,
        NodeType type,
        Location location,
        Capacities capacities,
        int maxConnections,
        List<String> specializations,
        List<String> interests,
        List<Link> links) {
    /// The most links of a card.
    public static final int MAX_LINKS = 128;
    /// The most interests of a card.
    public static final int MAX_INTERESTS = 64;
    /// The most specializations of a card.
    public static final int MAX_SPECIALIZATIONS = 16;
    /// The most characters of an interest, a specialization, a region or a datacenter.
    public static final int MAX_NAME = 64;

    public NodeCard {
        Objects.requireNonNull(type);
        Objects.requireNonNull(location);
        Objects.requireNonNull(capacities);
        CardLimits.range("max_connections", maxConnections, 1, MAX_LINKS);
        CardLimits.range("number of links", links.size(), 0, maxConnections);
        specializations = CardLimits.names("specialization", specializations, MAX_SPECIALIZATIONS);
        interests = CardLimits.names("interest", interests, MAX_INTERESTS);
        links = links.stream().sorted(Comparator.comparing(Link::peer)).toList();
        for (int i = 0; i < links.size(); i++) {
            PeerId peer = links.get(i).peer();
            if (peer.equals(node) || (i > 0 && peer.equals(links.get(i - 1).peer()))) {
                throw new IllegalArgumentException("Invalid link to %s: expected each other node once".formatted(peer));
            }
        }
    }

    /// A card with the presets of a type, and no location, capacities, interests or links.
    public static NodeCard of(PeerId node, NodeType type) {
        return new NodeCard(
                node,
                type,
                Location.UNKNOWN,
                Capacities.NONE,
                type.maxConnections(),
                type.specializations(),
                List.of(),
                List.of());
    }

    /// This card with other links.
    public NodeCard withLinks(List<Link> others) {
        return new NodeCard(node, type, location, capacities, maxConnections, specializations, interests, others);
    }

    /// This card with other interests.
    public NodeCard withInterests(List<String> others) {
        return new NodeCard(node, type, location, capacities, maxConnections, specializations, others, links);
    }

    /// This card with other capacities.
    public NodeCard withCapacities(Capacities others) {
        return new NodeCard(node, type, location, others, maxConnections, specializations, interests, links);
    }

    /// The link to a peer, if this card lists one.
    public Optional<Link> link(PeerId peer) {
        return links.stream().filter(link -> link.peer().equals(peer)).findFirst();
    }

    /// Where a node is. A part that is unknown is empty.
    public record Location(String region, String datacenter) {
        /// No region and no datacenter.
        public static final Location UNKNOWN = new Location("", "");

        public Location {
            if (!region.isEmpty()) {
                CardLimits.name("region", region);
            }
            if (!datacenter.isEmpty()) {
                CardLimits.name("datacenter", datacenter);
            }
        }
    }

    /// What a node has, and how much of it is in use.
    ///
    /// @param milliCpus thousandths of a CPU
    /// @param cpuUsage from 0 to 1, like the other usages
    /// @param storageType `ssd`, `hdd`, `memory` or `unknown`
    /// @param storageSpeed bytes per second of a measured durable write; 0 if unknown
    public record Capacities(
            long milliCpus,
            long gpus,
            long memoryBytes,
            long storageBytes,
            double cpuUsage,
            double memoryUsage,
            double storageUsage,
            String storageType,
            long storageSpeed) {
        /// No capacity.
        public static final Capacities NONE = new Capacities(0, 0, 0, 0, 0, 0, 0, "unknown", 0);

        public Capacities {
            CardLimits.range("CPU capacity", milliCpus, 0, 1L << 40);
            CardLimits.range("number of GPUs", gpus, 0, 1L << 20);
            CardLimits.range("memory capacity", memoryBytes, 0, Long.MAX_VALUE);
            CardLimits.range("storage capacity", storageBytes, 0, Long.MAX_VALUE);
            CardLimits.share("CPU usage", cpuUsage);
            CardLimits.share("memory usage", memoryUsage);
            CardLimits.share("storage usage", storageUsage);
            CardLimits.name("storage type", storageType);
            CardLimits.range("storage speed", storageSpeed, 0, Long.MAX_VALUE);
        }

        /// The usage of the scarcest resource.
        public double usage() {
            return Math.max(cpuUsage, Math.max(memoryUsage, storageUsage));
        }
    }

    /// One end's view of a link.
    ///
    /// @param roundTrip at most a minute
    /// @param bandwidth the bytes per second that the link is rated for
    /// @param utilization the recent traffic as a share of the bandwidth, from 0 to 1
    /// @param delivery the share of recent messages that the link delivered; 1 if it had none
    public record Link(
            PeerId peer,
            Duration roundTrip,
            long bandwidth,
            double utilization,
            double delivery,
            ConnectionStrength strength) {
        /// The longest round trip.
        public static final Duration MAX_ROUND_TRIP = Duration.ofMinutes(1);
        /// The highest bandwidth.
        public static final long MAX_BANDWIDTH = 1L << 40;

        public Link {
            Objects.requireNonNull(peer);
            Objects.requireNonNull(strength);
            if (roundTrip.isNegative() || roundTrip.compareTo(MAX_ROUND_TRIP) > 0) {
                throw new IllegalArgumentException("Invalid round trip %s: expected 0 to 60 s".formatted(roundTrip));
            }
            CardLimits.range("bandwidth", bandwidth, 1, MAX_BANDWIDTH);
            CardLimits.share("utilization", utilization);
            CardLimits.share("delivery", delivery);
        }

        /// A link that carries nothing.
        public static Link idle(PeerId peer, Duration roundTrip, long bandwidth) {
            return new Link(peer, roundTrip, bandwidth, 0, 1, ConnectionStrength.DORMANT);
        }
    }
}
