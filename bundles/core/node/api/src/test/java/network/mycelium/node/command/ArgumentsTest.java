package network.mycelium.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ArgumentsTest {
    private static Arguments of(Object... words) {
        return Arguments.parse(words, 0, 2, Set.of("--flag"), Set.of("--number"), InputStream.nullInputStream());
    }

    @Test
    void a_word_that_its_parser_refuses_is_a_usage_error() {
        assertThat(of("7").<Integer>word(0, Integer::valueOf)).isEqualTo(7);
        assertThatThrownBy(() -> of("x").word(0, Integer::valueOf)).isInstanceOf(UsageException.class);
    }

    @Test
    void options_words_and_their_numbers_are_checked() {
        assertThat(of("a", "--number", "5", "--flag").number("--number", 1)).isEqualTo(5);
        assertThatThrownBy(() -> of("a", "b", "c")).isInstanceOf(UsageException.class);
        assertThatThrownBy(() -> of("a").word(1))
                .isInstanceOf(UsageException.class)
                .hasMessage("Missing argument.");
        assertThatThrownBy(() -> of("--other")).isInstanceOf(UsageException.class);
        assertThatThrownBy(() -> of("--number")).isInstanceOf(UsageException.class);
        assertThatThrownBy(() -> of("--number", "x").number("--number", 1)).isInstanceOf(UsageException.class);
    }

    @Test
    void an_option_that_is_given_again_has_all_its_values_and_the_last_one_alone_counts() {
        Arguments twice = of("--number", "5", "--number", "6");
        assertThat(twice.all("--number")).containsExactly("5", "6");
        assertThat(twice.number("--number", 1)).isEqualTo(6);
        assertThat(of().all("--number")).isEmpty();
    }

    @Test
    void names_of_secrets_are_known_by_what_they_say() {
        for (String secret : new String[] {"password", "db.PassWord", "--token", ".hidden", "api-key", "x.secret.y"}) {
            assertThat(SecretNames.isSecret(secret)).as(secret).isTrue();
        }
        for (String plain : new String[] {"", "quota", "key", "max.connections", "pass word"}) {
            assertThat(SecretNames.isSecret(plain)).as(plain).isFalse();
        }
    }

    @Test
    void an_option_may_have_several_values_with_commas_between() {
        var arguments = Arguments.parse(
                new Object[] {"--roles", " a, b,", "--labels", "room=cellar,x=1=2"},
                0,
                0,
                Set.of(),
                Set.of("--roles", "--labels"),
                InputStream.nullInputStream());
        assertThat(arguments.list("--roles", "")).containsExactly("a", "b");
        assertThat(arguments.list("--other", "c,d")).containsExactly("c", "d");
        assertThat(arguments.pairs("--labels")).isEqualTo(Map.of("room", "cellar", "x", "1=2"));
        assertThatThrownBy(() -> arguments.pairs("--roles")).hasMessage("Invalid --roles \"a\": expected KEY=VALUE.");
    }

    @Test
    void paths_start_in_the_directory_of_the_caller_and_urls_stay() {
        var a = Arguments.parse(
                new Object[] {"x.jar"}, 1, 1, Set.of(), Set.of(), InputStream.nullInputStream(), Path.of("/home/ada"));
        assertThat(a.path(0)).isEqualTo(Path.of("/home/ada/x.jar"));
        assertThat(a.path("/etc/key")).isEqualTo(Path.of("/etc/key"));
        assertThat(a.location("seeds/a:b")).isEqualTo("/home/ada/seeds/a:b");
        assertThat(a.location("mvn:org.example/lib/1.0")).isEqualTo("mvn:org.example/lib/1.0");
        assertThat(a.location("https://example.org/seed")).isEqualTo("https://example.org/seed");
    }
}
