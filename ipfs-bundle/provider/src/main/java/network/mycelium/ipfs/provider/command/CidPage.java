package network.mycelium.ipfs.provider.command;

import static network.mycelium.node.command.ValueType.integer;

import java.util.TreeMap;
import java.util.function.Function;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;

/// One page of a list in the order of its CIDs, as `--limit` and `--after` select it. It holds no more than a page.
final class CidPage<T> {

    private final int limit;
    private final String after;
    private final TreeMap<String, T> items = new TreeMap<>();
    private long more;

    CidPage(Arguments a) {
        this.limit = a.number("--limit");
        this.after = a.option("--after", "");
    }

    static CommandBuilder declare(CommandBuilder list) {
        return list.option("--limit N", integer(1).orElse(1000), "Maximum number of rows")
                .option("--after CID", "Continue the list after this CID");
    }

    void offer(Cid cid, T item) {
        String key = cid.toString();
        if (key.compareTo(after) > 0) {
            items.put(key, item);
            if (items.size() > limit) {
                items.pollLastEntry();
                more++;
            }
        }
    }

    /// Fills the table, and says how to continue if the list was cut.
    Object show(Table table, Function<T, Object[]> row) {
        items.values().forEach(item -> table.row(row.apply(item)));
        return more == 0
                ? table
                : new Shown(
                        "%s\n%d more. Continue with --after %s".formatted(table.text(), more, items.lastKey()), table);
    }
}
