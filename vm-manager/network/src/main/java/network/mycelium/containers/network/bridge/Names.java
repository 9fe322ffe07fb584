package network.mycelium.containers.network.bridge;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import network.mycelium.files.Sha256;

/// Names of interfaces and namespaces, derived from the node's, so that those of several nodes on one machine differ.
/// The
/// system takes 15 characters for an interface.
record Names(String node) {
    /// What names of all our bridges begin with.
    static final String BRIDGE = "my-";

    /// The bridge, and the tables of its rules.
    String bridge() {
        return BRIDGE + digest(node).substring(0, 8);
    }

    /// The device that leads to virtual machines.
    String machines() {
        return bridge() + "-vm";
    }

    /// What the names of all cables of this node begin with.
    String cables() {
        return "mv" + digest(node).substring(0, 4);
    }

    /// The end of a container's cable that is on the bridge.
    String cable(String container) {
        return cables() + digest(container).substring(0, 9);
    }

    /// The file name of a container's namespace.
    String namespace(String container) {
        if (!container.matches("[A-Za-z0-9][A-Za-z0-9_.-]{0,199}")) {
            throw new IllegalArgumentException("Invalid container ID '%s'".formatted(container));
        }
        return "mycelium-%s-%s".formatted(digest(node).substring(0, 8), container);
    }

    /// A locally administered MAC address for an address on the bridge.
    static String mac(InetAddress address) {
        return "02:6d:" + HexFormat.ofDelimiter(":").formatHex(address.getAddress());
    }

    int number() {
        return Integer.parseUnsignedInt(digest(node).substring(0, 8), 16);
    }

    private static String digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
