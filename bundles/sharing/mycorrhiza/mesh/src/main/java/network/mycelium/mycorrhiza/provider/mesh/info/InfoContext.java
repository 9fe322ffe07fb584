package network.mycelium.mycorrhiza.provider.mesh.info;

import java.util.List;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;

/// What the `info` commands work on.
record InfoContext(PacketService service, NetworkIdentity identity, Envelopes envelopes) {
    /// The digits of a packet's ID in a suggested command.
    static final int SHORT_ID = 8;

    String name(PeerId peer) {
        return identity.member(peer).map(Member::name).orElse(peer.toString());
    }

    List<String> names(List<PeerId> peers) {
        return peers.stream().map(this::name).toList();
    }

    /// Shows the first rows of a table, and says so if there are more.
    static Shown page(Table table, int limit) {
        if (table.rows().size() <= limit) {
            return new Shown(table.text(), table);
        }
        var first = new Table(table.columns(), table.rows().subList(0, limit), false);
        return new Shown(first.text() + "\nThere are more: raise --limit.", first);
    }

    static CommandBuilder listing(String name, String summary) {
        return Command.named(name, summary)
                .option("--limit N", ValueType.integer(1, 1000).orElse(20), "Number of entries to show")
                .access(Access.READ_ONLY)
                .example("--limit 50");
    }
}
