package network.mycelium.identity.provider.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.Deed;
import network.mycelium.identity.provider.compat.Format1Genesis;
import network.mycelium.identity.provider.membership.PendingJoin;
import network.mycelium.node.command.CommandRecorder;
import network.mycelium.node.command.Readiness;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Whether this node has its place among the members of its network: what is about the network waits for that after a
/// start. From then on commands are on the audit record.
@Component
public final class NetworkReadiness implements Readiness, CommandRecorder {
    private static final String ACTION = "command";

    /// A service that comes after all others of a member, and after those that wait for them.
    public static final class Loaded {}

    private final Path genesis;
    private final PendingJoin next;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Loaded taken;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile NetworkIdentity identity;

    @Activate
    public NetworkReadiness(BundleContext context) {
        this(Path.of(context.getProperty("mycelium.home")));
    }

    NetworkReadiness(Path home) {
        this.genesis = home.resolve("state/network/genesis");
        this.next = new PendingJoin(genesis.getParent());
    }

    /// What forgets the network must be there for who cannot take its place in it.
    @Override
    public boolean isNeededBy(String scope, String command) {
        return scope.equals("network")
                && !command.equals("leave")
                && !command.equals(UpgradeCommands.UPGRADE)
                && !(command.equals("join") && isMoving());
    }

    private boolean isMoving() {
        return Files.notExists(genesis) && next.exists();
    }

    /// A node of no network has none to take.
    @Override
    public boolean isReady() {
        return taken != null || (!next.exists() && Files.notExists(genesis));
    }

    @Override
    public String problem() {
        if (isMoving()) {
            return "This node is moving to another network, and has not joined it yet. See `node health`.";
        }
        if (Format1Genesis.isIn(genesis)) {
            return "This node's network is of format 1. Run `network upgrade` on its founder; `node health` has details.";
        }
        return "This node belongs to a network but has not loaded it. Retry if it has just started."
                + " Otherwise `node log --level ERROR` shows why; `network leave` deletes that" + " network's state.";
    }

    @Override
    public Optional<String> whyMissing() {
        return Files.exists(genesis)
                ? Optional.of(
                        "This node is a member of a network, but the service for this command is still starting or has"
                                + " failed. Retry in a moment; if it persists, see `node health`.")
                : Optional.empty();
    }

    @Override
    public void note(String caller, String key, String command, String outcome) throws IOException {
        NetworkIdentity record = identity;
        if (record == null) {
            return;
        }
        try {
            record.note(new Deed(caller, key, ACTION, command, outcome));
        } catch (IdentityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
