package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Reply.Report;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.containers.core.mirror.Survey;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.replicated.copy.CopyConnection;
import network.mycelium.containers.provider.replicated.copy.MirrorCodec;
import network.mycelium.libp2p.Stream;
import network.mycelium.support.thread.BoundedFanOut;
import network.mycelium.wire.Delimited;

/// Sends queries to other nodes' copies. Thread-safe.
record CopyQueries(CopyConnection.Dialer dialer, StorageNodes nodes, CopyStore store) {
    private static final Logger LOG = System.getLogger(CopyQueries.class.getName());
    /// A copy that works on a query sends heartbeats.
    private static final Duration SILENCE = Duration.ofSeconds(10);

    /// @return empty if the node does not respond
    Optional<Reply> ask(String peer, Request.Query query) {
        try (Stream stream = dialer.open(peer)) {
            stream.timeout(SILENCE);
            Delimited.write(stream, MirrorCodec.encode(query));
            Reply reply;
            do {
                reply = MirrorCodec.reply(Delimited.read(stream.input(), MirrorCodec.MAX_ANSWER));
            } while (reply instanceof Reply.Busy);
            return Optional.of(reply);
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "{0} does not respond about {1}: {2}", peer, query.volume(), e.getMessage());
            return Optional.empty();
        }
    }

    /// Those of some nodes that are reachable, without this one.
    List<String> others(Collection<String> peers) {
        Set<String> reachable = nodes.reachable();
        return peers.stream()
                .filter(one -> !one.equals(nodes.self()) && reachable.contains(one))
                .toList();
    }

    /// The reports of those that are reachable and respond in time.
    Map<String, Report> reports(String name, Collection<String> peers) throws InterruptedIOException {
        List<String> asked = others(peers);
        Map<String, Report> reports = new HashMap<>();
        try {
            var answers = new BoundedFanOut<String, Optional<Reply>>(
                            "volume-survey", SILENCE, peer -> ask(peer, new Request.Describe(name)))
                    .ask(asked);
            for (int i = 0; i < asked.size(); i++) {
                String peer = asked.get(i);
                answers.get(i)
                        .value()
                        .flatMap(reply -> reply.flatMap(CopyQueries::report))
                        .ifPresent(report -> reports.put(peer, report));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while the copies of %s were compared".formatted(name));
        }
        return reports;
    }

    private static Optional<Report> report(Reply reply) {
        return switch (reply) {
            case Report report -> Optional.of(report);
            case Reply.Failed(String reason)
            when reason.startsWith(MirrorCodec.UNKNOWN_KIND) -> Optional.of(Report.UNSUPPORTED);
            default -> Optional.empty();
        };
    }

    /// @param holders nodes that have reported a copy; a restored record may not name them
    Survey survey(String name, VolumeRecord record, Set<String> holders) throws IOException {
        Set<String> silent = new HashSet<>(holders);
        silent.addAll(record.members());
        Map<String, Report> reports = reports(name, silent);
        // Last, so that it has each flush that the others know to be acknowledged.
        reports.put(nodes.self(), store.report(name));
        silent.removeAll(reports.keySet());
        return new Survey(record, nodes.self(), reports, silent);
    }
}
