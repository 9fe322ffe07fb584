package network.mycelium.mycorrhiza.provider.market;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.component.RolloutGate;
import network.mycelium.mycorrhiza.market.MarketStatus;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.setting.UnusableSettings;
import network.mycelium.node.status.StatusLine;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The market in the node's status, health and metrics, and in rollouts.
@Component
public final class MarketHealth implements StatusLine, HealthCheck, MetricSource, UnusableSettings, RolloutGate {
    private final NodeMarket market;
    private final Metrics gauges = new Metrics();

    @Activate
    public MarketHealth(@Reference NodeMarket market) {
        this.market = market;
        gauges.gauge(
                "mycelium_market_active_requests",
                "Requests of this node that wait or are granted.",
                () -> market.status().activeRequests());
        gauges.gauge(
                "mycelium_market_active_offers",
                "1 if this node shares capacity.",
                () -> market.status().activeOffers());
        gauges.gauge(
                "mycelium_market_active_grants",
                "Grants that this node holds or provides.",
                () -> market.status().activeGrants());
        gauges.gauge("mycelium_market_running_jobs", "Jobs that run on this node.", market.driver.jobs::running);
        gauges.gauge(
                "mycelium_market_members",
                "Live members that take part in the market.",
                () -> market.members().order().size());
    }

    @Override
    public String name() {
        return MarketMembers.STATUS_LINE;
    }

    /// Does not wait for the driver, because other members drop a node whose status line is late.
    @Override
    public Object value() {
        return market.role();
    }

    @Override
    public String report() {
        return market.role();
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        add(
                problems,
                "The offer in the settings is not in effect: ",
                market.settingsProblem(),
                "Correct it with `node config " + MarketConfig.PID + "`.");
        add(
                problems,
                "The owner's conditions cannot be checked, so nothing is shared: ",
                market.sensorProblem(),
                "Share without --when-idle and --not-on-battery.");
        add(
                problems,
                "The market cannot store its state: ",
                market.driver.store.problem(),
                "Check the free disk space.");
        add(
                problems,
                "The market cannot log its grants: ",
                market.driver.history.problem(),
                "Check the database and the free disk space.");
        MarketStatus status = market.status();
        long overdue = market.driver.jobs.overdue();
        return new Finding(
                "open requests: %s, offers: %s, grants: %s%s"
                        .formatted(
                                status.activeRequests(),
                                status.activeOffers(),
                                status.activeGrants(),
                                overdue == 0 ? "" : ", jobs that outlast their grants: " + overdue),
                problems);
    }

    private static void add(List<Problem> problems, String what, String cause, String remedy) {
        if (!cause.isEmpty()) {
            problems.add(new Problem(what + cause, remedy));
        }
    }

    @Override
    public List<Metric> read() {
        List<Metric> all = new ArrayList<>(gauges.read());
        all.addAll(market.driver.metrics.all.read());
        return all;
    }

    @Override
    public Map<String, String> unusable() {
        String problem = market.settingsProblem();
        return problem.isEmpty()
                ? Map.of()
                : List.of("cpus", "memory", "disk", "gpus", "slots").stream()
                        .collect(Collectors.toMap(key -> MarketConfig.PID + "/share." + key, _ -> problem));
    }

    @Override
    public Optional<String> objection(String component) {
        return market.driver.updates.objection(component, market.driver.jobs.running());
    }
}
