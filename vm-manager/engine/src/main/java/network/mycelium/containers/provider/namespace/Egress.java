package network.mycelium.containers.provider.namespace;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.network.bridge.Subnet;

/// What the containers and VMs of tenants may reach besides the public internet.
///
/// @param tenants the quota of each
public record Egress(Map<String, Quota> tenants, Collection<Deployment> deployments) {
    private static final int BLOCK_PREFIX = Integer.SIZE - Integer.numberOfTrailingZeros(ServiceAddresses.BLOCK);
    /// The prefix 64:ff9b::/96, by which a host with only IPv6 reaches the IPv4 address that follows.
    private static final byte[] NAT64 = HexFormat.of().parseHex("0064ff9b0000000000000000");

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
        return (!isOfHost && isPublic(address))
                || tenant.egress().stream()
                        .filter(Quota::isRange)
                        .anyMatch(range -> Subnet.parse(range).contains(address));
    }

    private static boolean isPublic(InetAddress address) {
        if (address instanceof Inet4Address) {
            return !address.isLoopbackAddress() && Subnet.PRIVATE.stream().noneMatch(range -> range.contains(address));
        }
        byte[] bytes = address.getAddress();
        if (Arrays.equals(bytes, 0, NAT64.length, NAT64, 0, NAT64.length)) {
            return isPublic(new Subnet(ByteBuffer.wrap(bytes).getInt(NAT64.length), Integer.SIZE).address(0));
        }
        // Global unicast is 2000::/3.
        return (bytes[0] & 0xe0) == 0x20;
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
