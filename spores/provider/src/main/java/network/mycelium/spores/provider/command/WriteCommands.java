package network.mycelium.spores.provider.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.duration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.Transaction.Outcome;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.provider.access.CallerRights;
import network.mycelium.spores.provider.client.Pages;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:` commands that change keys of the primary spore.
@Component
public final class WriteCommands implements CommandGroup {
    private static final int MAX_TRANSACTION = 6 << 20;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Coordination coordination;

    private final NetworkIdentity identity;
    private final PeerId self;

    @Activate
    public WriteCommands(@Reference NetworkIdentity identity, @Reference Host host) {
        this.identity = identity;
        this.self = host.id();
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        Command.named("put", "Set the value of a key")
                                .argument("KEY", KeyArguments.KEY, "The key to set")
                                .argument("[DATA]", "The value")
                                .option("--file FILE", PATH, "Read the value from a file")
                                .option("--stdin", "Read the value from standard input")
                                .option("--base64", "Decode the value from Base64")
                                .option(
                                        "--if REVISION",
                                        KeyArguments.REVISION,
                                        "Set it only if it was last modified at this revision; 0 if it must not exist")
                                .option(
                                        "--ttl DURATION",
                                        duration(SECONDS),
                                        "Delete the key after this time. Default: never")
                                .access(Access.STANDARD)
                                .example("app/mode active --ttl 1h30m")
                                .runs(a -> put(caller(a), a)),
                        Command.named("delete", "Delete a key, or all keys with a prefix")
                                .alias("del")
                                .argument("KEY", KeyArguments.KEY, "The key or prefix")
                                .option("--prefix", "Delete all keys that begin with KEY")
                                .access(Access.STANDARD)
                                .example("app/ --prefix")
                                .runs(a -> delete(caller(a), KeyArguments.range(a))),
                        Command.named("txn", "Run a compare-and-swap transaction")
                                .argument("[DATA]", "A JSON object with the lists \"if\", \"then\" and \"else\"")
                                .option("--file FILE", PATH, "Read the transaction from a file")
                                .option("--stdin", "Read the transaction from standard input")
                                .access(Access.STANDARD)
                                .answers("{succeeded:flag, revision:integer, ...}")
                                .example("'{\"if\":[{\"key\":\"a\",\"value\":\"1\"}],\"then\":[{\"delete\":\"a\"}]}'")
                                .runs(a -> transaction(caller(a), a)))
                .topic("Keys");
    }

    private CallerRights caller(Arguments a) {
        return CallerRights.of(NetworkIdentity.needed(coordination), a.access(), identity, self);
    }

    private static Outcome commit(CallerRights caller, Transaction transaction) throws CoordinationException {
        caller.run(transaction);
        return caller.keys().commit(transaction);
    }

    private static byte[] data(Arguments a, int limit) throws IOException {
        boolean given = a.has("DATA");
        if (Stream.of(given, a.has("--file"), a.has("--stdin"))
                        .filter(source -> source)
                        .count()
                != 1) {
            throw new UsageException("Give exactly one of DATA, --file FILE and --stdin.");
        }
        return given ? a.text("DATA").getBytes(UTF_8) : a.contentOf(a.option("--file", "-"), limit);
    }

    private static Object put(CallerRights caller, Arguments a) throws CoordinationException, IOException {
        String key = a.text("KEY");
        int limit = Store.Limits.DEFAULT.valueBytes();
        byte[] value = a.has("--base64") ? decode(data(a, 2 * limit)) : data(a, limit);
        List<Condition> conditions = a.has("--if") ? List.of(new Unchanged(key, a.longNumber("--if"))) : List.of();
        List<Operation> operations = new ArrayList<>(List.of(new Put(key, value, false)));
        if (a.has("--ttl")) {
            operations.add(caller.keys().expiry(key, a.duration("--ttl")));
        }
        Outcome outcome = commit(caller, new Transaction(conditions, operations, List.of()));
        if (!outcome.held()) {
            throw new IllegalStateException("%s was changed and is no longer at revision %s. See `spore get`."
                    .formatted(key, a.option("--if", "")));
        }
        return a.has("--if") ? "%s is set.".formatted(key) : Table.single(Map.of("revision", outcome.revision()));
    }

    private static byte[] decode(byte[] base64) {
        try {
            return Base64.getDecoder().decode(new String(base64, UTF_8).replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw new UsageException("The value is not valid Base64.", e);
        }
    }

    /// One transaction deletes all keys. They are counted just before, because a transaction returns 10,000 at most.
    private static Object delete(CallerRights caller, Range range) throws CoordinationException {
        caller.run(Transaction.of(new Delete(range)));
        List<KeyValue> found = new Pages(caller.keys(), false).all(range);
        List<KeyValue> locks = found.stream().filter(KeyArguments::isLock).toList();
        // Locks do not depend on their mirrors, but watchers and earlier versions do: spare as many as fit.
        List<Operation> deletes = new ArrayList<>();
        String from = range.from();
        for (KeyValue mirror : locks.subList(0, Math.min(locks.size(), Transaction.MAX_PARTS - 1))) {
            deletes.add(new Delete(new Range(from, mirror.key())));
            from = mirror.key() + '\0';
        }
        deletes.add(new Delete(new Range(from, range.to())));
        caller.keys().commit(new Transaction(List.of(), deletes, List.of()));
        return Table.single(Map.of("deleted", found.size() - locks.size()));
    }

    private static Object transaction(CallerRights caller, Arguments a) throws CoordinationException, IOException {
        Transaction transaction = new TransactionJson(caller.keys()).parse(new String(data(a, MAX_TRANSACTION), UTF_8));
        Outcome outcome = commit(caller, transaction);
        if (!outcome.held() && transaction.otherwise().isEmpty()) {
            throw new IllegalStateException("A condition does not hold, so nothing was changed.");
        }
        Table keys = Table.of("key", "value", "created", "modified");
        outcome.found().stream()
                .flatMap(List::stream)
                .forEach(key -> keys.row(key.key(), key.text(), key.created(), key.modified()));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("succeeded", outcome.held());
        fields.put("revision", outcome.revision());
        String text = Table.single(fields).text();
        fields.put("keys", keys);
        return new Shown(outcome.found().isEmpty() ? text : text + "\n" + keys.text(), fields);
    }
}
