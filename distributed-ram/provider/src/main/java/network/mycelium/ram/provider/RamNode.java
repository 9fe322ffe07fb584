package network.mycelium.ram.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.component.fence.Fencing;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.ram.Guest;
import network.mycelium.ram.GuestHost;
import network.mycelium.ram.Replica;
import network.mycelium.ram.Replication;
import network.mycelium.ram.core.flow.Throttle;
import network.mycelium.ram.core.message.Codec;
import network.mycelium.ram.core.message.Opening;
import network.mycelium.ram.core.message.Opening.Begin;
import network.mycelium.ram.core.message.Opening.Join;
import network.mycelium.ram.core.message.Reply;
import network.mycelium.ram.core.pair.Answer;
import network.mycelium.ram.core.pair.Answer.Standing;
import network.mycelium.ram.core.pair.Ask;
import network.mycelium.ram.provider.path.Relay;
import network.mycelium.ram.provider.session.BackupSession;
import network.mycelium.ram.provider.session.Bonds;
import network.mycelium.ram.provider.session.Marks;
import network.mycelium.ram.provider.session.PrimarySession;
import network.mycelium.ram.provider.session.SessionContext;
import network.mycelium.ram.provider.session.Side;
import network.mycelium.wire.Delimited;

/// All sessions of this node. Thread-safe.
final class RamNode implements AutoCloseable {
    private static final Logger LOG = System.getLogger(RamNode.class.getName());
    private static final int MAX_OPENING = 1 << 20;
    private static final int MAX_QUESTION = 100;
    private static final int KEY = 32;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /// Of this node's network.
    interface Members {
        /// Whether this node works for it.
        boolean isTrusted(PeerId peer);

        /// Those that are there to carry what others send.
        default List<PeerId> between() {
            return List.of();
        }
    }

    private final SessionContext node;
    private final Members members;
    private final Relay relay;
    private final Supplier<GuestHost> guests;
    private final Duration interval;
    private final SecureRandom random = new SecureRandom();
    private final Map<Long, Side> sessions = new ConcurrentHashMap<>();
    private final AutoCloseable offer;
    private volatile Optional<Throttle> throttle = Optional.empty();
    private volatile Duration failureTimeout = Duration.ofMillis(RamConfig.FAILURE_TIMEOUT_MILLIS);
    private volatile FenceTerm fenceTerm = () -> FenceTerm.DEFAULT;

    /// @param guests null while nobody runs guests here
    /// @param folder stores the state that must outlive this process
    RamNode(
            Host host,
            Members members,
            Path folder,
            Supplier<Fencing> fencing,
            Supplier<GuestHost> guests,
            Duration interval)
            throws IOException {
        this.members = members;
        this.relay = new Relay(host);
        this.node = new SessionContext(
                host,
                new Marks(folder.resolve("alone")),
                new Bonds(folder.resolve("bonds")),
                fencing,
                () -> fenceTerm.get(),
                members::between,
                () -> throttle,
                () -> failureTimeout.toNanos() / 1000);
        this.guests = guests;
        this.interval = interval;
        this.offer = host.handle(Opening.PROTOCOL, this::handle);
    }

    /// Guests whose replication begins from now on are slowed by this curve, whatever their links are like.
    void throttle(Throttle chosen) {
        throttle = Optional.of(chosen);
    }

    /// Applies to replications that start from now on.
    void failureTimeout(Duration timeout) {
        failureTimeout = timeout;
    }

    void fenceTerm(FenceTerm configured) {
        fenceTerm = configured;
    }

    Replica replicate(Guest guest, PeerId backup, Replication.Owner owner) throws IOException {
        clean();
        if (primary(guest.name()).filter(session -> !session.isPaused()).isPresent()) {
            throw new IOException("%s is replicated already (`ram status`).".formatted(guest.name()));
        }
        var key = new byte[KEY];
        random.nextBytes(key);
        var begin =
                new Begin(guest.name(), random.nextLong() | 1, guest.memory().bytes(), guest.description(), key);
        var side = new PrimarySession(node, guest, backup, begin, interval, owner);
        // The backup may ask at once.
        sessions.put(begin.session(), side);
        try {
            ask(backup, begin);
        } catch (IOException e) {
            sessions.remove(begin.session());
            throw e;
        }
        return side.start();
    }

    /// The session of a guest that runs here.
    Optional<PrimarySession> primary(String guest) {
        return primaries().stream()
                .filter(session -> session.guest().equals(guest))
                .findFirst();
    }

    /// @return whether it had a copy, so that it is held until more is known
    boolean reclaim(Guest guest, Replication.Owner owner) throws IOException {
        Optional<Bonds.Bond> bond = node.bonds().of(guest.name());
        if (bond.isPresent() && !sessions.containsKey(bond.get().session())) {
            long session = bond.get().session();
            var begin = new Begin(guest.name(), session, 0, new byte[0], new byte[0]);
            var side = new PrimarySession(node, guest, bond.get().backup(), begin, interval, owner);
            sessions.put(session, side.reclaim());
        }
        return bond.isPresent();
    }

    private void ask(PeerId backup, Begin begin) throws IOException {
        try (Stream stream = node.host().open(backup, Opening.PROTOCOL)) {
            stream.timeout(PATIENCE);
            Delimited.write(stream, Codec.encode(begin));
            String refusal = Codec.refusal(Delimited.read(stream.input(), MAX_OPENING));
            if (!refusal.isEmpty()) {
                throw new IOException("%s refuses a standby of %s: %s".formatted(backup, begin.guest(), refusal));
            }
        } catch (Libp2pException e) {
            if (e.kind() == Libp2pException.Kind.UNSUPPORTED) {
                throw new IOException(
                        "%s cannot run a standby of %s: it lacks the component ram, or has another version of it"
                                .formatted(backup, begin.guest()),
                        e);
            }
            throw e;
        }
    }

    List<PrimarySession> primaries() {
        return of(PrimarySession.class);
    }

    List<BackupSession> copies() {
        return of(BackupSession.class);
    }

    private <T extends Side> List<T> of(Class<T> type) {
        clean();
        return sessions.values().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private void clean() {
        sessions.values().removeIf(Side::isOver);
    }

    private void handle(Stream stream) throws IOException {
        switch (Codec.opening(Delimited.read(stream.input(), MAX_OPENING))) {
            case Begin begin -> Delimited.write(stream, Codec.begun(keep(begin, stream.peer())));
            case Join join -> serve(join, stream);
            case Opening.Questions(long session) -> answer(session, stream);
            case Opening.Relay wanted -> {
                if (members.isTrusted(stream.peer()) && members.isTrusted(wanted.to())) {
                    relay.carry(stream, wanted);
                }
            }
        }
    }

    private void serve(Join join, Stream stream) throws IOException {
        boolean isStraight = join.salt().length == 0;
        // A relay cannot forge pieces, because they are sealed.
        if (sessions.get(join.session()) instanceof BackupSession copy
                && !copy.isOver()
                && (!isStraight || copy.primary().equals(stream.peer()))) {
            copy.serve(stream, join.salt());
        } else if (isStraight) {
            Delimited.write(stream, Codec.encode(new Reply.Failure("it no longer has a standby")));
        }
    }

    /// @return why not; empty if it does
    private String keep(Begin begin, PeerId primary) {
        if (!members.isTrusted(primary)) {
            return "it accepts standbys only from members with standard access";
        }
        GuestHost here = guests.get();
        if (here == null) {
            return "no virtual machines run on this node (`node health`)";
        }
        clean();
        if (copies().stream().anyMatch(copy -> copy.guest().equals(begin.guest()))) {
            return "it still has another standby";
        }
        try {
            sessions.put(
                    begin.session(),
                    new BackupSession(node, begin, primary, here.standby(begin.guest(), begin.description())).start());
            return "";
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot run a standby of {0}: {1}", begin.guest(), e.getMessage());
            return e.getMessage();
        }
    }

    private void answer(long session, Stream stream) throws IOException {
        while (true) {
            byte[] question = Delimited.readOrEnd(stream.input(), MAX_QUESTION);
            if (question == null) {
                return;
            }
            Optional<Answer> answer = answer(session, Codec.ask(question), stream.peer());
            if (answer.isPresent()) {
                Delimited.write(stream, Codec.encode(answer.get()));
            }
        }
    }

    private Optional<Answer> answer(long session, Ask ask, PeerId asker) {
        Side side = sessions.get(session);
        if (side != null) {
            return side.other().equals(asker) ? side.asked(ask) : Optional.empty();
        }
        // Read this first: the side that continues records that before the bond ends.
        boolean mayRun = node.bonds().mayRun(session);
        if (node.marks().has(session)) {
            return Optional.of(new Answer(ask.number(), Standing.HERE));
        }
        // Until the guest is reclaimed this node is as silent as it was while its process was gone.
        return mayRun ? Optional.empty() : Optional.of(new Answer(ask.number(), Standing.NOTHING));
    }

    @Override
    public void close() throws Exception {
        sessions.values().forEach(Side::close);
        offer.close();
    }
}
