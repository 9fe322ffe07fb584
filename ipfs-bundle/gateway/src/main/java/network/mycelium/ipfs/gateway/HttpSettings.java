package network.mycelium.ipfs.gateway;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.gateway.rpc.RpcAccess;
import network.mycelium.ipfs.gateway.web.GatewaySettings;
import network.mycelium.support.http.HttpLimits;

/// Where content and commands are served by HTTP, and what clients get.
///
/// @param gateway where content is read; empty for nowhere
/// @param api the address of the RPC API, whose clients may do all that this node's user may; empty if it is off
/// @param limits of each of the two
/// @param content what the gateway gives
/// @param agent what this node calls itself, such as `mycelium/1.0.0`
/// @param access who may use the RPC API
/// @param resolvers the DNS resolvers for DNSLink; empty for those of the host
public record HttpSettings(
        Optional<InetSocketAddress> gateway,
        Optional<InetSocketAddress> api,
        HttpLimits limits,
        GatewaySettings content,
        String agent,
        RpcAccess access,
        List<InetSocketAddress> resolvers) {
    /// Both on this machine alone, at the ports that Kubo has.
    public static final HttpSettings DEFAULT = new HttpSettings(
            Optional.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 8080)),
            Optional.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 5001)),
            HttpLimits.DEFAULT,
            GatewaySettings.DEFAULT,
            "mycelium",
            RpcAccess.LOCAL,
            List.of());

    /// Reads `off`, or a host and a port such as `127.0.0.1:8080`, `[::1]:8080` or `localhost:0` for any free port.
    ///
    /// @throws IllegalArgumentException if it is neither
    public static Optional<InetSocketAddress> address(String text) {
        if (text.equals("off")) {
            return Optional.empty();
        }
        int colon = text.lastIndexOf(':');
        String port = text.substring(colon + 1);
        if (colon < 1 || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65_535) {
            throw new IllegalArgumentException(
                    "Invalid address '%s': expected off, or host:port such as 127.0.0.1:8080".formatted(text));
        }
        var address = new InetSocketAddress(text.substring(0, colon), Integer.parseInt(port));
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("Unknown host '%s'".formatted(text.substring(0, colon)));
        }
        return Optional.of(address);
    }

    public HttpSettings at(Optional<InetSocketAddress> gatewayAddress, Optional<InetSocketAddress> apiAddress) {
        return new HttpSettings(gatewayAddress, apiAddress, limits, content, agent, access, resolvers);
    }

    /// How long a block is waited for.
    Duration patience() {
        return content.patience();
    }
}
