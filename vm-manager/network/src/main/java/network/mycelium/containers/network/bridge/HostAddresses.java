package network.mycelium.containers.network.bridge;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Set;
import java.util.stream.Collectors;

/// The addresses at which ports are published. A wildcard socket would also occupy its port at every service address.
public final class HostAddresses {
    private HostAddresses() {}

    /// All addresses of this host, except link-local ones and those of the container networks.
    public static Set<InetAddress> now() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(device -> !device.getName().startsWith(Names.BRIDGE))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLinkLocalAddress())
                    .collect(Collectors.toUnmodifiableSet());
        } catch (SocketException e) {
            throw new UncheckedIOException("Cannot list the addresses of this host", e);
        }
    }
}
