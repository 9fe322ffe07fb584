package network.mycelium.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariableValuesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            deploy web -e A=tulip --port 80             | deploy web -e A=... --port 80
            container:deploy --env=A=tulip -eB=tulip    | container:deploy --env=A=... -eB=...
            deploy web --set 'A=a tulip' -e B="a tulip" | deploy web --set 'A=...' -e B=...
            'deploy' '-e' 'A=tulip=tulip' '--env=B=c d' | 'deploy' '-e' 'A=...' '--env=B=...'
            deploy web -e=A=tulip                       | deploy web -e=A=...
            deploy web -e HOME --labels site=b          | deploy web -e HOME --labels site=b
            network direct ipfs --set quota=1G          | network direct ipfs --set quota=1G
            """)
    void only_the_values_of_variables_are_hidden(String line, String expected) {
        assertThat(Secrets.hide(line)).isEqualTo(expected);
        assertThat(Secrets.hide(expected)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a tulip", "it's a \"tulip\" tulip", "one\ntulip", "a \\\" tulip", "it's \\", "a\\ tulip\\"})
    void no_character_of_a_value_lets_its_rest_or_the_next_value_through(String value) {
        assertThat(Secrets.hide(List.of("container:deploy", "-e", "A=" + value, "--env", "B=a tulip", "web")))
                .doesNotContain("tulip")
                .endsWith(" web");
    }
}
