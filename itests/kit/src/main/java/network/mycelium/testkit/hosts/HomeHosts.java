package network.mycelium.testkit.hosts;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import network.mycelium.testkit.conditions.Condition;

/// Gives each node of a test a host under the conditions of a network. The first host has a public address, because a
/// founder has to be reachable. Each further host is behind a router of its own, unless it has only IPv6. Thread-safe.
public final class HomeHosts implements AutoCloseable {
    private final RouterLab lab;
    private final Set<Condition> conditions;
    private final Map<String, Host> hosts = new HashMap<>();

    /// @param directory contains the nodes' homes
    public HomeHosts(Path directory, Set<Condition> conditions) throws IOException {
        this.lab = new RouterLab(directory);
        this.conditions = Set.copyOf(conditions);
    }

    /// The host of that node, which is created at the first call.
    public synchronized Host host(String node) throws IOException {
        Host host = hosts.get(node);
        if (host == null) {
            host = hosts.isEmpty() || conditions.contains(Condition.V6)
                    ? lab.publicHost().under(conditions)
                    : lab.router(Nat.PORT_RESTRICTED).under(conditions).host();
            hosts.put(node, host);
        }
        return host;
    }

    @Override
    public void close() {
        lab.close();
    }
}
