package network.mycelium.kubernetes.provider.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Lock;
import network.mycelium.spores.Session;

/// Chooses the operator node that runs a controller. For one thread.
public final class Election implements AutoCloseable {
    private static final String PREFIX = "kubernetes-signer/";
    /// Another node takes over about this long after the holder has died.
    private static final Duration SESSION_LIFE = Duration.ofSeconds(10);
    /// The request waits in the Raft group, so a standby causes no traffic meanwhile.
    private static final Duration WAIT = Duration.ofSeconds(30);

    private final Coordination coordination;
    private final String name;
    private final byte[] candidate;
    private Session session;
    private Lock lock;

    /// @param candidate this node's peer ID
    public Election(Coordination coordination, String controller, String candidate) {
        this.name = PREFIX + controller;
        this.coordination = coordination;
        this.candidate = candidate.getBytes(UTF_8);
    }

    public boolean isWon() {
        return lock != null && lock.isHeld();
    }

    /// Waits a while for the present holder to go.
    ///
    /// @return whether this node is elected
    public boolean campaign() throws CoordinationException {
        if (session == null || lock != null || session.left().isZero()) {
            close();
            session = coordination.open(SESSION_LIFE);
        }
        try {
            lock = session.lock(name, candidate, WAIT);
            return true;
        } catch (CoordinationException e) {
            if (e.kind() == CoordinationException.Kind.HELD) {
                return false;
            }
            close();
            throw e;
        }
    }

    /// Resigns. The node may campaign again.
    @Override
    public void close() {
        if (session != null) {
            session.close();
        }
        session = null;
        lock = null;
    }
}
