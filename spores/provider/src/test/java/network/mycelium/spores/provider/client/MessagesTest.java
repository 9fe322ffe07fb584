package network.mycelium.spores.provider.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.spores.Event;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.provider.client.Answer.Changed;
import network.mycelium.spores.provider.client.Answer.Changes;
import network.mycelium.spores.provider.client.Request.Poll;
import network.mycelium.spores.provider.client.Request.Submit;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class MessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/spores/v1/coordination.proto");

    @Test
    void requests_and_answers_follow_their_schema() throws Exception {
        long seed = Seeds.first();
        var random = new Random(seed);
        var messages = new RandomMessages(random);
        assertThat(SCHEMA.objections()).isEmpty();
        Comparisons.check(SCHEMA.message("Request"), messages, random, Messages::request, Messages::encode);
        Comparisons.check(SCHEMA.message("Answer"), messages, random, Messages::answer, Messages::encode);
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        var put = Transaction.when(new Unchanged("app/limit", 0)).then(Put.text("app/limit", "20"));
        var event = new Event(42, "app/limit", Optional.of(new KeyValue("app/limit", "20".getBytes(UTF_8), 42, 42, 0)));
        VectorPage.check(
                "coordination.md",
                Map.of(
                        "open", Messages.encode(new Submit(new Open(60_000))),
                        "commit", Messages.encode(new Submit(new Commit(7, 1, 1, put))),
                        "committed", Messages.encode(new Changed(new Done(true, 42, List.of()))),
                        "poll", Messages.encode(new Poll(Range.prefix("app/"), 41, 10_000)),
                        "changes", Messages.encode(new Changes(List.of(event), 42, false))));
    }
}
