package network.mycelium.libp2p.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.node.setting.UnusableSettings;
import network.mycelium.support.loop.ControlLoop;

/// Has the node listen where its settings say, at the ports that it had before, and announce its addresses. An address
/// that is in use is tried again. Thread-safe.
final class Listening implements UnusableSettings {
    private static final Logger LOG = System.getLogger(Listening.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final Swarm swarm;
    private final PortFile file;
    private final List<AutoCloseable> announced = new ArrayList<>();
    private volatile Map<String, String> unusable = Map.of();
    private List<Multiaddr> wanted = List.of();
    /// Null until a listener has failed.
    private ControlLoop retries;

    private boolean closed;

    /// @param ports where the node keeps which ports it had
    Listening(Swarm swarm, Path ports) {
        this.swarm = swarm;
        this.file = new PortFile(ports);
    }

    synchronized void apply(Libp2pConfig config) {
        wanted = addresses("listen", config.listen());
        if (!listen(Level.ERROR) && !closed) {
            if (retries == null) {
                retries = ControlLoop.adaptive("listen retry", RETRY, this::retry);
                retries.start();
            }
            retries.wake();
        }
        List<AutoCloseable> older = List.copyOf(announced);
        announced.clear();
        addresses("announce", config.announce())
                .forEach(address -> announced.add(swarm.addressManager().add(address)));
        older.forEach(Listening::takeBack);
        LOG.log(Level.INFO, "peer {0} listens on {1}", swarm.id(), swarm.addresses());
    }

    /// @return whether the node listens on all addresses
    private boolean listen(Level failure) {
        Map<Multiaddr, Integer> before = file.read();
        try {
            swarm.listenOn(wanted, before);
            unusable = Map.of();
        } catch (IOException e) {
            unusable = Map.of(Libp2pNode.PID + "/listen", e.getMessage());
            LOG.log(failure, e.getMessage());
        }
        Map<Multiaddr, Integer> ports = swarm.ports();
        if (!ports.equals(before)) {
            file.write(ports);
        }
        return unusable.isEmpty();
    }

    private synchronized Duration retry() {
        if (closed || unusable.isEmpty()) {
            return ControlLoop.UNTIL_WOKEN;
        }
        if (!listen(Level.DEBUG)) {
            return RETRY;
        }
        LOG.log(Level.INFO, "peer {0} listens on {1}", swarm.id(), swarm.addresses());
        return ControlLoop.UNTIL_WOKEN;
    }

    /// Ends the retries.
    void close() {
        ControlLoop running;
        synchronized (this) {
            closed = true;
            running = retries;
        }
        if (running != null) {
            running.close();
        }
    }

    @Override
    public Map<String, String> unusable() {
        return unusable;
    }

    private static void takeBack(AutoCloseable address) {
        try {
            address.close();
        } catch (Exception e) {
            LOG.log(Level.WARNING, "cannot unregister an address", e);
        }
    }

    private static List<Multiaddr> addresses(String setting, String[] values) {
        List<Multiaddr> addresses = new ArrayList<>();
        for (String text : NodeSettings.values(values)) {
            try {
                addresses.add(Multiaddr.parse(text));
            } catch (IllegalArgumentException e) {
                LOG.log(Level.ERROR, "{0}: {1}: {2}", Libp2pNode.PID, setting, e.getMessage());
            }
        }
        return addresses;
    }
}
