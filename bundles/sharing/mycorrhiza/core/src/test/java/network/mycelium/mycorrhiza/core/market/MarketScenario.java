package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.testing.Seeds;

/// Runs a scenario with several seeds on four nodes, once the members know each other.
public record MarketScenario(
        SimulatedMarket market, SimulatedNode broker, SimulatedNode cheap, SimulatedNode dear, SimulatedNode user) {
    /// Nobody shares yet.
    public static void empty(Consumer<MarketScenario> scenario) {
        Seeds.each(3, seed -> {
            var market = new SimulatedMarket(seed, 4);
            scenario.accept(new MarketScenario(market, market.node(0), market.node(1), market.node(2), market.node(3)));
        });
    }

    /// Two providers share 4 CPUs each, at the prices 1 and 3.
    public static void shared(Consumer<MarketScenario> scenario) {
        empty(s -> {
            s.cheap.share(SimulatedMarket.offer(4, 1));
            s.dear.share(SimulatedMarket.offer(4, 3));
            s.run(1);
            scenario.accept(s);
        });
    }

    public void run(double seconds) {
        market.run(seconds);
    }

    String request(int cpus, int seconds) {
        return user.request(SimulatedMarket.cpus(cpus, seconds));
    }

    /// Requests all CPUs of the cheap provider, and waits for the grant.
    public String granted(int seconds) {
        String id = request(4, seconds);
        awaitGrant(0.1, id, cheap);
        return id;
    }

    void awaitGrant(double seconds, String request, SimulatedNode provider) {
        market.await(seconds, () -> user.isGrantedBy(request, provider));
    }

    void awaitState(double seconds, String request, RequestStatus.State state) {
        market.await(seconds, () -> user.state(request) == state);
    }

    double grantedSeconds(String request) {
        Grant grant = user.status(request).grant().orElseThrow();
        return Duration.between(grant.since(), grant.until()).toMillis() / 1000.0;
    }

    public double usedSeconds(SimulatedNode atBroker) {
        return atBroker.view().usage().stream()
                .filter(usage -> usage.member().equals(user.peer))
                .mapToDouble(usage -> usage.used().toMillis() / 1000.0)
                .sum();
    }

    List<SimulatedNode.Report> reports() {
        return market.nodes.stream().flatMap(node -> node.reports.stream()).toList();
    }
}
