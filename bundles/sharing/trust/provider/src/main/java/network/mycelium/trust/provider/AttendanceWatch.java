package network.mycelium.trust.provider;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Outcome;
import network.mycelium.trust.Trust;
import network.mycelium.trust.core.Attendance;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Looks once a minute who is there, while this node belongs to a network.
@Component(
        service = {},
        immediate = true,
        property = "mycelium.network=optional")
public final class AttendanceWatch {
    private static final Logger LOG = System.getLogger(AttendanceWatch.class.getName());

    private final Presence presence;
    private final Trust trust;
    private final PeerId self;
    private final Attendance<PeerId> attendance = new Attendance<>();
    private final Thread watch = Thread.ofVirtual().name("trust-attendance").unstarted(this::run);

    @Activate
    public AttendanceWatch(@Reference Presence presence, @Reference Trust trust, @Reference Envelopes envelopes) {
        this.presence = presence;
        this.trust = trust;
        this.self = envelopes.self();
    }

    @Activate
    void activate() {
        watch.start();
    }

    private void run() {
        try {
            while (true) {
                look(Duration.ofNanos(System.nanoTime()));
                TimeUnit.MINUTES.sleep(1);
            }
        } catch (InterruptedException e) {
            // Deactivated.
            Thread.currentThread().interrupt();
        }
    }

    /// @param now since some moment; grows
    void look(Duration now) {
        try {
            Set<PeerId> there = new HashSet<>();
            presence.present().forEach(member -> there.add(member.peer()));
            there.remove(self);

            attendance
                    .look(now, there, member -> presence.state(member) == Presence.State.DEAD)
                    .forEach(judged -> trust.report(
                            judged.member(),
                            Aspect.RELIABILITY,
                            judged.outcome(),
                            judged.outcome() == Outcome.CORRECT ? "was there for an hour" : "went away"));
        } catch (RuntimeException e) {
            // A service that goes at this moment must not end the watch.
            LOG.log(Level.WARNING, "The availability of members could not be recorded", e);
        }
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        watch.interrupt();
        watch.join();
    }
}
