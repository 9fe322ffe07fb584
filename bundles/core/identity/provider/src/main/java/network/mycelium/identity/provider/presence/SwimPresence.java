package network.mycelium.identity.provider.presence;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.identity.Presence;
import network.mycelium.identity.core.swim.Liveness;
import network.mycelium.identity.core.swim.Swim;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.RingPosition;
import network.mycelium.identity.provider.audit.AuditHeads;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// Presence as [Swim] finds it.
public final class SwimPresence implements Presence, AutoCloseable {
    private static final Logger LOG = System.getLogger(SwimPresence.class.getName());

    private final Host host;
    private final Roster roster;
    private final MemberMetadataCache tellings = new MemberMetadataCache();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile byte[] report = {};
    private volatile boolean leaving;

    /// As last told to the others. Listing the interfaces for each caller is expensive.
    private volatile List<Multiaddr> addresses = List.of();
    private final Departures departures;
    private final SwimDriver driver;

    /// @param members who belongs to the network now, by the keys that they have now
    /// @param directory stores which members were dead
    /// @param settings those in effect; call [#reconfigure] when they change
    public SwimPresence(
            Host host,
            Supplier<Collection<PeerId>> members,
            Envelopes envelopes,
            AuditHeads heads,
            Path directory,
            InstantSource clock,
            Supplier<PresenceSettings> settings)
            throws IOException {
        this.host = host;
        this.roster = new Roster(envelopes, members);
        this.driver = new SwimDriver(host, roster, heads, directory, clock, settings, this::telling, this::tell);
        this.departures = new Departures(directory.resolve("left"));
    }

    /// A member that has just left is disconnected, which tells it that its word is stored.
    private void noteDepartures() {
        Map<Long, PeerId> places = roster.places();
        for (Alive word : driver.ask((swim, now) -> List.copyOf(swim.members()))) {
            PeerId peer = places.get(word.place());
            if (peer != null
                    && !peer.equals(host.id())
                    && departures.note(word, tellings.of(word).left())) {
                Thread.ofVirtual().name("left " + peer).start(() -> host.disconnect(peer));
            }
        }
    }

    /// Whether a member's last word is that it has left.
    public boolean hasLeft(PeerId peer) {
        return departures.contains(peer);
    }

    /// Forgets the departures of all other members.
    public void retainDepartures(Collection<PeerId> members) {
        departures.retain(members.stream().map(RingPosition::of).collect(Collectors.toSet()));
    }

    /// Reports that this node leaves. Each member that has stored this closes its connections to this node.
    public void leave() {
        leaving = true;
        driver.tell();
    }

    /// See [Swim#links].
    public long links(boolean eco) {
        return driver.ask((swim, now) -> swim.links(eco));
    }

    /// Whether a member's version understands compactions; empty if this node has no word of it.
    public Optional<Boolean> compacts(PeerId peer) {
        return driver.ask((swim, now) -> swim.member(RingPosition.of(peer)))
                .map(word -> tellings.of(word).compacts());
    }

    public void start() {
        membersChanged();
        driver.start();
    }

    /// By which this node and the others watch each other: to be offered as a protocol, and to hear of connections.
    public SwimStreams streams() {
        return driver.streams();
    }

    private byte[] telling() {
        addresses = host.addresses();
        return (leaving
                        ? new MemberMetadata(List.of(), new byte[0], true, true)
                        : new MemberMetadata(addresses, report, false, true))
                .toBytes();
    }

    private void tell() {
        noteDepartures();
        for (Runnable listener : listeners) {
            try {
                listener.run();
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "a listener for presence failed: " + listener, e);
            }
        }
    }

    /// Applies changed settings.
    public void reconfigure() {
        driver.reconfigure();
    }

    /// Reports this node's addresses if they have changed.
    public void addressesChanged() {
        driver.tell();
    }

    /// Somebody joined, left, or has another key now.
    public void membersChanged() {
        driver.membersChanged();
        departures.words().stream()
                .filter(word -> roster.isMember(word.place()))
                .forEach(driver::restore);
        tellings.retain(roster.places().keySet());
    }

    /// With whom this node should be connected, so that they watch each other.
    public Set<PeerId> wanted() {
        Map<Long, PeerId> places = roster.places();
        return driver.ask((swim, now) -> swim.wanted()).stream()
                .map(places::get)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    /// The connection with a member broke, and where it was nobody takes connections.
    public void refused(PeerId peer) {
        driver.refused(peer);
    }

    /// Where a member said that it can be reached, whether it lives or not.
    public List<Multiaddr> addresses(PeerId peer) {
        return driver.ask((swim, now) -> swim.member(RingPosition.of(peer)))
                .map(word -> tellings.of(word).addresses())
                .orElse(List.of());
    }

    private record Living(PeerId peer, Alive word, long silence) {}

    private List<Living> living(Swim swim, long now) {
        Map<Long, PeerId> places = roster.places();
        List<Living> living = new ArrayList<>();
        for (Alive word : swim.members()) {
            PeerId peer = places.get(word.place());
            if (peer != null && !peer.equals(host.id()) && swim.state(word.place(), now) == Liveness.ALIVE) {
                living.add(new Living(peer, word, swim.silence(word.place(), now)));
            }
        }
        return living;
    }

    @Override
    public List<Present> present() {
        List<Present> all = new ArrayList<>();
        for (Living one : driver.ask(this::living)) {
            MemberMetadata told = tellings.of(one.word);
            if (!told.left()) {
                all.add(new Present(one.peer, told.addresses(), Duration.ofMillis(one.silence), told.report()));
            }
        }
        all.add(new Present(host.id(), addresses, Duration.ZERO, report));
        all.sort(Comparator.comparing(one -> one.peer().toString()));
        return all;
    }

    @Override
    public State state(PeerId peer) {
        long place = RingPosition.of(peer);
        return roster.isMember(place) && !hasLeft(peer)
                ? State.valueOf(
                        driver.ask((swim, now) -> swim.state(place, now)).name())
                : State.DEAD;
    }

    @Override
    public Duration delay(PeerId peer) {
        return Duration.ofMillis(driver.ask((swim, now) -> swim.delay(RingPosition.of(peer))));
    }

    /// What the members that are linked take for the time now, in milliseconds.
    public List<Long> clocks() {
        return streams().clocks().now();
    }

    @Override
    public Duration ahead() {
        return streams().clocks().ahead();
    }

    @Override
    public void report(byte[] next) {
        if (next.length > MAX_REPORT) {
            throw new IllegalArgumentException("A report of %d bytes, at most %d".formatted(next.length, MAX_REPORT));
        }
        report = next.clone();
        driver.tell();
    }

    @Override
    public AutoCloseable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public void close() {
        driver.close();
    }
}
