package network.mycelium.spores.provider.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.TEXT;
import static network.mycelium.node.command.ValueType.duration;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Lock;
import network.mycelium.spores.Range;
import network.mycelium.spores.Session;
import network.mycelium.spores.core.store.Election;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.provider.access.CallerRights;
import network.mycelium.spores.provider.client.Pages;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:` commands on locks. A node never runs the program of `spore lock NAME -- COMMAND`: the caller's `mycelium`
/// does, while it holds the lock with `--heartbeat`.
@Component
public final class LockCommands implements CommandGroup {
    private static final Duration LIFE = Duration.ofSeconds(15);
    private static final Logger LOG = System.getLogger(LockCommands.class.getName());

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Coordination coordination;

    private final NetworkIdentity identity;
    private final PeerId self;

    @Activate
    public LockCommands(@Reference NetworkIdentity identity, @Reference Host host) {
        this.identity = identity;
        this.self = host.id();
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        Command.named("lock", "Hold a lock until interrupted, or while a program runs")
                                .argument("NAME", KeyArguments.KEY, "The lock's name")
                                .argument(
                                        "[-- COMMAND...]",
                                        "A program that `mycelium` runs on your host while it holds the lock")
                                .option(
                                        "--value TEXT",
                                        TEXT.orElse("a command"),
                                        "Text that `spore locks` shows for this holder")
                                .option(
                                        "--wait DURATION",
                                        duration(SECONDS).orElse("60s"),
                                        "How long to wait for the lock")
                                .option(
                                        "--heartbeat",
                                        "Print the fencing token and lease time each second, until standard input ends")
                                .access(Access.STANDARD)
                                .example("nightly --wait 5m -- ./backup.sh")
                                .runs((a, out) -> lock(caller(a), a, out)),
                        Command.named("locks", "List the holders and waiters of locks")
                                .argument("[PREFIX]", "List only locks whose name begins with this")
                                .access(Access.READ_ONLY)
                                .answers("[lock, state, token:integer, session:integer, value]")
                                .example("jobs/")
                                .runs(a -> locks(caller(a), a.option("PREFIX", ""))))
                .topic("Locks");
    }

    private CallerRights caller(Arguments a) {
        return CallerRights.of(NetworkIdentity.needed(coordination), a.access(), identity, self);
    }

    private static Object locks(CallerRights caller, String prefix) throws CoordinationException {
        Range range = Range.prefix(SystemKeys.LOCKS + prefix);
        caller.read(range, false);
        var pages = new Pages(caller.keys(), false);
        Table table = Table.of("lock", "state", "token", "session", "value");
        for (Election lock : pages.all(range).stream()
                .filter(KeyArguments::isLock)
                .map(Election::of)
                .distinct()
                .toList()) {
            String state = "holds";
            for (KeyValue place : pages.queue(lock).keys()) {
                table.row(lock.name(), state, place.created(), place.session(), place.text());
                state = "waits";
            }
        }
        return table;
    }

    /// The caller has the lock as long as it does not end this command, and its node is not cut off.
    private static Object lock(CallerRights caller, Arguments a, PrintStream out)
            throws CoordinationException, InterruptedException {
        if (a.has("COMMAND")) {
            throw new UsageException("A node does not run programs for its callers. Run"
                    + " `mycelium spore lock NAME -- COMMAND` on the host where the program should run.");
        }
        String name = a.text("NAME");
        Duration wait = a.duration("--wait");
        byte[] value = a.text("--value").getBytes(UTF_8);
        caller.run(new Election(name).join(1, value));
        long end = System.nanoTime() + wait.toNanos();
        while (true) {
            try (Session session = caller.keys().open(LIFE)) {
                try {
                    hold(session.lock(name, value, Duration.ofNanos(end - System.nanoTime())), session, a, out);
                    return null;
                } catch (CoordinationException e) {
                    // A node that was paused or cut off while it waited joins the queue again.
                    if (session.left().isPositive() || System.nanoTime() - end >= 0) {
                        throw e;
                    }
                }
            }
        }
    }

    private static void hold(Lock lock, Session session, Arguments a, PrintStream out) throws InterruptedException {
        if (a.has("--heartbeat")) {
            if (beat(lock, session, a.input(), out)) {
                return;
            }
        } else {
            out.println(
                    a.has("--json")
                            ? Json.write(Map.of("lock", lock.name(), "token", lock.token()))
                            : "%s is held, with the token %d. Interrupt this command to release it."
                                    .formatted(lock.name(), lock.token()));
            var ended = new CountDownLatch(1);
            session.ended().thenRun(ended::countDown);
            ended.await();
        }
        throw new IllegalStateException("The lock is lost: this node was cut off from the primary spore.");
    }

    /// Prints each second for how long the lock is certain, so that the caller also notices a node that hangs.
    ///
    /// @return true at the end of the caller's input, false if the lock is lost
    private static boolean beat(Lock lock, Session session, InputStream input, PrintStream out)
            throws InterruptedException {
        Thread reader = Thread.ofVirtual().name("lock input").start(() -> {
            try {
                input.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "the caller of a lock has gone: {0}", e.getMessage());
            }
        });
        try {
            while (lock.isHeld()) {
                out.println("{\"token\":%d,\"millis\":%d}"
                        .formatted(lock.token(), session.left().toMillis()));
                if (reader.join(Duration.ofSeconds(1))) {
                    return true;
                }
            }
            return false;
        } finally {
            reader.interrupt();
        }
    }
}
