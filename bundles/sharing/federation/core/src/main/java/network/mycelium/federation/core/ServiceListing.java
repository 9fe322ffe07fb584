package network.mycelium.federation.core;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.wire.ProtoWriter;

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

    public static byte[] encodeAll(List<ServiceListing> all) {
        var out = new ProtoWriter();
        all.forEach(listing -> out.bytes(1, listing.toBytes()));
        return out.toBytes();
    }

    public static List<ServiceListing> parseAll(byte[] bytes) {
        return bounded(new WireMessage(bytes).list(1, MAX, ServiceListing::parse));
    }

    public byte[] toBytes() {
        var out = new ProtoWriter().text(1, service);
        for (Port port : ports) {
            out.message(
                    2,
                    new ProtoWriter()
                            .text(1, port.name())
                            .varint(2, port.number())
                            .varint(3, port.udp() ? 1 : 0));
        }
        return out.varint(3, ready ? 1 : 0).toBytes();
    }

    public static ServiceListing parse(byte[] bytes) {
        var in = new WireMessage(bytes);
        List<Port> ports = in.list(2, MAX_PORTS, WireMessage::new).stream()
                .map(port -> new Port(port.text(1), port.integer(2), port.flag(3)))
                .toList();
        return new ServiceListing(in.text(1), ports, in.flag(3));
    }
}
