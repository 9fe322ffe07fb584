package network.mycelium.telemetry.provider.notify;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.telemetry.core.wire.ChannelStatus;
import network.mycelium.telemetry.provider.cluster.Members.Peer;

/// The result of `alert channels`: each channel, with the deliveries of all members.
final class ChannelReport {
    static final String SHAPE = "[name, type, target, options:record, status, queued:integer, lastDelivery:time?,"
            + " lastFailure:time?, lastError?, lastErrorNode?, missingNodes:texts]";

    private static final List<String> FILTERS = List.of("severity", "match", "after", "quiet");

    /// Asks one member.
    interface Source {
        List<ChannelStatus> ask(Peer member) throws IOException;
    }

    private record Reported(String node, ChannelStatus status) {}

    private final List<Reported> reports = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();

    private ChannelReport() {}

    static Shown of(List<Channel> channels, List<Peer> members, Source source) throws InterruptedException {
        var report = new ChannelReport();
        if (!channels.isEmpty()) {
            report.collect(members, source);
        }
        Table table = Table.of("name", "type", "target", "filter", "status", "queued", "last delivery", "problem");
        List<Map<String, Object>> data = new ArrayList<>();
        channels.forEach(channel -> data.add(report.describe(channel, table)));
        String warning = report.missing.isEmpty()
                ? ""
                : "\nDeliveries of these members are missing: " + TerminalText.line(String.join(", ", report.missing));
        return new Shown(table.text() + warning, data);
    }

    private void collect(List<Peer> members, Source source) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Map<Peer, Future<List<ChannelStatus>>> responses = new LinkedHashMap<>();
            members.forEach(member -> responses.put(member, threads.submit(() -> source.ask(member))));
            for (var response : responses.entrySet()) {
                String node = response.getKey().name();
                try {
                    response.getValue().get().forEach(status -> reports.add(new Reported(node, status)));
                } catch (ExecutionException e) {
                    missing.add(node);
                }
            }
        }
    }

    private Map<String, Object> describe(Channel channel, Table table) {
        List<Reported> own = reports.stream()
                .filter(report -> report.status.getChannel().equals(channel.name()))
                .toList();
        Optional<Instant> delivered =
                latest(own, ChannelStatus::getDelivered).map(report -> time(report.status.getDelivered()));
        Optional<Reported> failure = latest(own, ChannelStatus::getFailed);
        long queued =
                own.stream().mapToLong(report -> report.status.getQueued()).sum();
        long lastDelivered = own.stream()
                .mapToLong(report -> report.status.getDelivered())
                .max()
                .orElse(0);
        // Another member's success does not help the notifications that wait on this one.
        boolean failing = own.stream()
                .map(Reported::status)
                .anyMatch(one -> one.getFailed() > (one.getQueued() > 0 ? one.getDelivered() : lastDelivered));
        String status = failing ? "failing" : delivered.isPresent() ? "ok" : "unused";
        Map<String, Object> options = ChannelFields.of(channel);
        table.row(
                channel.name(),
                channel.type(),
                channel.target(),
                FILTERS.stream()
                        .filter(options::containsKey)
                        .flatMap(name -> options.get(name) instanceof List<?> list
                                ? list.stream().map(String::valueOf)
                                : Stream.of(name + " " + options.get(name)))
                        .collect(Collectors.joining(", ")),
                status,
                queued,
                delivered,
                failure.map(last ->
                        "%s on %s: %s".formatted(time(last.status.getFailed()), last.node, last.status.getError())));
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("name", channel.name());
        data.put("type", channel.type());
        data.put("target", channel.target());
        data.put("options", options);
        data.put("status", status);
        data.put("queued", queued);
        data.put("lastDelivery", delivered);
        data.put("lastFailure", failure.map(last -> time(last.status.getFailed())));
        data.put("lastError", failure.map(last -> last.status.getError()));
        data.put("lastErrorNode", failure.map(Reported::node));
        data.put("missingNodes", missing);
        return data;
    }

    private static Optional<Reported> latest(List<Reported> reports, ToLongFunction<ChannelStatus> time) {
        return reports.stream()
                .filter(report -> time.applyAsLong(report.status) > 0)
                .max(Comparator.comparingLong(report -> time.applyAsLong(report.status)));
    }

    private static Instant time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }
}
