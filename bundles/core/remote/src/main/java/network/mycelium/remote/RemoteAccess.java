package network.mycelium.remote;

import java.nio.file.Path;
import network.mycelium.identity.OwnerPolicy;
import network.mycelium.node.command.Access;

/// Applies the owner's policy to remote commands and orders. It reads the file for each of them.
final class RemoteAccess {
    static final String REFUSAL = "The owner of this node permits no remote commands (%s).".formatted(OwnerPolicy.FILE);

    private RemoteAccess() {}

    static boolean isRefused(Path home) {
        return limit(home, Access.FULL) == Access.RESTRICTED;
    }

    static Access limit(Path home, Access wanted) {
        return OwnerPolicy.read(home)
                .map(OwnerPolicy::commands)
                .filter(most -> most.compareTo(wanted) < 0)
                .orElse(wanted);
    }
}
