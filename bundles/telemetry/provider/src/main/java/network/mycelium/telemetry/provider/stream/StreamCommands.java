package network.mycelium.telemetry.provider.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.node.login.CallerStreams;
import network.mycelium.telemetry.core.stream.LineBatches;
import network.mycelium.telemetry.stream.Priority;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamInfo;
import network.mycelium.telemetry.stream.StreamMessage;
import network.mycelium.telemetry.stream.StreamOptions;
import network.mycelium.telemetry.stream.StreamReader;
import network.mycelium.telemetry.stream.Streams;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands of the scope `stream`.
@Component
public final class StreamCommands implements CommandGroup {
    private static final String STREAM = "The name of the stream";
    private static final String FIELDS = "stream, priority, messages:integer, first:integer, end:integer,"
            + " bytes:integer, maxBytes:integer, maxAgeSeconds:integer, problem";

    private final Streams streams;

    @Activate
    public StreamCommands(@Reference Streams streams) {
        this.streams = streams;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "stream",
                Command.named("publish", "Publish messages to a stream on this node")
                        .details("""
                                The command returns when the messages are synced to the disk. It creates a missing
                                stream. Without DATA, each line of the standard input is one message.""")
                        .argument("STREAM", STREAM)
                        .argument("[DATA]", "The text of one message")
                        .option("--whole", "Publish the standard input unchanged, as one message")
                        .access(Access.STANDARD)
                        .answers("{stream, offset:integer, count:integer}")
                        .example("doors 'gate opened'")
                        .runs(this::publish),
                Command.named("follow", "Print the messages of a stream, and wait for new ones")
                        .details("""
                                Each line has the offset and the payload, with control characters escaped. With --json,
                                each line is a record with offset, time, and text or base64. A record with missed, from
                                and to reports deleted messages. The command reconnects to a member that restarts.""")
                        .argument("STREAM", STREAM)
                        .option("--node NODE", "The member that has the stream; this node by default")
                        .option(
                                "--from OFFSET",
                                ValueType.integer(1, Long.MAX_VALUE / 10)
                                        .or("first", "end")
                                        .orElse("first"),
                                "The offset of the first message")
                        .option("--limit N", ValueType.integer(1), "Exit after this many messages")
                        .option("--no-wait", "Exit at the end of the stream")
                        .access(Access.READ_ONLY)
                        .example("doors --node elm --from end")
                        .runs(this::follow),
                Command.named("list", "List the streams of a node")
                        .option("--node NODE", "A member; this node by default")
                        .access(Access.READ_ONLY)
                        .answers("[" + FIELDS + "]")
                        .example("--node elm")
                        .runs(this::list),
                Command.named("set", "Create a stream on this node, or change its priority and retention")
                        .details("A new stream has normal priority, and keeps its messages for 7 days within 16 MiB.")
                        .argument("STREAM", STREAM)
                        .option(
                                "--priority LEVEL",
                                ValueType.keyword(Priority.class),
                                "The stream's share of the connection to a member")
                        .option("--max-size SIZE", ValueType.SIZE_MIB.between("8M", "1024G"), "The disk space")
                        .option(
                                "--max-age DURATION",
                                ValueType.duration(ChronoUnit.DAYS).between("1m", "3650d"),
                                "How long messages are kept")
                        .option("--yes", Confirmation.YES_HELP)
                        .access(Access.STANDARD)
                        .answers("{" + FIELDS + "}")
                        .example("doors --priority high --max-size 100M --max-age 30d")
                        .runs(this::set),
                Command.named("remove", "Remove a stream on this node with its messages")
                        .argument("STREAM", STREAM)
                        .option("--yes", Confirmation.YES_HELP)
                        .access(Access.STANDARD)
                        .answers("{stream, messages:integer}")
                        .example("doors")
                        .runs(this::remove));
    }

    @Override
    public Object run(String command, Arguments arguments, PrintStream out) throws Exception {
        try {
            return CommandGroup.super.run(command, arguments, out);
        } catch (StreamException e) {
            if (e.kind() == StreamException.Kind.INVALID) {
                throw new UsageException(e.getMessage(), e);
            }
            throw e;
        }
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("STREAM") && streams instanceof StreamService service
                ? service.local.known().stream().map(stream -> stream.name).toList()
                : List.of();
    }

    private Shown publish(Arguments a) throws IOException {
        String name = a.text("STREAM");
        LocalStreams.checkName(name);
        if (a.has("DATA") && a.has("--whole")) {
            throw new UsageException("Give either DATA or --whole.");
        }
        if (!a.has("DATA") && !a.has("--whole")) {
            return publishLines(name, new LineBatches(a.input()));
        }
        byte[] payload =
                a.has("DATA") ? a.text("DATA").getBytes(UTF_8) : a.input().readNBytes(Streams.MAX_PAYLOAD + 1);
        return published(name, streams.publish(name, List.of(payload)), 1);
    }

    private Shown publishLines(String name, LineBatches input) throws IOException {
        long first = 0;
        long count = 0;
        try {
            for (List<byte[]> lines = input.next(); !lines.isEmpty(); lines = input.next()) {
                long offset = streams.publish(name, lines);
                first = count == 0 ? offset : first;
                count += lines.size();
            }
        } catch (StreamException e) {
            throw new StreamException(
                    e.kind(), "%s Published before the failure: %s.".formatted(e.getMessage(), messages(count)), e);
        }
        if (count == 0) {
            throw new UsageException("There is no message. Give DATA, or lines on the standard input.");
        }
        return published(name, first, count);
    }

    private static Shown published(String name, long offset, long count) {
        return new Shown(
                "Published %s to %s at offset %d.".formatted(messages(count), name, offset),
                StreamEvents.published(name, offset, count));
    }

    private static String messages(long count) {
        return count + (count == 1 ? " message" : " messages");
    }

    private Object follow(Arguments a, PrintStream out) throws InterruptedException {
        PrintStream error =
                a.input() instanceof CallerStreams caller ? new PrintStream(caller.error(), true, UTF_8) : out;
        Consumer<String> notes = note -> {
            if (!a.has("--json") || a.input() instanceof CallerStreams) {
                error.println(TerminalText.line(note));
            }
        };
        long left = a.has("--limit") ? a.number("--limit") : Long.MAX_VALUE;
        boolean waits = !a.has("--no-wait");
        long end = Long.MAX_VALUE;
        long from = StreamEvents.offset(a.text("--from"));
        try (StreamReader reader = streams.read(a.option("--node", Streams.LOCAL), a.text("STREAM"), from)) {
            var reconnecting = new ReconnectingReader(reader, notes);
            while (left > 0 && reader.offset() < end && !out.checkError()) {
                StreamBatch batch = waits ? reconnecting.next(StreamProtocol.MAX_WAIT) : reader.next(Duration.ZERO);
                // The end is fixed once, because a busy stream would always have more.
                end = waits ? end : Math.min(end, batch.end());
                print(batch, left, a.has("--json"), out, notes);
                left -= batch.messages().size();
            }
        }
        return null;
    }

    private static void print(StreamBatch batch, long limit, boolean json, PrintStream out, Consumer<String> notes) {
        var text = new StringBuilder();
        if (batch.missed() > 0 && json) {
            text.append(Json.write(StreamEvents.gap(batch))).append('\n');
        } else if (batch.missed() > 0) {
            notes.accept(
                    "Missed %s from offset %d: deleted or damaged.".formatted(messages(batch.missed()), batch.from()));
        }
        for (StreamMessage message : batch.messages().stream().limit(limit).toList()) {
            text.append(json ? Json.write(StreamEvents.data(message)) : StreamEvents.line(message))
                    .append('\n');
        }
        out.print(text);
        out.flush();
    }

    private Shown list(Arguments a) {
        List<StreamInfo> all = streams.list(a.option("--node", Streams.LOCAL));
        List<Map<String, Object>> data = all.stream().map(StreamCommands::data).toList();
        return new Shown(all.isEmpty() ? "There are no streams. `stream publish` creates one." : table(all), data);
    }

    private static String table(List<StreamInfo> all) {
        Table table = Table.of("stream", "priority", "messages", "offsets", "size", "max age");
        List<String> problems = new ArrayList<>();
        for (StreamInfo info : all) {
            table.row(
                    info.name(),
                    priority(info),
                    count(info),
                    count(info) == 0 ? "-" : info.first() + "-" + (info.end() - 1),
                    Sizes.text(info.bytes()) + " of "
                            + Sizes.text(info.options().maxBytes()),
                    age(info.options().maxAge()));
            if (!info.problem().isEmpty()) {
                problems.add("\n" + TerminalText.line(info.name() + ": " + info.problem()));
            }
        }
        return table.text().stripTrailing() + String.join("", problems);
    }

    private static String age(Duration age) {
        long seconds = age.toSeconds();
        if (seconds % 3600 == 0) {
            return seconds % 86_400 == 0 ? age.toDays() + "d" : age.toHours() + "h";
        }
        return seconds % 60 == 0 ? age.toMinutes() + "m" : seconds + "s";
    }

    private static long count(StreamInfo info) {
        return info.end() - info.first();
    }

    private static String priority(StreamInfo info) {
        return info.options().priority().name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Object> data(StreamInfo info) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("stream", info.name());
        data.put("priority", priority(info));
        data.put("messages", count(info));
        data.put("first", info.first());
        data.put("end", info.end());
        data.put("bytes", info.bytes());
        data.put("maxBytes", info.options().maxBytes());
        data.put("maxAgeSeconds", info.options().maxAge().toSeconds());
        data.put("problem", info.problem());
        return data;
    }

    private Optional<StreamInfo> find(String name) {
        LocalStreams.checkName(name);
        return streams.list(Streams.LOCAL).stream()
                .filter(info -> info.name().equals(name))
                .findFirst();
    }

    private Shown set(Arguments a, PrintStream out) throws IOException, CommandException {
        String name = a.text("STREAM");
        Optional<StreamInfo> present = find(name);
        StreamOptions old = present.map(StreamInfo::options).orElse(StreamOptions.DEFAULT);
        var options = new StreamOptions(
                a.has("--priority") ? a.get("--priority", Priority.class) : old.priority(),
                a.has("--max-size") ? a.size("--max-size") : old.maxBytes(),
                a.has("--max-age") ? a.duration("--max-age") : old.maxAge());
        if (present.isPresent()
                && count(present.get()) > 0
                && (options.maxBytes() < present.get().bytes()
                        || options.maxAge().compareTo(old.maxAge()) < 0)) {
            Confirmation.require(
                    "This deletes the messages of %s that exceed %s or %s."
                            .formatted(name, Sizes.text(options.maxBytes()), age(options.maxAge())),
                    a,
                    out);
        }
        streams.configure(name, options);
        StreamInfo info = find(name).orElseThrow();
        return new Shown(table(List.of(info)), data(info));
    }

    private Shown remove(Arguments a, PrintStream out) throws IOException, CommandException {
        String name = a.text("STREAM");
        Optional<StreamInfo> info = find(name);
        long count = info.map(StreamCommands::count).orElse(0L);
        if (count > 0 || info.filter(found -> !found.problem().isEmpty()).isPresent()) {
            Confirmation.require("This deletes the stream %s with %s.".formatted(name, messages(count)), a, out);
        }
        streams.remove(name);
        return new Shown("Removed the stream %s.".formatted(name), Map.of("stream", name, "messages", count));
    }
}
