package network.mycelium.spores.provider.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import network.mycelium.identity.NetworkIdentity;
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

    /// @param identity these commands are there as long as it is
    @Activate
    public LockCommands(@Reference NetworkIdentity identity) {}

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        List.of(
                                Command.of(
                                                "lock",
                                                "NAME [--value TEXT] [--wait SECONDS] [--heartbeat] [-- COMMAND...]",
                                                "Hold a lock until this command is ended, or while a program runs",
                                                1,
                                                Integer.MAX_VALUE)
                                        .with(List.of("--heartbeat"), List.of("--value", "--wait")),
                                Command.of("locks", "[PREFIX]", "List who holds a lock or waits for one", 0, 1)))
                .allow(Access.STANDARD, "lock")
                .allow(Access.READ_ONLY, "locks")
                .answers("[lock, state, token:integer, session:integer, value]", "locks");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        var caller = new CallerRights(NetworkIdentity.needed(coordination), a.access());
        return switch (command) {
            case "lock" -> lock(caller, a, out);
            case "locks" -> locks(caller, a.word(0, ""));
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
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
        if (a.words().size() > 1) {
            throw new UsageException("A node does not run programs for its callers. Run"
                    + " `mycelium spore lock NAME -- COMMAND` on the host where the program should run.");
        }
        String name = KeyArguments.key(a.word(0));
        Duration wait = Duration.ofSeconds(KeyArguments.atLeast(a, "--wait", 0, 60));
        byte[] value = a.option("--value", "a command").getBytes(UTF_8);
        caller.run(new Election(name).join(1, value));
        try (Session session = caller.keys().open(LIFE)) {
            Lock lock = session.lock(name, value, wait);
            if (a.has("--heartbeat")) {
                if (beat(lock, session, a.input(), out)) {
                    return null;
                }
            } else {
                out.println(
                        a.has("--json")
                                ? Json.write(Map.of("lock", name, "token", lock.token()))
                                : "%s is held, with the token %d. End this command to give it back."
                                        .formatted(name, lock.token()));
                var ended = new CountDownLatch(1);
                session.ended().thenRun(ended::countDown);
                ended.await();
            }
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
