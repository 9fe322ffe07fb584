package network.mycelium.spores.provider.command;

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
    private static final int DEFAULT_LIMIT = 1_000;
    private static final Duration POLL = Duration.ofSeconds(30);

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Coordination coordination;

    /// @param identity these commands are there as long as it is
    @Activate
    public KeyCommands(@Reference NetworkIdentity identity) {}

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        List.of(
                                Command.of(
                                                "get",
                                                "KEY [--prefix] [--stale] [--limit N] [--after KEY] [--raw] [--base64]",
                                                "Read a key, or all keys with a prefix",
                                                1,
                                                1)
                                        .with(
                                                List.of("--prefix", "--stale", "--raw", "--base64"),
                                                List.of("--limit", "--after")),
                                Command.of(
                                                "watch",
                                                "KEY [--prefix] [--after REVISION] [--count N]",
                                                "Print changes as they happen",
                                                1,
                                                1)
                                        .with(List.of("--prefix"), List.of("--after", "--count"))))
                .allow(Access.READ_ONLY, "get", "watch")
                .answers(
                        "[key, value, created:integer, modified:integer, session:integer, age seconds:integer?,"
                                + " expires:time?, more:flag]",
                        "get");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        Coordination keys = NetworkIdentity.needed(coordination);
        return switch (command) {
            case "get" -> get(keys, a, out);
            case "watch" -> watch(keys, a, out);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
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
        int limit = KeyArguments.atLeast(a, "--limit", 1, DEFAULT_LIMIT);
        new CallerRights(keys, a.access()).read(range, a.has("--stale"));
        var pages = new Pages(keys, a.has("--stale"));
        View view = pages.read(range, limit, key -> !KeyArguments.isLock(key));
        if (view.keys().isEmpty() && !a.has("--prefix")) {
            throw new IllegalArgumentException("There is no key " + a.word(0) + ".");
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
        long left = a.has("--count") ? KeyArguments.atLeast(a, "--count", 0, 0) : Long.MAX_VALUE;
        var rights = new CallerRights(keys, a.access());
        rights.read(range, true);
        Watch watch = keys.watch(
                range,
                a.has("--after")
                        ? KeyArguments.revision(a, "--after")
                        : keys.read(range, 0).revision());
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
