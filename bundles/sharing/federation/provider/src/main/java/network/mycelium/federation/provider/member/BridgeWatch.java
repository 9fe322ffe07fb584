package network.mycelium.federation.provider.member;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import network.mycelium.federation.provider.bridge.BridgeStatus;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.rate.Backoff;

/// Follows the status of one bridge of this network. Thread-safe.
final class BridgeWatch implements AutoCloseable {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5));

    private final Host host;
    private final Presence presence;
    private final Runnable changed;
    private final ControlLoop loop;
    private volatile BridgeReport report;
    private volatile Optional<Stream> stream = Optional.empty();
    private volatile boolean suspected;
    private int failures;

    BridgeWatch(Host host, Presence presence, PeerId bridge, Runnable changed) {
        this.host = host;
        this.presence = presence;
        this.changed = changed;
        this.report = new BridgeReport(bridge, Optional.empty(), "it has not responded yet", Duration.ZERO, Map.of());
        this.loop = ControlLoop.adaptive("federation-watch", BACKOFF.max(), this::follow);
        loop.start();
    }

    BridgeReport report() {
        BridgeReport now = report;
        return now.problem().isEmpty() && presence.state(now.member()) != Presence.State.ALIVE
                ? now.failed("it is unreachable")
                : now;
    }

    /// A request timed out, so other bridges come first until the next update.
    void suspect() {
        suspected = true;
    }

    boolean isSuspected() {
        return suspected;
    }

    private Duration follow() {
        PeerId bridge = report.member();
        try (Stream watch = MemberProtocol.status(host, bridge, true)) {
            stream = Optional.of(watch);
            while (!loop.isClosed()) {
                MemberProtocol.Update update = MemberProtocol.next(watch);
                failures = 0;
                suspected = false;
                Optional<BridgeStatus> status = update.status().or(report::status);
                report = new BridgeReport(bridge, status, "", report.distance(), update.roundTrips());
                if (update.status().isPresent()) {
                    changed.run();
                }
                if (update.status().isEmpty() || report.distance().isZero()) {
                    Duration distance = host.ping(bridge, MemberProtocol.REFRESH);
                    report = new BridgeReport(bridge, status, "", distance, update.roundTrips());
                }
            }
        } catch (IOException e) {
            report = report.failed(String.valueOf(e.getMessage()));
            changed.run();
        }
        failures = Math.min(failures + 1, Byte.MAX_VALUE);
        return BACKOFF.delay(failures - 1);
    }

    @Override
    public void close() {
        loop.cancel();
        stream.ifPresent(Stream::reset);
        loop.close();
    }
}
