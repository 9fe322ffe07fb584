package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// Grants what a test sets, and records the calls.
final class ScriptedProtocol implements MappingProtocol {
    final List<String> calls = new CopyOnWriteArrayList<>();
    /// Null to fail.
    volatile Mapping grant;

    private final String name;

    ScriptedProtocol(String name) {
        this.name = name;
    }

    ScriptedProtocol granting(String address, int port, long seconds) {
        grant = new Mapping(new InetSocketAddress(InetAddress.ofLiteral(address), port), Duration.ofSeconds(seconds));
        return this;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Mapping map(int port, int externalPort, Duration lifetime) throws IOException {
        calls.add("map " + externalPort);
        return Optional.ofNullable(grant).orElseThrow(() -> new IOException("no response"));
    }

    @Override
    public void unmap(int port, int externalPort) {
        calls.add("unmap " + externalPort);
    }
}
