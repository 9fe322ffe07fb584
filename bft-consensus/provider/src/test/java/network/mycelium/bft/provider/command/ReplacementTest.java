package network.mycelium.bft.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.identity.Charters.Rule;
import org.junit.jupiter.api.Test;

class ReplacementTest {
    private static final List<Rule> RULES =
            List.of(new Rule("directive", 0, false), new Rule("exclusion", 0, false), new Rule("order", 1, true));

    @Test
    void the_charter_is_told_that_puts_the_best_others_in_the_place_of_the_silent() {
        assertThat(Replacement.command(RULES, List.of("ann", "bob", "eve"), List.of("kim", "sue"), 4))
                .isEqualTo("`network charter rule directive,exclusion quorum --validators ann,bob,eve,kim`"
                        + " replaces it with kim");
        assertThat(Replacement.command(RULES, List.of("ann", "bob", "eve", "joe"), List.of(), 5))
                .endsWith("--validators ann,bob,eve,joe` removes it");
    }

    @Test
    void where_too_few_are_left_another_node_must_join() {
        assertThat(Replacement.command(RULES, List.of("ann", "bob", "eve"), List.of(), 4))
                .contains("join another node");
    }
}
