package network.mycelium.federation.core;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.federation.core.proto.Wire;

/// What another network learns of an exported service.
///
/// @param service `NAME.NAMESPACE`
/// @param ready whether it has a ready replica
public record ServiceListing(String service, List<Port> ports, boolean ready) {
    /// Services that one network lists for another.
    public static final int MAX = 256;

    /// Ports of those services together. Each is a socket on every importing node.
    public static final int MAX_TOTAL_PORTS = 1_024;

    public static final int MAX_PORTS = 64;

    /// A declared port.
    ///
    /// @param name a DNS label, or empty
    public record Port(String name, int number, boolean udp) {
        public Port {
            if (!name.isEmpty()) {
                Names.label("port name", name);
            }
            if (number < 1 || number > 0xffff) {
                throw new IllegalArgumentException("Invalid port %d: expected 1 to 65535.".formatted(number));
            }
        }

        @Override
        public String toString() {
            return number + (udp ? "/udp" : "");
        }
    }

    public ServiceListing {
        Names.service(service);
        ports = ports.stream().limit(MAX_PORTS).toList();
    }

    /// The first listings, as far as they are within the limits.
    public static List<ServiceListing> bounded(List<ServiceListing> all) {
        int count = 0;
        int ports = 0;
        while (count < Math.min(MAX, all.size())
                && (ports += all.get(count).ports.size()) <= MAX_TOTAL_PORTS) {
            count++;
        }
        return List.copyOf(all.subList(0, count));
    }

    /// What several bridges list, by name. A service is ready if any of them says so.
    public static List<ServiceListing> merged(List<ServiceListing> all) {
        Map<String, ServiceListing> byName = new TreeMap<>();
        all.forEach(listing -> byName.merge(listing.service, listing, (one, other) -> one.ready ? one : other));
        return bounded(List.copyOf(byName.values()));
    }

    /// As seen through a bridge that may be unreachable.
    public ServiceListing readyIf(boolean reachable) {
        return new ServiceListing(service, ports, ready && reachable);
    }

    public static Wire.ServiceListings toWire(List<ServiceListing> all) {
        var out = Wire.ServiceListings.newBuilder();
        for (ServiceListing listing : all) {
            var service = out.addServicesBuilder().setService(listing.service).setReady(listing.ready);
            listing.ports.forEach(port -> service.addPortsBuilder()
                    .setName(port.name)
                    .setNumber(port.number)
                    .setUdp(port.udp));
        }
        return out.build();
    }

    public static List<ServiceListing> parseAll(byte[] bytes) {
        return from(Parsers.SERVICE_LISTINGS.parse(bytes));
    }

    public static List<ServiceListing> from(Wire.ServiceListings in) {
        return bounded(
                in.getServicesList().stream().map(ServiceListing::listing).toList());
    }

    private static ServiceListing listing(Wire.ServiceListing in) {
        List<Port> ports = in.getPortsList().stream()
                .map(port -> new Port(port.getName(), port.getNumber(), port.getUdp()))
                .toList();
        return new ServiceListing(in.getService(), ports, in.getReady());
    }
}
