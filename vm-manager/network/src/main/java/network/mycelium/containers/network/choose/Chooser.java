package network.mycelium.containers.network.choose;

import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.network.EndpointPolicy.Balance;
import network.mycelium.containers.network.EndpointPolicy.Failover;
import network.mycelium.containers.network.EndpointPolicy.Selection;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;

/// Which replica of one service takes the next connection. It knows what all replicas are said to be, and what this
/// node has seen of them itself.
///
/// Threading: thread-safe; no call waits.
public final class Chooser {
    /// A replica that was replaced is another one, with nothing seen of it.
    private record Identity(String name, String node, long revision) {}

    private final String here;
    private final Map<Identity, Standing> standings = new HashMap<>();
    private final Set<String> lost = new HashSet<>();
    private final Revisions revisions = new Revisions();
    private ServiceView service;
    private long turn;

    /// @param here this node, as [Replica#node()] names it
    public Chooser(String here, ServiceView service) {
        this.here = here;
        this.service = service;
    }

    /// What was seen of a replica that is still there is kept.
    public synchronized void update(ServiceView now) {
        service = now;
        Set<Identity> there = new HashSet<>();
        now.replicas().forEach(replica -> there.add(identity(replica)));
        standings.keySet().retainAll(there);
    }

    /// Skips all replicas of a node at once, until [#returned].
    public synchronized void lost(String node) {
        lost.add(node);
    }

    public synchronized void returned(String node) {
        lost.remove(node);
    }

    /// @param operation the name of the port that is connected to
    /// @param tried replicas that were tried for this connection, in vain
    /// @return empty if there is nobody left to try
    public synchronized Optional<Replica> next(String operation, Set<Replica> tried) {
        return next(service.policy().selection(), operation, tried);
    }

    /// As [#next], for a client outside the network. Nearness does not count, or the replicas of the one node that
    /// such clients know would get all connections.
    public synchronized Optional<Replica> nextAnywhere(String operation, Set<Replica> tried) {
        Selection selection = service.policy().selection();
        return next(selection == Selection.LATENCY_BASED ? Selection.ROUND_ROBIN : selection, operation, tried);
    }

    /// The replica with an address, also if it is not ready: the members of a cluster become ready by talking to each
    /// other. During an update two have the address, and a ready one comes first.
    public synchronized Optional<Replica> at(InetAddress address, Set<Replica> tried) {
        return service.replicas().stream()
                .filter(replica -> replica.address().filter(address::equals).isPresent()
                        && !lost.contains(replica.node())
                        && !among(tried, replica))
                .max(Comparator.comparing(Replica::serving));
    }

    private Optional<Replica> next(Selection selection, String operation, Set<Replica> tried) {
        List<Replica> serving = serving();
        if (service.policy().blueGreen()) {
            serving = revisions.choose(serving, service.wanted());
        }
        List<Replica> left =
                serving.stream().filter(replica -> !among(tried, replica)).toList();
        List<Replica> sound =
                left.stream().filter(replica -> !standing(replica).isFailed()).toList();
        // Who failed a moment ago may be the only one, and back.
        List<Replica> selected =
                Selections.select(selection, sound.isEmpty() ? left : sound, here, operation, this::standing);
        return selected.isEmpty() ? Optional.empty() : Optional.of(balance(selected));
    }

    /// What is said of a replica may have changed since it was tried.
    private static boolean among(Set<Replica> tried, Replica replica) {
        return tried.stream().anyMatch(other -> identity(other).equals(identity(replica)));
    }

    private List<Replica> serving() {
        return service.replicas().stream()
                .filter(replica -> replica.serving() && !lost.contains(replica.node()))
                .toList();
    }

    private Replica balance(List<Replica> selected) {
        Balance balance = service.policy().balance();
        return switch (balance) {
            case ROUND_ROBIN -> selected.get((int) (turn++ % selected.size()));
            case WEIGHTED_ROUND_ROBIN -> weighted(selected);
            case LEAST_CONNECTIONS ->
                least(
                        selected,
                        Comparator.comparingDouble(
                                replica -> (double) standing(replica).connections() / replica.weight()));
            case LATENCY_BASED ->
                least(
                        selected,
                        // Connections count too: a fast replica that is flooded is not fast for long.
                        Comparator.comparingDouble(replica -> (standing(replica).latency() + 1)
                                * (standing(replica).connections() + 1)));
        };
    }

    /// Among equals the turn decides, or the first one would have all that is short.
    private Replica least(List<Replica> selected, Comparator<Replica> order) {
        int first = (int) (turn++ % selected.size());
        Replica least = selected.get(first);
        for (int i = 1; i < selected.size(); i++) {
            Replica other = selected.get((first + i) % selected.size());
            if (order.compare(other, least) < 0) {
                least = other;
            }
        }
        return least;
    }

    /// Smooth: each gains its weight, the richest pays for all. Weights 5, 1, 1 give a a b a c a a.
    private Replica weighted(List<Replica> selected) {
        double all = 0;
        Replica richest = selected.getFirst();
        for (Replica replica : selected) {
            standing(replica).credit(replica.weight());
            all += replica.weight();
            if (standing(replica).credit() > standing(richest).credit()) {
                richest = replica;
            }
        }
        standing(richest).credit(-all);
        return richest;
    }

    /// A connection to it came about after so many nanoseconds, so it serves.
    public synchronized void measured(Replica replica, long nanos) {
        standing(replica).measured(nanos);
    }

    /// It could not be reached: it is the last one to be tried until it answers again.
    public synchronized void failed(Replica replica) {
        standing(replica).failed();
    }

    /// Nobody can tell whether it answers again, so it is worth a try.
    public synchronized void forgive(Replica replica) {
        standing(replica).forgive();
    }

    /// A connection to it begins.
    ///
    /// @return to be run once when that ends
    public synchronized Runnable opened(Replica replica) {
        Standing standing = standing(replica);
        standing.opened();
        return () -> closed(standing);
    }

    private synchronized void closed(Standing standing) {
        standing.closed();
    }

    /// Whether a connection to the replica may stay open: its node is alive, and it exists or may drain.
    public synchronized boolean mayStayOpen(Replica replica) {
        return !lost.contains(replica.node())
                && (service.policy().failover() != Failover.IMMEDIATE
                        || service.replicas().stream()
                                .anyMatch(other -> identity(other).equals(identity(replica))));
    }

    /// Whether it takes new connections.
    public synchronized boolean serves(Replica replica) {
        return serving().stream().anyMatch(other -> identity(other).equals(identity(replica)));
    }

    /// Those that new connections may go to, whether they failed or not: whose health is worth a look.
    public synchronized List<Replica> candidates() {
        return serving();
    }

    public synchronized ServiceView service() {
        return service;
    }

    private Standing standing(Replica replica) {
        return standings.computeIfAbsent(identity(replica), any -> new Standing());
    }

    private static Identity identity(Replica replica) {
        return new Identity(replica.name(), replica.node(), replica.revision());
    }
}
