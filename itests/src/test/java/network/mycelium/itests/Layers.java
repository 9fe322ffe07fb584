package network.mycelium.itests;

import java.util.List;

/// The layers of the node, by the names of packages: the first part after `network.mycelium` is the capability that a
/// package belongs to. A capability that is named here nowhere is one of the many above the core.
final class Layers {
    private static final String ROOT = "network.mycelium.";

    /// From below; those in one line know nothing of each other.
    private static final List<List<String>> ORDER = List.of(
            List.of("files", "support", "tar"),
            List.of("backup"),
            List.of("node"),
            List.of("storage"),
            List.of("libp2p"),
            List.of("identity"),
            List.of("repository"),
            List.of("component"),
            List.of("trust"),
            List.of("spores"),
            List.of("bft"));

    /// They show what others bring, so they are above all.
    private static final List<String> SURFACES = List.of("shell", "http", "dashboard");

    /// Brings other nodes' commands to the shell, and the shell to other nodes.
    private static final String REMOTE = "remote";

    private Layers() {}

    static boolean isOurs(String name) {
        return name.startsWith(ROOT);
    }

    /// Which capability a package belongs to.
    static String capability(String name) {
        return name.substring(ROOT.length()).split("\\.")[0];
    }

    /// Whether one capability may know another one's api.
    static boolean mayKnow(String from, String to) {
        boolean equals = height(from) == ORDER.size() && height(to) == ORDER.size();
        return from.equals(to) || equals || height(from) > height(to);
    }

    private static int height(String capability) {
        if (capability.equals(REMOTE)) {
            return ORDER.size() + 2;
        }
        if (SURFACES.contains(capability)) {
            return ORDER.size() + 1;
        }
        for (int height = 0; height < ORDER.size(); height++) {
            if (ORDER.get(height).contains(capability)) {
                return height;
            }
        }
        return ORDER.size();
    }
}
