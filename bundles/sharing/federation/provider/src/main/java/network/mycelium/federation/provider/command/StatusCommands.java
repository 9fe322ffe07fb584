package network.mycelium.federation.provider.command;

import java.io.IOException;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.federation.core.Export;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Isolation;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.provider.agreement.AgreementDescriber;
import network.mycelium.federation.provider.agreement.Agreements;
import network.mycelium.federation.provider.agreement.OwnAgreement;
import network.mycelium.federation.provider.bridge.Discovery;
import network.mycelium.federation.provider.bridge.LinkStatus;
import network.mycelium.federation.provider.member.BridgeReport;
import network.mycelium.federation.provider.member.Partner;
import network.mycelium.federation.provider.node.FederationComponent;
import network.mycelium.federation.provider.node.FederationNode;
import network.mycelium.federation.provider.stream.StartingService;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.SeparateHost;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The commands that show agreements, bridges and other networks' services.
@Component(service = CommandGroup.class)
public final class StatusCommands extends FederationCommandGroup {
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile FederationComponent component;

    @Reference
    HostFactory hosts;

    @Reference
    NetworkIdentity identity;

    private final Supplier<FederationNode> source;

    public StatusCommands() {
        source = () -> StartingService.await(identity, () -> component).federation();
    }

    /// Without OSGi.
    public StatusCommands(FederationNode federation) {
        source = () -> federation;
    }

    @Override
    FederationNode federation() {
        return source.get();
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                SCOPE,
                Command.named("status", "Show the network's ID, its isolation mode and this node's bridge")
                        .access(Access.READ_ONLY)
                        .answers("{network, isolation, discoverable:texts, agreements:integer, bridge:texts}")
                        .runs(a -> status()),
                Command.named("list", "List the agreements with other networks")
                        .access(Access.READ_ONLY)
                        .answers("[name, state, level, exports:texts, imports:texts, expires:time, problem]")
                        .runs(a -> list()),
                Command.named("show", "Show both halves of an agreement, and its terms")
                        .argument("NETWORK", NETWORK_HELP)
                        .access(Access.READ_ONLY)
                        .answers("{name, network, state, problem, level, exports:texts, limits, expires:time,"
                                + " bridges:texts, partnerLevel, partnerExports:texts, partnerExpires:time?,"
                                + " partnerBridges:texts, termsHash, terms}")
                        .example("bob")
                        .runs(this::show),
                Command.named("services", "List the services that other networks export to this one")
                        .access(Access.READ_ONLY)
                        .answers("[network, name, address, ports:texts, ready:flag]")
                        .runs(a -> services()),
                Command.named("bridges", "List this network's bridges for each agreement")
                        .access(Access.READ_ONLY)
                        .answers("[network, bridge, connected:flag, milliseconds:number?, addresses:texts, problem]")
                        .runs(a -> bridges()),
                Command.named("discover", "List the services of a network whose isolation mode is permissive")
                        .argument(
                                "ADDRESS",
                                ValueType.parsedBy(Multiaddr::parse),
                                "Address of its bridge, as its `federation status` shows it")
                        .answers("[service, ports:texts, ready:flag]")
                        .example(
                                "/dns4/bridge.example.org/tcp/4002/p2p/12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA")
                        .runs(this::discover));
    }

    private Table status() {
        FederationNode federation = federation();
        Agreements agreements = federation.reader.read();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("network", federation.home.network().id());
        fields.put("isolation", agreements.isolation().mode().text());
        fields.put("discoverable", texts(agreements.isolation().exports()));
        fields.put(
                "agreements",
                agreements.all().stream().filter(OwnAgreement::isActive).count());
        fields.put(
                "bridge",
                federation
                        .local
                        .get()
                        .map(bridge -> addresses(bridge.status().entry()))
                        .orElse(List.of()));
        return Table.single(fields);
    }

    private static List<String> addresses(BridgeEntry bridge) {
        return bridge.addresses().isEmpty()
                ? List.of("/p2p/" + bridge.key())
                : bridge.addresses().stream()
                        .map(address -> address.of(bridge.key()).toString())
                        .toList();
    }

    private Table list() {
        Agreements agreements = federation().reader.read();
        Table table = Table.of("name", "state", "level", "exports", "imports", "expires", "problem");
        for (OwnAgreement own : agreements.all()) {
            Partner partner = federation().router.partner(own);
            Agreement half = own.agreement();
            table.row(
                    own.name(),
                    partner.state(),
                    partner.grant().map(Grant::level).orElse(half.own().level()).text(),
                    texts(half.own().exports()),
                    partner.grant().map(grant -> texts(grant.imports())).orElse(List.of()),
                    partner.grant()
                            .map(grant -> grant.partner().expires())
                            .filter(half.expires()::isAfter)
                            .orElse(half.expires()),
                    problem(partner));
        }
        for (Agreement half : agreements.proposed()) {
            table.row(
                    half.name(),
                    "proposed",
                    half.own().level().text(),
                    texts(half.own().exports()),
                    List.of(),
                    half.expires(),
                    (half.revoked() ? "the revocation" : "it") + " awaits approval; see `network proposals`");
        }
        return table;
    }

    /// Why the agreement is not connected, or else why an export has no effect.
    private String problem(Partner partner) {
        if (!partner.problem().isEmpty() || partner.grant().isEmpty()) {
            return partner.problem();
        }
        Grant grant = partner.grant().get();
        Stream<String> withheld = grant.withheld().stream()
                .map(export -> "%s requires the level %s"
                        .formatted(export, export.kind().level().text()));
        List<ServiceListing> present = federation().services.services(grant.name());
        Stream<String> missing = grant.own().own().exports().stream()
                .filter(export -> export.kind() == Export.Kind.SERVICE
                        && federation().services.hasProxy())
                .filter(export -> present.stream().noneMatch(one -> export.covers(one.service())))
                .map(export -> "%s does not exist, or its access refuses %s".formatted(export, grant.name()));
        return Stream.concat(withheld, missing).findFirst().orElse("");
    }

    private Table show(Arguments a) {
        OwnAgreement own = agreement(a);
        Partner partner = federation().router.partner(own);
        Agreement half = own.agreement();
        Optional<Agreement> other = partner.grant().map(Grant::partner);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", own.name());
        fields.put("network", own.partner());
        fields.put("state", partner.state());
        fields.put("problem", problem(partner));
        fields.put("level", half.own().level().text());
        fields.put("exports", texts(half.own().exports()));
        fields.put("limits", AgreementDescriber.limits(half.limits()));
        fields.put("expires", half.expires());
        fields.put(
                "bridges",
                half.own().bridges().stream()
                        .map(bridge -> federation().home.name(bridge.member()))
                        .toList());
        fields.put("partnerLevel", other.map(one -> one.own().level().text()).orElse(""));
        fields.put(
                "partnerExports", other.map(one -> texts(one.own().exports())).orElse(List.of()));
        fields.put("partnerExpires", other.map(Agreement::expires));
        fields.put(
                "partnerBridges",
                other.map(one -> one.own().bridges()).orElse(half.partnerBridges()).stream()
                        .flatMap(bridge -> addresses(bridge).stream())
                        .toList());
        fields.put("termsHash", half.terms().isEmpty() ? "" : half.terms().hash());
        fields.put("terms", half.terms().text());
        return Table.single(fields);
    }

    private Table services() {
        Table table = Table.of("network", "name", "address", "ports", "ready");
        for (Partner partner : federation().partners()) {
            String network = partner.own().name();
            for (ServiceListing listing : partner.services()) {
                table.row(
                        network,
                        "%s.svc.%s.internal".formatted(listing.service(), network),
                        federation()
                                .services
                                .address(network, listing.service())
                                .map(InetAddress::getHostAddress)
                                .orElse(""),
                        texts(listing.ports()),
                        listing.ready());
            }
        }
        return table;
    }

    private Table bridges() {
        FederationNode federation = federation();
        Table table = Table.of("network", "bridge", "connected", "milliseconds", "addresses", "problem");
        for (OwnAgreement own : federation.reader.read().all()) {
            List<BridgeReport> reports = federation.router.reports(own);
            for (BridgeEntry entry : own.isActive() ? own.agreement().own().bridges() : List.<BridgeEntry>of()) {
                Optional<BridgeReport> report = reports.stream()
                        .filter(each -> each.member().equals(entry.member()))
                        .findFirst();
                Optional<BridgeReport> connected = report.filter(one -> one.isConnected(own.partner()));
                table.row(
                        own.name(),
                        federation.home.name(entry.member()),
                        connected.isPresent(),
                        connected.map(
                                one -> Math.round(one.roundTrip(own.partner()).toNanos() / 1e5) / 10.0),
                        texts(entry.addresses()),
                        report.map(one -> problem(one, own, entry)).orElse("its bridge is not running"));
            }
        }
        return table;
    }

    private static String problem(BridgeReport report, OwnAgreement own, BridgeEntry listed) {
        if (!report.problem().isEmpty()) {
            return report.problem();
        }
        String problem = report.link(own.partner()).map(LinkStatus::problem).orElse("");
        boolean moved = report.status()
                .filter(status -> !Set.copyOf(status.entry().addresses()).equals(Set.copyOf(listed.addresses())))
                .isPresent();
        String hint = "its addresses have changed; run `federation update %s`".formatted(own.name());
        return moved ? (problem.isEmpty() ? hint : problem + "; " + hint) : problem;
    }

    private Table discover(Arguments a) throws IOException {
        if (federation().reader.read().isolation().mode() == Isolation.Mode.STRICT) {
            throw new IllegalArgumentException("The isolation mode strict allows no contact with other networks.");
        }
        Multiaddr address = a.get("ADDRESS", Multiaddr.class);
        Table table = Table.of("service", "ports", "ready");
        try (SeparateHost separate = hosts.createTemporary(HostFactory.Limits.DEFAULT)) {
            Discovery.ask(separate.host(), address)
                    .forEach(listing -> table.row(listing.service(), texts(listing.ports()), listing.ready()));
        } catch (IOException e) {
            throw new IOException("%s lists no services: %s".formatted(address.withoutPeer(), e.getMessage()), e);
        }
        return table;
    }
}
