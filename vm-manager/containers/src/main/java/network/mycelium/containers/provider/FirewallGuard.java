package network.mycelium.containers.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Restores the node's nftables rules after the host has removed them, as a reload of Debian's firewall does.
@Component(
        immediate = true,
        service = {})
public final class FirewallGuard {
    private static final Logger LOG = System.getLogger(FirewallGuard.class.getName());
    private static final Duration PERIOD = Duration.ofSeconds(10);

    private final Engine engine;
    private final ControlLoop loop;

    @Activate
    public FirewallGuard(@Reference Engine engine) {
        this.engine = engine;
        this.loop = ControlLoop.every("containers-firewall", PERIOD, this::restore)
                .aligned()
                .delayed()
                .start();
    }

    private void restore() throws IOException {
        Optional<Engine.Parts> parts = engine.partsNow();
        if (parts.isPresent() && parts.get().network().restoreRules()) {
            LOG.log(Level.WARNING, "Another program removed the firewall rules of containers. They are restored.");
        }
    }

    @Deactivate
    public void deactivate() {
        loop.close();
    }
}
