package network.mycelium.federation.provider.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.Export;
import network.mycelium.federation.provider.agreement.OwnAgreement;
import network.mycelium.federation.provider.bridge.Bridge;
import network.mycelium.federation.provider.bridge.BridgeStatus;
import network.mycelium.federation.provider.bridge.LinkStatus;
import network.mycelium.federation.provider.member.Partner;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Federation in the node's health and metrics.
@Component
public final class FederationHealth implements HealthCheck, MetricSource {
    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

    private final FederationNode federation;
    private final Metrics gauges = new Metrics();

    @Activate
    public FederationHealth(@Reference FederationComponent component) {
        this(component.federation());
    }

    /// Without OSGi.
    public FederationHealth(FederationNode federation) {
        this.federation = federation;
        gauges.gauge(
                "mycelium_federation_agreements",
                "Agreements that this network serves.",
                () -> federation.partners().stream()
                        .filter(partner -> partner.own().isActive())
                        .count());
        gauges.gauge(
                "mycelium_federation_connected",
                "Agreements that this node can use through a bridge.",
                () -> connected(federation.partners()));
        gauges.gauge(
                "mycelium_federation_open_streams",
                "Streams that cross this bridge.",
                () -> federation.local.get().map(Bridge::openStreams).orElse(0));
    }

    private static long connected(List<Partner> partners) {
        return partners.stream()
                .filter(partner -> partner.state().equals(Partner.CONNECTED))
                .count();
    }

    @Override
    public String name() {
        return "federation";
    }

    /// Only a bridge reports the agreements' problems, so that another network cannot make every member unhealthy.
    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        federation
                .hostProblem()
                .ifPresent(why -> problems.add(new Problem(
                        "The bridge does not listen: " + why,
                        "Correct it with `node config " + FederationConfig.PID + "`.")));
        federation
                .store
                .problems()
                .forEach(why -> problems.add(new Problem(why, "Check the disk. Delete the file if it is damaged.")));
        federation
                .reader
                .read()
                .problems()
                .forEach(why -> problems.add(
                        new Problem("A statement is ignored: " + why, "Update the component federation.")));
        List<Partner> partners = federation.partners();
        Optional<BridgeStatus> bridge = federation.local.get().map(Bridge::status);
        bridge.ifPresent(status -> partners.forEach(partner -> check(partner.own(), status, problems)));
        return new Finding(
                "agreements: %d, connected: %d%s"
                        .formatted(partners.size(), connected(partners), bridge.isPresent() ? "; a bridge" : ""),
                problems);
    }

    private void check(OwnAgreement own, BridgeStatus bridge, List<Problem> problems) {
        String name = own.name();
        Agreement half = own.agreement();
        if (own.state() == OwnAgreement.State.DUPLICATE) {
            problems.add(new Problem(
                    "Two agreements have the name %s.".formatted(name),
                    "Run `federation revoke %s`.".formatted(own.partner())));
        }
        if ((own.isActive() || own.state() == OwnAgreement.State.EXPIRED)
                && federation.clock.instant().plus(EXPIRY_WARNING).isAfter(half.expires())) {
            problems.add(new Problem(
                    "The agreement with %s %s at %s."
                            .formatted(name, own.isActive() ? "expires" : "expired", half.expires()),
                    "Run `federation renew %s`, or revoke it.".formatted(name)));
        }
        if (!own.isActive()) {
            return;
        }
        Optional<LinkStatus> link = bridge.link(own.partner());
        boolean listed = half.own().hasBridge(bridge.entry().key());
        if (!listed) {
            problems.add(new Problem(
                    "The agreement with %s does not list this bridge.".formatted(name),
                    "Run `federation update %s`.".formatted(name)));
        }
        link.filter(one -> listed
                        && one.state() == LinkStatus.State.DISCONNECTED
                        && one.proven().isPresent())
                .ifPresent(one -> problems.add(new Problem(
                        "The bridge is not connected to %s: %s".formatted(name, one.problem()),
                        "Compare `federation bridges` in both networks.")));
        if (!federation.services.hasProxy()
                && half.own().exports().stream().anyMatch(export -> export.kind() != Export.Kind.CID)) {
            problems.add(new Problem(
                    "The bridge cannot export services to %s without the component containers.".formatted(name),
                    "Run `network direct containers`."));
        }
    }

    @Override
    public List<Metric> read() {
        List<Metric> all = new ArrayList<>(gauges.read());
        all.addAll(federation.metrics.all.read());
        return all;
    }
}
