package network.mycelium.spores.core.raft.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Entry.Kind;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class RaftMessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/spores/v1/raft.proto");
    private static final Configuration GROUP = Configuration.of("a", "b");
    /// Right for entries of each kind.
    private static final Function<Random, Object> DATA = random -> GROUP.encode();

    @Test
    void messages_follow_their_schema() throws Exception {
        long seed = Seeds.first();
        var random = new Random(seed);
        assertThat(SCHEMA.objections()).isEmpty();
        var messages = new RandomMessages(random)
                .where("SnapshotChunk.offset", RandomMessages.numbers(0, Integer.MAX_VALUE))
                .where("SnapshotChunk.configuration", DATA)
                .where("SnapshotResponse.next", RandomMessages.numbers(0, Integer.MAX_VALUE))
                .where("Entry.data", DATA);
        Comparisons.check(SCHEMA.message("Message"), messages, random, MessageCodec::decode, MessageCodec::encode);
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        var entry = new Entry(7, 3, Kind.COMMAND, "a command".getBytes(UTF_8));
        VectorPage.check(
                "raft.md",
                Map.of(
                        "vote", MessageCodec.encode(new Message.VoteRequest(4, 6, 3, true, false)),
                        "append", MessageCodec.encode(new Message.Append(3, 6, 3, List.of(entry), 6)),
                        "appended", MessageCodec.encode(new Message.AppendResponse(3, true, 7, 0, 0)),
                        "configuration",
                                MessageCodec.entry(new Entry(8, 3, Kind.CONFIGURATION, GROUP.encode()))
                                        .toBytes()));
    }
}
