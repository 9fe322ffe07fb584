package network.mycelium.containers.images.members;

import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class ImageMessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/containers/v1/images.proto");

    private final Random random = new Random(Seeds.first());

    @Test
    void requests_follow_their_schema() throws Exception {
        var messages = new RandomMessages(random)
                .where("ImageRequest.sha256", RandomMessages.bytes(32))
                .where("ImageRequest.offset", RandomMessages.numbers(0, Long.MAX_VALUE - 1));
        Comparisons.check(SCHEMA.message("ImageRequest"), messages, random, ImageRequest::read, ImageRequest::write);
    }

    @Test
    void answers_follow_their_schema() throws Exception {
        var messages = new RandomMessages(random)
                .where("ImageAnswer.sha256", RandomMessages.bytes(32))
                .where("ImageAnswer.size_plus_one", RandomMessages.numbers(0, Long.MAX_VALUE - 1));
        Comparisons.check(SCHEMA.message("ImageAnswer"), messages, random, ImageAnswer::read, ImageAnswer::write);
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        var digest = Optional.of(new Digest("ab".repeat(32)));
        VectorPage.check(
                "images.md",
                Map.of(
                        "name",
                        new ImageRequest("docker.io/library/nginx:latest", Optional.empty(), 0).write(),
                        "rest",
                        new ImageRequest("", digest, 65_536).write(),
                        "known",
                        new ImageAnswer(1_001, digest, MediaTypes.MANIFEST, false, false).write(),
                        "busy",
                        ImageAnswer.BUSY.write()));
    }
}
