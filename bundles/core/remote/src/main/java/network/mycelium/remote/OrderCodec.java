package network.mycelium.remote;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.mycelium.identity.Statement;
import network.mycelium.libp2p.PeerId;
import network.mycelium.shell.Orders.Order;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Orders as bodies of statements.
final class OrderCodec {
    static final String KIND = "order";
    private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");
    private static final int MAX_WORDS = 1000;
    private static final int MAX_SELECTED = 1000;

    private OrderCodec() {}

    /// @throws IllegalArgumentException if it makes no sense
    static byte[] body(List<String> command, List<PeerId> nodes, List<String> roles, Map<String, String> labels) {
        check(command.size(), nodes.size(), roles.size(), labels.size());
        var out = new ProtoWriter();
        command.forEach(word -> out.text(1, word));
        nodes.forEach(node -> out.bytes(2, node.bytes()));
        roles.forEach(role -> out.text(3, role));
        labels.forEach((key, value) -> out.text(4, key + "=" + value));
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static Order order(Statement statement) {
        if (!isId(statement.key())) {
            throw new IllegalArgumentException("An order's key is 16 hexadecimal digits");
        }
        List<String> command = new ArrayList<>();
        List<PeerId> nodes = new ArrayList<>();
        List<String> roles = new ArrayList<>();
        Map<String, String> labels = new LinkedHashMap<>();
        var in = new ProtoReader(statement.body());
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> command.add(in.utf8());
                case 2 -> nodes.add(PeerId.parse(in.bytes()));
                case 3 -> roles.add(in.utf8());
                case 4 -> readLabel(in.utf8(), labels);
                default -> {}
            }
        }
        check(command.size(), nodes.size(), roles.size(), labels.size());
        return new Order(
                statement.key(),
                List.copyOf(command),
                List.copyOf(nodes),
                List.copyOf(roles),
                Map.copyOf(labels),
                statement.issued(),
                statement.expires(),
                statement.signers());
    }

    private static void readLabel(String label, Map<String, String> into) {
        String[] parts = label.split("=", 2);
        if (parts.length < 2 || into.put(parts[0], parts[1]) != null) {
            throw new IllegalArgumentException("An order selects by labels KEY=VALUE, each key once");
        }
    }

    /// As [NetworkOrders#give] makes them. An id names a file, so nothing else is one.
    static boolean isId(String key) {
        return ID.matcher(key).matches();
    }

    private static void check(int words, int... selected) {
        if (words < 1 || words > MAX_WORDS) {
            throw new IllegalArgumentException("An order is a command of 1 to %d words, not %d: network order 'COMMAND'"
                    .formatted(MAX_WORDS, words));
        }
        for (int count : selected) {
            if (count > MAX_SELECTED) {
                throw new IllegalArgumentException(
                        "An order selects by %d things at most, not %d".formatted(MAX_SELECTED, count));
            }
        }
    }
}
