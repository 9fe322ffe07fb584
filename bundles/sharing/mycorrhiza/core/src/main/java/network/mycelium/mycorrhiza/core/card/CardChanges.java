package network.mycelium.mycorrhiza.core.card;

import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeCard.Capacities;
import network.mycelium.mycorrhiza.mesh.NodeCard.Link;

/// Decides whether a card changed enough to be published, so that an idle network publishes nothing.
final class CardChanges {
    private static final double USAGE = 0.1;
    private static final double LINK = 0.05;
    private static final long ROUND_TRIP_NANOS = 5_000_000;

    private CardChanges() {}

    static boolean matter(NodeCard before, NodeCard now) {
        List<Link> links = before.links();
        return !stated(before).equals(stated(now))
                || matter(before.capacities(), now.capacities())
                || links.size() != now.links().size()
                || IntStream.range(0, links.size())
                        .anyMatch(i -> matter(links.get(i), now.links().get(i)));
    }

    private static NodeCard stated(NodeCard card) {
        return card.withLinks(List.of()).withCapacities(Capacities.NONE);
    }

    private static boolean matter(Capacities before, Capacities now) {
        return before.milliCpus() != now.milliCpus()
                || before.gpus() != now.gpus()
                || before.memoryBytes() != now.memoryBytes()
                || Math.abs(before.storageBytes() - now.storageBytes()) > USAGE * before.storageBytes()
                || before.storageSpeed() != now.storageSpeed()
                || !before.storageType().equals(now.storageType())
                || Math.abs(before.cpuUsage() - now.cpuUsage()) > USAGE
                || Math.abs(before.memoryUsage() - now.memoryUsage()) > USAGE
                || Math.abs(before.storageUsage() - now.storageUsage()) > USAGE;
    }

    private static boolean matter(Link before, Link now) {
        long was = before.roundTrip().toNanos();
        return !before.peer().equals(now.peer())
                || before.strength() != now.strength()
                || before.bandwidth() != now.bandwidth()
                || Math.abs(now.roundTrip().toNanos() - was) > Math.max(ROUND_TRIP_NANOS, was / 4)
                || Math.abs(before.utilization() - now.utilization()) > LINK
                || Math.abs(before.delivery() - now.delivery()) > LINK;
    }
}
