package network.mycelium.spores.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class StoreMessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/spores/v1/store.proto");

    @Test
    void commands_and_results_follow_their_schema() throws Exception {
        long seed = Seeds.first();
        var random = new Random(seed);
        var messages = new RandomMessages(random);
        assertThat(SCHEMA.objections()).isEmpty();
        Comparisons.check(SCHEMA.message("Command"), messages, random, StoreCodec::decodeCommand, StoreCodec::encode);
        Comparisons.check(SCHEMA.message("Result"), messages, random, StoreCodec::decodeResult, StoreCodec::encode);
    }
}
