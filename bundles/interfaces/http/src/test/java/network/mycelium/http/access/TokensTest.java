package network.mycelium.http.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tokens: made, kept as hashes, found, expiring.
class TokensTest {
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    @TempDir
    Path home;

    private Tokens at(Instant now) throws IOException {
        return new Tokens(home.resolve("http/tokens"), Clock.fixed(now, ZoneOffset.UTC));
    }

    @Test
    void a_token_is_found_until_it_expires_also_after_a_restart_and_never_stands_on_disk() throws Exception {
        Tokens.Made made = at(NOW).make("grafana", Access.READ_ONLY, Optional.of(Duration.ofDays(1)));
        assertThat(at(NOW).find(made.secret())).contains(made.token());
        assertThat(at(NOW.plusSeconds(86_399)).find(made.secret())).isPresent();
        assertThat(at(NOW.plusSeconds(86_400)).find(made.secret())).isEmpty();
        assertThat(Files.readString(home.resolve("http/tokens")))
                .doesNotContain(made.secret())
                .contains("grafana");
        assertThat(Files.getPosixFilePermissions(home.resolve("http/tokens"))).hasSize(2);
    }

    @Test
    void a_token_keeps_its_namespaces_after_a_restart() throws Exception {
        Tokens.Made made = at(NOW).make("ci", Access.FULL, true, Optional.empty(), List.of("shop", "blog"));
        assertThat(at(NOW).find(made.secret()).orElseThrow().namespaces()).containsExactly("shop", "blog");
    }

    @Test
    void a_token_signs_only_if_it_was_made_so_also_after_a_restart() throws Exception {
        Tokens tokens = at(NOW);
        Tokens.Made operator = tokens.make("desk", Access.FULL, true, Optional.empty());
        Tokens.Made full = tokens.make("script", Access.FULL, Optional.empty());
        assertThat(at(NOW).find(operator.secret())).hasValueSatisfying(token -> {
            assertThat(token.signs()).isTrue();
            assertThat(token.access()).isEqualTo(Access.FULL);
        });
        assertThat(at(NOW).find(full.secret()))
                .hasValueSatisfying(token -> assertThat(token.signs()).isFalse());
    }

    @Test
    void wrong_ones_are_not_found_and_revoked_ones_no_more() throws Exception {
        Tokens tokens = at(NOW);
        Tokens.Made made = tokens.make("a", Access.FULL, Optional.empty());
        assertThat(tokens.find("")).isEmpty();
        assertThat(tokens.find(made.secret() + "0")).isEmpty();
        assertThat(tokens.find(made.token().hash())).isEmpty();
        tokens.revoke("a");
        assertThat(tokens.find(made.secret())).isEmpty();
        assertThat(at(NOW).find(made.secret())).isEmpty();
        assertThatThrownBy(() -> tokens.revoke("a")).hasMessageContaining("There is no token a");
    }

    @Test
    void names_are_taken_once_and_are_names_and_bounded() throws Exception {
        Tokens tokens = at(NOW);
        tokens.make("a", Access.FULL, Optional.empty());
        assertThatThrownBy(() -> tokens.make("a", Access.FULL, Optional.empty()))
                .hasMessageContaining("already");
        assertThatThrownBy(() -> tokens.make("a\nb", Access.FULL, Optional.empty()))
                .hasMessageContaining("Invalid token name");
        for (int i = 1; i < Tokens.MAX; i++) {
            tokens.make("t" + i, Access.FULL, Optional.empty());
        }
        assertThatThrownBy(() -> tokens.make("more", Access.FULL, Optional.empty()))
                .hasMessageContaining("limit");
    }

    @Test
    void a_damaged_line_costs_itself_alone_and_is_kept() throws Exception {
        Tokens.Made made = at(NOW).make("a", Access.FULL, Optional.empty());
        Path file = home.resolve("http/tokens");
        Files.writeString(file, Files.readString(file) + "damaged line\n");
        Tokens again = at(NOW);
        assertThat(again.find(made.secret())).isPresent();
        assertThat(again.damaged()).isOne();
        again.make("b", Access.FULL, Optional.empty());
        assertThat(Files.readString(file)).contains("damaged line");
        Files.writeString(file, "something else\n");
        assertThatThrownBy(() -> at(NOW)).hasMessageContaining("does not begin with");
    }

    @Test
    void a_long_lived_token_is_reported_in_its_last_week() throws Exception {
        Token grafana = at(NOW).make("grafana", Access.READ_ONLY, Optional.of(Duration.ofDays(90)))
                .token();
        at(NOW).make("visitor", Access.READ_ONLY, Optional.of(Duration.ofDays(1)));
        at(NOW).make("endless", Access.READ_ONLY, Optional.empty());
        assertThat(at(NOW).expiring()).isEmpty();
        assertThat(at(NOW.plus(Duration.ofDays(82))).expiring()).isEmpty();
        assertThat(at(NOW.plus(Duration.ofDays(83))).expiring()).containsExactly(grafana);
        assertThat(at(NOW.plus(Duration.ofDays(90))).expiring()).isEmpty();
    }
}
