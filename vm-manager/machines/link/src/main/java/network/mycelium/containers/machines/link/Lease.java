package network.mycelium.containers.machines.link;

import java.net.Inet4Address;
import java.net.InetAddress;

/// What a virtual machine is told of its network, alike on every node.
///
/// @param card the address of its network card, as QEMU takes it for `mac=`: the same on every node
/// @param address its own, for ever
/// @param prefix how many bits all addresses of its range share
/// @param router an address of that range which nobody has; its node answers there
/// @param nameServer who resolves names for it
/// @param hostName as DNS has it
/// @param mtu the largest packet it sends and takes
public record Lease(
        String card,
        InetAddress address,
        int prefix,
        InetAddress router,
        InetAddress nameServer,
        String hostName,
        int mtu) {
    public Lease {
        if (!(address instanceof Inet4Address)
                || !(router instanceof Inet4Address)
                || !(nameServer instanceof Inet4Address)) {
            throw new IllegalArgumentException("VMs require IPv4 addresses");
        }
        if (prefix < 1 || prefix > 30 || mtu < 576 || mtu > Packet.LARGEST) {
            throw new IllegalArgumentException("Invalid network: prefix length %d, MTU %d".formatted(prefix, mtu));
        }
        if (!card.matches("[0-9a-f]{2}(:[0-9a-f]{2}){5}")) {
            throw new IllegalArgumentException("Invalid MAC address '%s'".formatted(card));
        }
        if (!hostName.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")) {
            throw new IllegalArgumentException("Invalid host name '%s'".formatted(hostName));
        }
    }

    long hardware() {
        return Long.parseLong(card.replace(":", ""), 16);
    }
}
