package network.mycelium.identity.provider.sealed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statement;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;

class SealedDescriberTest {
    private final SealedDescriber describer = new SealedDescriber();

    @Test
    void a_proposed_secret_shows_its_readers_and_not_its_content() {
        var readers = new Readers(Access.STANDARD, List.of("db"), Map.of("site", "attic"));
        byte[] body = new SealedContent(readers, new byte[] {1, 2}, List.of()).toBytes();

        assertThat(describer.describe(statement("secret", body)))
                .contains(List.of("encrypted content", "readers need standard access", "role db", "label site=attic"));
        assertThat(describer.describe(statement("config", new byte[0]))).contains(List.of("remove"));
        assertThat(describer.describe(statement("directive", body))).isEmpty();
    }

    private static Statement statement(String kind, byte[] body) {
        return new Statement(kind, "password", 1, Instant.EPOCH, Statement.NEVER, body, List.of());
    }
}
