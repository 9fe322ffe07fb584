package network.mycelium.federation.provider.member;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.ProvenAgreement;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.provider.agreement.HomeNetwork;
import network.mycelium.federation.provider.agreement.OwnAgreement;
import network.mycelium.federation.provider.bridge.LinkStatus;

/// An agreement as a member sees it: the own half, and what the bridges report.
///
/// @param grant empty unless both networks have approved it, and neither has stopped it
/// @param services the partner's, as far as the grant covers them. None is ready while no bridge is connected
/// @param problem why no bridge is connected
public record Partner(
        OwnAgreement own, String state, Optional<Grant> grant, List<ServiceListing> services, String problem) {
    public static final String CONNECTED = "connected";
    public static final String DISCONNECTED = "disconnected";
    /// The partner has not approved the agreement yet.
    public static final String WAITING = "waiting";
    /// The partner has revoked or suspended the agreement, or let it expire.
    public static final String REFUSED = "refused";

    /// @param reports of the bridges that the agreement lists
    static Partner of(OwnAgreement own, List<BridgeReport> reports, HomeNetwork home) {
        if (!own.isActive()) {
            return new Partner(own, own.state().text(), Optional.empty(), List.of(), "");
        }
        String network = own.partner();
        Optional<BridgeReport> best = reports.stream()
                .max(Comparator.comparing((BridgeReport report) -> report.isConnected(network))
                        .thenComparing(report -> report.problem().isEmpty())
                        .thenComparing(report -> isRefused(report.link(network)))
                        .thenComparing(report -> report.link(network)
                                .flatMap(LinkStatus::proven)
                                .map(proven -> proven.agreement().revised())
                                .orElse(Instant.MIN)));
        Optional<LinkStatus> link = best.flatMap(report -> report.link(network));
        Optional<Agreement> half = link.flatMap(LinkStatus::proven)
                .filter(proven -> proven.mismatch(own.agreement()).isEmpty())
                .map(ProvenAgreement::agreement);
        boolean connected = half.isPresent() && best.get().isConnected(network);
        String problem = connected ? "" : problem(best, link, home);
        if (half.isEmpty() || isRefused(link)) {
            return new Partner(own, half.isEmpty() ? WAITING : REFUSED, Optional.empty(), List.of(), problem);
        }
        var grant = new Grant(own.agreement(), half.get());
        List<ServiceListing> services = ServiceListing.merged(reports.stream()
                .filter(report -> connected ? report.isConnected(network) : report == best.get())
                .flatMap(report -> report.link(network).stream())
                .flatMap(status -> status.services().stream())
                .filter(listing -> grant.importsService(listing.service()))
                .map(listing -> listing.readyIf(connected))
                .toList());
        return new Partner(own, connected ? CONNECTED : DISCONNECTED, Optional.of(grant), services, problem);
    }

    private static boolean isRefused(Optional<LinkStatus> link) {
        return link.filter(one -> one.state() == LinkStatus.State.REFUSED).isPresent();
    }

    private static String problem(Optional<BridgeReport> best, Optional<LinkStatus> link, HomeNetwork home) {
        if (best.isEmpty()) {
            return "no bridge of the agreement is running";
        }
        return best.get().problem().isEmpty()
                ? link.map(LinkStatus::problem).orElse("the bridge does not know the agreement yet")
                : "bridge %s: %s"
                        .formatted(home.name(best.get().member()), best.get().problem());
    }
}
