package network.mycelium.spores.provider.command;

import static network.mycelium.node.command.ValueType.integer;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.login.CallerStreams;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.Coordination.View;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Event;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Watch;
import network.mycelium.spores.core.store.Election;
import network.mycelium.spores.core.store.Expiry;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.provider.access.CallerRights;
import network.mycelium.spores.provider.client.Pages;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:` commands that read keys of the primary spore.
@Component
public final class KeyCommands implements CommandGroup {

    private static final Duration POLL = Duration.ofSeconds(30);

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Coordination coordination;

    /// @param identity ties the lifetime of these commands to that service
    @Activate
    public KeyCommands(@Reference NetworkIdentity identity) {}

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        Command.named("get", "Read a key, or all keys with a prefix")
                                .argument("KEY", KeyArguments.KEY, "The key or prefix")
                                .option("--prefix", "Read all keys that begin with KEY")
                                .option(
                                        "--stale",
                                        "Read from the nearest member, also without a leader; data may be outdated")
                                .option("--limit N", integer(1).orElse(1000), "Maximum number of keys")
                                .option("--after KEY", "Continue a --prefix listing after this key")
                                .option("--raw", "Print only the bytes of the value")
                                .option("--base64", "Print values in Base64")
                                .access(Access.READ_ONLY)
                                .answers(
                                        "[key, value, created:integer, modified:integer, session:integer, age seconds:integer?,"
                                                + " expires:time?, more:flag]")
                                .example("app/ --prefix")
                                .runs((a, out) -> get(keys(), a, out)),
                        Command.named("watch", "Print the changes of a key as they happen")
                                .argument("KEY", KeyArguments.KEY, "The key or prefix")
                                .option("--prefix", "Watch all keys that begin with KEY")
                                .option(
                                        "--after REVISION",
                                        KeyArguments.REVISION,
                                        "Start after this revision. Default: the current one")
                                .option("--count N", integer(0), "Exit after this many changes. Default: no limit")
                                .access(Access.READ_ONLY)
                                .example("app/ --prefix --count 10")
                                .runs((a, out) -> watch(keys(), a, out)))
                .topic("Keys");
    }

    private Coordination keys() {
        return NetworkIdentity.needed(coordination);
    }

    private static Object get(Coordination keys, Arguments a, PrintStream out)
            throws CoordinationException, IOException {
        if (a.has("--raw") && (a.has("--prefix") || a.has("--json") || a.has("--base64"))) {
            throw new UsageException("--raw prints the bytes of one value: leave out --prefix, --json and --base64.");
        }
        if (a.has("--after") && !a.has("--prefix")) {
            throw new UsageException("--after requires --prefix.");
        }
        Range range = KeyArguments.range(a);
        String next = a.option("--after", "") + '\0';
        if (a.has("--after") && next.compareTo(range.from()) > 0) {
            range = new Range(next, range.to());
        }
        int limit = a.number("--limit");
        new CallerRights(keys, a.access()).read(range, a.has("--stale"));
        var pages = new Pages(keys, a.has("--stale"));
        View view = pages.read(range, limit, key -> !KeyArguments.isLock(key));
        if (view.keys().isEmpty() && !a.has("--prefix")) {
            throw new IllegalArgumentException("There is no key " + a.text("KEY") + ".");
        }
        if (a.has("--raw")) {
            // The command's own stream would replace what is not text.
            OutputStream bytes = a.input() instanceof CallerStreams caller ? caller.out() : out;
            bytes.write(view.keys().getFirst().value());
            bytes.flush();
            return null;
        }
        return shown(view, deadlines(pages, view.keys()), a.has("--base64"));
    }

    private static Map<String, KeyValue> deadlines(Pages pages, List<KeyValue> keys) throws CoordinationException {
        if (keys.isEmpty()) {
            return Map.of();
        }
        var range = new Range(
                SystemKeys.EXPIRY + keys.getFirst().key(),
                SystemKeys.EXPIRY + keys.getLast().key() + '\0');
        return pages.all(range).stream().collect(Collectors.toMap(Expiry::key, deadline -> deadline));
    }

    private static Shown shown(View view, Map<String, KeyValue> deadlines, boolean base64) {
        Table data = Table.of("key", "value", "created", "modified", "session", "age seconds", "expires", "more");
        for (KeyValue key : view.keys()) {
            data.row(
                    key.key(),
                    base64 ? Base64.getEncoder().encodeToString(key.value()) : key.text(),
                    key.created(),
                    key.modified(),
                    key.session(),
                    view.age().map(Duration::toSeconds),
                    Optional.ofNullable(deadlines.get(key.key()))
                            .flatMap(deadline -> Expiry.deadline(key, deadline))
                            .map(time -> time.truncatedTo(ChronoUnit.SECONDS)),
                    view.more() && data.rows().size() == view.keys().size() - 1);
        }
        String text = new Table(data.columns().subList(0, data.columns().size() - 1), data.rows(), false).text();
        return new Shown(
                view.more()
                        ? "%s%nMore keys follow. Add --after '%s' for the next page, or raise --limit."
                                .formatted(text, view.keys().getLast().key().replace("'", "'\\''"))
                        : text,
                data);
    }

    private static Object watch(Coordination keys, Arguments a, PrintStream out) throws CoordinationException {
        Range range = KeyArguments.range(a);
        long left = a.has("--count") ? a.number("--count") : Long.MAX_VALUE;
        var rights = new CallerRights(keys, a.access());
        rights.read(range, true);
        Watch watch = keys.watch(
                range,
                a.has("--after") ? a.longNumber("--after") : keys.read(range, 0).revision());
        while (left > 0) {
            List<Event> events = watch.next(POLL).stream()
                    .filter(event -> !Election.isMirror(event.key()))
                    .limit(left)
                    .toList();
            // A rule that was added meanwhile ends the watch.
            rights.read(range, true);
            events.forEach(event -> out.println(a.has("--json") ? json(event) : text(event)));
            left -= events.size();
        }
        return null;
    }

    private static String text(Event event) {
        return "%d %s %s"
                .formatted(
                        event.revision(),
                        event.key(),
                        event.value().map(value -> "= " + value.text()).orElse("is deleted"));
    }

    private static String json(Event event) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("revision", event.revision());
        fields.put("key", event.key());
        fields.put("value", event.value().map(KeyValue::text));
        return Json.write(fields);
    }
}
