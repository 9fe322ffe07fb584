package network.mycelium.containers.provider.volume.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import network.mycelium.containers.provider.volume.Facts;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Put;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a node reads from the key of a network volume, and writes to it.
class VolumeClaimTest {
    private static final String KEY = VolumeClaim.KEYS + "db_data";
    private static final String OAK = "id-oak oak";

    private final Facts facts = new Facts();

    private VolumeClaim claim(String node) throws Exception {
        return new VolumeClaim(() -> facts, "db_data", node, Duration.ZERO);
    }

    private void put(String text) {
        facts.commit(Transaction.of(Put.text(KEY, text)));
    }

    private String text() throws CoordinationException {
        return facts.get(KEY).orElseThrow().text();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                         | ``
            b a                        | b a
            a !c !b                    | a
            unsaved id-oak oak         | ``
            unsaved id-oak oak after a | a
            restoring b a              | ``
            """)
    void a_key_names_its_usable_saves_with_the_newest_first(String text, String saves) {
        assertThat(String.join(" ", VolumeClaim.saves(text))).isEqualTo(saves);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            unsaved id-elm elm         | on the node elm, which has not saved it yet
            unsaved id-elm oak         | on the node oak, which has not saved it yet
            unsaved id-elm elm after a | spore put containers/volumes/db_data a
            restoring a                | waits for its backup
            """)
    void no_node_starts_without_data_that_is_elsewhere_or_on_its_way(String text, String reason) {
        put(text);

        assertThatThrownBy(() -> claim(OAK)).isInstanceOf(IOException.class).hasMessageContaining(reason);
    }

    @Test
    void a_refused_node_leaves_the_lock_to_the_one_with_the_data() {
        put("unsaved id-elm elm");
        assertThatThrownBy(() -> claim(OAK)).isInstanceOf(ElsewhereException.class);

        assertThatCode(() -> claim("id-elm renamed").close()).doesNotThrowAnyException();
    }

    @Test
    void the_last_save_stays_known_while_its_node_keeps_failing_to_save() throws Exception {
        put("b a");

        for (int run = 0; run < 2; run++) {
            try (VolumeClaim claim = claim(OAK)) {
                claim.unsaved(OAK);
            }
        }

        assertThat(VolumeClaim.saves(text())).containsExactly("b");
    }

    @Test
    void the_saves_that_a_node_skipped_stay_marked_for_the_node_that_made_them() throws Exception {
        put("c b a");
        try (VolumeClaim claim = claim(OAK)) {
            claim.begin("b");
            claim.contents(List.of("d", "b"));
        }

        try (VolumeClaim next = claim("id-elm elm")) {
            assertThat(next.passedOver()).containsExactly("c");
        }
    }

    @Test
    void a_node_whose_lock_expired_continues_if_nobody_took_the_volume() throws Exception {
        try (VolumeClaim claim = claim(OAK)) {
            facts.endSessions();

            claim.contents(List.of("a"));
        }

        assertThat(text()).isEqualTo("a");
    }

    @Test
    void a_node_whose_lock_expired_does_not_overwrite_the_save_of_its_successor() throws Exception {
        try (VolumeClaim claim = claim(OAK)) {
            facts.endSessions();
            put("later");

            assertThatThrownBy(() -> claim.contents(List.of("a"))).hasMessageContaining("another node has written");
        }

        assertThat(text()).isEqualTo("later");
    }
}
