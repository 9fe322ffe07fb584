package network.mycelium.ipfs.swarm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.swarm.PublicIpfs.Running;
import network.mycelium.ipfs.swarm.ReachabilityProbe.Reachability;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.setting.UnusableSettings;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The health check and the metrics of `ipfs-public`.
@Component
public final class PublicStatus implements HealthCheck, MetricSource, UnusableSettings {
    private static final int MAX_NAMED = 5;

    private final PublicIpfs ipfs;

    @Activate
    public PublicStatus(@Reference PublicIpfs ipfs) {
        this.ipfs = ipfs;
    }

    @Override
    public String name() {
        return "ipfs-public";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        ipfs.startFailure()
                .ifPresent(why -> problems.add(
                        new Problem("public IPFS is off: " + why, "correct the settings of " + PublicConfig.PID)));
        if (ipfs.running().isEmpty()) {
            return new Finding("off", problems);
        }
        Running running = ipfs.running().get();
        PublicHost host = running.host();
        host.listenFailure()
                .ifPresent(why -> problems.add(new Problem(
                        "IPFS nodes cannot connect: " + why,
                        "choose a free port in the setting listen of " + PublicConfig.PID)));
        host.joinFailure()
                .ifPresent(why -> problems.add(new Problem(
                        "no DHT server responds: " + why,
                        "check the settings bootstrap and dht of " + PublicConfig.PID)));
        if (host.reachability() == Reachability.UNREACHABLE
                && !running.exported().roots().isEmpty()) {
            problems.add(new Problem(
                    "IPFS nodes cannot dial this node for its published content",
                    "forward its port on the router, or set bootstrap on a reachable member instead"));
        }
        running.publisher().states().all().entrySet().stream()
                .filter(entry -> entry.getValue().problem().isPresent())
                .limit(MAX_NAMED)
                .forEach(entry -> problems.add(new Problem(
                        "%s is not announced: %s"
                                .formatted(
                                        entry.getKey().path(),
                                        entry.getValue().problem().orElseThrow()),
                        "see `ipfs published`; the node retries until you run `ipfs unpublish`")));
        return new Finding(
                "DHT %s with %d peers"
                        .formatted(
                                host.isServer() ? "server" : "client",
                                host.dht().peers()),
                problems);
    }

    @Override
    public Map<String, String> unusable() {
        Map<String, String> all = new HashMap<>();
        ipfs.startFailure().ifPresent(why -> all.put(PublicConfig.PID + "/bootstrap", why));
        ipfs.running()
                .flatMap(running -> running.host().listenFailure())
                .ifPresent(why -> all.put(PublicConfig.PID + "/listen", why));
        return all;
    }

    @Override
    public List<Metric> read() {
        Optional<PublicHost> host = ipfs.running().map(Running::host);
        List<Metric> all = new ArrayList<>(ipfs.metrics().read());
        all.add(metric(
                "connections",
                "Connections to IPFS nodes outside the network.",
                host.map(h -> h.host().connections().size())));
        all.add(metric(
                "dht_peers",
                "Servers in the DHT's routing table.",
                host.map(h -> h.dht().peers())));
        all.add(metric("dht_server", "1 while this node is a DHT server.", host.map(h -> h.isServer() ? 1 : 0)));
        all.add(metric(
                "dht_records",
                "DHT records that this node stores for others.",
                host.map(h -> h.dht().storedRecords())));
        all.add(metric(
                "roots",
                "Published roots that this node serves.",
                ipfs.running().map(r -> r.exported().roots().size())));
        all.add(metric(
                "sent_bytes_total",
                "Bytes of blocks sent to IPFS nodes.",
                host.map(h -> h.exchange().sent())));
        all.add(metric(
                "received_bytes_total",
                "Bytes of blocks fetched from IPFS nodes.",
                host.map(h -> h.exchange().received())));
        return all;
    }

    private static Metric metric(String name, String help, Optional<Number> value) {
        return new Metric(
                "mycelium_ipfs_public_" + name,
                name.endsWith("_total") ? Metric.Type.COUNTER : Metric.Type.GAUGE,
                help,
                List.of(new Metric.Sample("", Map.of(), value.orElse(0).doubleValue())));
    }
}
