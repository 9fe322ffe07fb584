package network.mycelium.telemetry.provider.series;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.Table;
import network.mycelium.telemetry.provider.cluster.Members;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Shows the state of the series on this node.
@Component
public final class TelemetryCommands implements CommandGroup {
    @Reference
    SeriesComponent series;

    @Reference
    Members members;

    @Override
    public CommandList commands() {
        return CommandList.of(
                "telemetry",
                Command.named("status", "Show how many series this node stores, and which member has their replica")
                        .access(Access.READ_ONLY)
                        .answers("{node, series:integer, maxSeries:integer, retentionDays:integer, bytes:integer,"
                                + " blockBytes:integer, blockSamples:integer, members:texts, down:texts, replicaOn,"
                                + " replicasOf:texts, replicaBytes:integer}")
                        .runs(_ -> status()));
    }

    private Shown status() {
        SeriesStore.Usage own = series.node.local.own.usage();
        long replicaBytes = series.node.local.replicas.usage().bytes();
        Replication replication = series.node.replication;
        List<String> living = names(members.all().stream().filter(Members.Peer::alive));
        List<String> down = names(members.all().stream().filter(peer -> !peer.alive()));
        List<String> replicasOf = names(replication.assigned().stream());
        String holder =
                replication.holder(members.self()).map(Members.Peer::name).orElse("");
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("node", members.self().name());
        data.put("series", own.series());
        data.put("maxSeries", series.config.max_series());
        data.put("retentionDays", series.config.retention_days());
        data.put("bytes", own.bytes());
        data.put("blockBytes", own.blockBytes());
        data.put("blockSamples", own.blockSamples());
        data.put("members", living);
        data.put("down", down);
        data.put("replicaOn", holder);
        data.put("replicasOf", replicasOf);
        data.put("replicaBytes", replicaBytes);
        Map<String, Object> text = new LinkedHashMap<>();
        text.put("node", members.self().name());
        text.put("series", own.series() + " of " + series.config.max_series());
        text.put("storage", "%s, for %d days".formatted(Sizes.text(own.bytes()), series.config.retention_days()));
        text.put("members", String.join(", ", living) + (down.isEmpty() ? "" : "; down: " + String.join(", ", down)));
        text.put("replica on", holder.isEmpty() ? "no other member" : holder);
        text.put("replicas of", replicasOf.isEmpty() ? "no other member" : String.join(", ", replicasOf));
        return new Shown(Table.single(text).text(), data);
    }

    private static List<String> names(Stream<Members.Peer> peers) {
        return peers.map(Members.Peer::name).sorted().toList();
    }
}
