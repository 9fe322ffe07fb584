package network.mycelium.containers.provider.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.containers.provider.backup.DataOwners.User;
import network.mycelium.containers.provider.backup.ItemName.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherCopiesTest {
    /// @param copies `a` is this node
    @ParameterizedTest
    @CsvSource({
        "all, a-1 b-2 c-3, b-2 c-3",
        "all, b-2, b-2",
        "all, a-1,",
        "one, a-1 b-2,",
        "none, b-2 c-3, b-2 c-3",
        "none, b-2,",
        "none, a-1 b-2,",
        "none, 1 b-2,",
        "none, 1 2, 2"
    })
    void the_items_that_no_replica_waits_for_are_named(String replicas, String copies, String expected) {
        var directive = new Directive(
                "containers",
                "",
                Directive.Selector.EVERY,
                replicas.equals("all") ? Directive.ALL : 1,
                0,
                Optional.empty(),
                Instant.EPOCH,
                0,
                List.of());
        List<User> users = replicas.equals("none") ? List.of() : List.of(new User(directive, directive, 0));

        List<String> lines = new OtherCopies(item -> item.copy().matches("[bc]-."), _ -> users)
                .find(Stream.of(copies.split(" "))
                        .map(copy -> new ItemName(Kind.VOLUME, "x_d", copy))
                        .toList());

        if (expected == null) {
            assertThat(lines).isEmpty();
        } else {
            assertThat(lines)
                    .singleElement()
                    .asString()
                    .endsWith("with containers/volume/x_d/%s."
                            .formatted(expected.replace(" ", " or containers/volume/x_d/")));
        }
    }
}
