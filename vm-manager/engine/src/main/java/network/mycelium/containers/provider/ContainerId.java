package network.mycelium.containers.provider;

import java.nio.charset.StandardCharsets;
import network.mycelium.files.Sha256;

/// What the runtime knows a container or a machine by: a name for people, and what tells it from others of that name.
public final class ContainerId {
    private static final int NAME = 48;
    private static final int DIGEST = 8;

    private ContainerId() {}

    /// Alike for what is alike.
    ///
    /// @param made what it is made of
    public static String of(String name, String made) {
        return name.substring(0, Math.min(name.length(), NAME)) + "-"
                + Sha256.of(made.getBytes(StandardCharsets.UTF_8)).substring(0, DIGEST);
    }
}
