package network.mycelium.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import network.mycelium.identity.Statement;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Commands for other members, and orders, beside their schema and their page.
class ShellMessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/shell/v1/shell.proto");

    private final Random random = new Random(Seeds.first());

    private static Statement order(byte[] body) {
        return new Statement(OrderCodec.KIND, "0123456789abcdef", 7, Instant.EPOCH, Instant.MAX, body, List.of());
    }

    @Test
    void messages_follow_their_schema() throws Exception {
        assertThat(SCHEMA.objections()).isEmpty();
        var messages = new RandomMessages(random)
                .with("Order.command")
                .where("Order.nodes", r -> Peers.peer(r.nextInt(99)).bytes())
                // A map, which has one order whatever it was read in.
                .where("Order.labels", r -> null);
        Comparisons.check(SCHEMA.message("Command"), messages, random, ShellMessages::words, ShellMessages::command);
        Comparisons.check(
                SCHEMA.message("Order"),
                messages,
                random,
                body -> OrderCodec.order(order(body)),
                order -> OrderCodec.body(order.command(), order.nodes(), order.roles(), order.labels()));
    }

    @Test
    void text_that_is_no_utf_8_is_refused() {
        byte[] word = {0x0a, 1, (byte) 0xff};
        assertThatThrownBy(() -> ShellMessages.words(word)).hasMessageContaining("UTF-8");
        assertThatThrownBy(() -> OrderCodec.order(order(word))).hasMessageContaining("UTF-8");
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        Map<String, byte[]> all = new TreeMap<>();
        all.put("command", ShellMessages.command(List.of("node", "log", "--lines", "5")));
        all.put("output", ShellMessages.piece(ShellMessages.OUT, "well\n".getBytes(StandardCharsets.UTF_8)));
        all.put("exit", ShellMessages.exit(0));
        all.put(
                "order",
                OrderCodec.body(
                        List.of("node", "maintenance", "30"),
                        List.of(Peers.peer(1)),
                        List.of("hypha"),
                        Map.of("site", "cellar")));
        VectorPage.check("shell.md", all);
    }
}
