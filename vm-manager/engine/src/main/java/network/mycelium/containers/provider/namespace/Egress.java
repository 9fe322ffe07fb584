package network.mycelium.containers.provider.namespace;

import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.network.bridge.Subnet;
import network.mycelium.support.address.AddressScope;

/// What the containers and VMs of tenants may reach besides the public internet.
///
/// @param tenants the quota of each
public record Egress(Map<String, Quota> tenants, Collection<Deployment> deployments) {
    private static final int BLOCK_PREFIX = Integer.SIZE - Integer.numberOfTrailingZeros(ServiceAddresses.BLOCK);

    /// The addresses of the services and replicas that are open to a tenant, and the ranges that an operator allowed.
    public List<Subnet> of(String tenant) {
        List<String> egress = tenants.get(tenant).egress();
        Stream<String> services = deployments.stream()
                .filter(one -> !one.address().isEmpty())
                .filter(one ->
                        one.namespace().equals(tenant) || egress.contains(one.namespace()) || invites(one, tenant))
                .flatMap(one -> Stream.concat(Stream.of(one.address()), one.discovery().addressBlocks().stream()))
                .map(first -> first + "/" + BLOCK_PREFIX);
        return Stream.concat(egress.stream().filter(Quota::isRange), services)
                .sorted()
                .distinct()
                .map(Subnet::parse)
                .toList();
    }

    /// Whether a node may connect to an address for a tenant's image: its containers could do the same.
    ///
    /// @param isOfHost whether the address is the node's own
    public static boolean isOpen(Quota tenant, InetAddress address, boolean isOfHost) {
        return (!isOfHost && AddressScope.isPublic(address))
                || tenant.egress().stream()
                        .filter(Quota::isRange)
                        .anyMatch(range -> Subnet.parse(range).contains(address));
    }

    /// The proxy then applies the deployment's own rules.
    private boolean invites(Deployment deployment, String tenant) {
        return deployment.access().namespaces().contains(tenant)
                || deployment.access().services().stream().anyMatch(service -> service.endsWith("." + tenant))
                || tenants.getOrDefault(deployment.namespace(), Quota.UNLIMITED)
                        .allowed()
                        .contains(tenant);
    }
}
