package network.mycelium.libp2p.provider.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.node.command.Readiness;
import network.mycelium.node.health.HealthCheck.Problem;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Whether this node is on the network, for all commands that need that. It ranks before what needs the network itself,
/// so
/// that the cause is told and not what follows from it.
@Component(property = Constants.SERVICE_RANKING + ":Integer=100")
public final class NetworkAccess implements Readiness {
    /// A service that comes after all others of libp2p, so that who waits for them has them then.
    public static final class Complete {}

    private final Path home;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Complete complete;

    @Activate
    public NetworkAccess(BundleContext context) {
        this(Path.of(context.getProperty("mycelium.home")));
    }

    NetworkAccess(Path home) {
        this.home = home;
    }

    /// Commands of `network:` come with it; those of `p2p:` are here at all times, so others there are none.
    @Override
    public boolean isNeededBy(String scope, String command) {
        return scope.equals("network") || scope.equals("p2p") && PeerCommands.has(command);
    }

    @Override
    public boolean isReady() {
        return complete != null;
    }

    @Override
    public String problem() {
        try {
            Problem problem =
                    new ListenCheck(home, List.of()).absent().problems().getFirst();
            return sentence(problem.problem()) + "\n" + sentence(problem.remedy());
        } catch (IOException e) {
            return "This node is not on the network, and its log cannot be read: " + e;
        }
    }

    private static String sentence(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }
}
