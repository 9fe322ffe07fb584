package network.mycelium.containers.core.address;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.core.Deployment;

/// Addresses of services. Each has a block of [#BLOCK]: the first is that of the service, those after it are of its
/// replicas, by their numbers.
///
/// @param first of the range, as a number
/// @param blocks how many there are; the first is nobody's, for networks have a meaning for its addresses
public record ServiceAddresses(int first, int blocks) {
    /// Replicas beyond the fifteenth have their addresses in further blocks.
    public static final int BLOCK = 16;

    /// @param range as `10.96.0.0/16`; at least a /24
    /// @throws IllegalArgumentException if it is none
    public static ServiceAddresses of(String range) {
        String[] parts = range.split("/", 2);
        int prefix = parts.length == 2 && parts[1].matches("\\d{1,2}") ? Integer.parseInt(parts[1]) : 0;
        if (prefix < 8 || prefix > 24) {
            throw new IllegalArgumentException(
                    "Invalid service range: expected /8 to /24, such as 10.96.0.0/16, not " + range);
        }
        return new ServiceAddresses(number(parts[0]) & -1 << 32 - prefix, 1 << 32 - prefix - 4);
    }

    /// The same for the same key, unless another service has it.
    ///
    /// @param key of the service, as [Deployment#key()]
    /// @param taken addresses of other services
    /// @throws IllegalStateException if all are taken
    public String choose(String key, Collection<String> taken) {
        int begin = Math.floorMod(key.hashCode() * 0x9e3779b9, blocks - 1);
        for (int i = 0; i < blocks - 1; i++) {
            String address = text(first + BLOCK * (1 + (begin + i) % (blocks - 1)));
            if (!taken.contains(address)) {
                return address;
            }
        }
        throw new IllegalStateException("All %d service addresses are in use".formatted(blocks - 1));
    }

    /// @param service its address; empty while it has none
    /// @param replica from 1
    /// @return empty if it has none of its own
    public static Optional<String> ofReplica(String service, int replica) {
        return service.isEmpty() || replica < 1 || replica >= BLOCK
                ? Optional.empty()
                : Optional.of(text(number(service) + replica));
    }

    /// @param replica from 1
    /// @return empty if it has none of its own
    public static Optional<String> ofReplica(Deployment deployment, int replica) {
        List<String> further = deployment.discovery().addressBlocks();
        if (replica < BLOCK) {
            return ofReplica(deployment.address(), replica);
        }
        return replica / BLOCK > further.size()
                ? Optional.empty()
                : Optional.of(text(number(further.get(replica / BLOCK - 1)) + replica % BLOCK));
    }

    /// The further blocks for a number of replicas. Those that it has stay, so no replica's address changes.
    ///
    /// @param taken the blocks of all services, its own included
    /// @throws IllegalStateException if all are taken
    public List<String> grown(String key, List<String> present, int replicas, Collection<String> taken) {
        List<String> further = new ArrayList<>(present);
        Set<String> used = new HashSet<>(taken);
        while (further.size() < replicas / BLOCK) {
            further.add(choose(key, used));
            used.add(further.getLast());
        }
        return further;
    }

    /// The first address of the block that an IPv4 address is in.
    public static InetAddress block(InetAddress address) {
        return InetAddress.ofLiteral(text(number(address.getHostAddress()) & -BLOCK));
    }

    private static int number(String address) {
        String[] parts = address.split("\\.", -1);
        int number = 0;
        for (String part : parts) {
            if (parts.length != 4 || !part.matches("\\d{1,3}") || Integer.parseInt(part) > 255) {
                throw new IllegalArgumentException("Invalid IPv4 address: " + address);
            }
            number = number << 8 | Integer.parseInt(part);
        }
        return number;
    }

    private static String text(int number) {
        return "%d.%d.%d.%d".formatted(number >>> 24, number >>> 16 & 255, number >>> 8 & 255, number & 255);
    }
}
