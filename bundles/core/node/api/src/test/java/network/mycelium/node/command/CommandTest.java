package network.mycelium.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            FILE                              ; true
            get PATH | put FILE [--no-pin]    ; true
            FOLDER [JAR...] --key FILE        ; true
            [add FILE-OR-URL]                 ; true
            GENESIS-FILE ADDRESS              ; true
            [TICKET | --ticket-file FILE]     ; false
            NAME [--file FILE|-] [--limit N]  ; false
            [PID [--value-file KEY=FILE]]     ; false
            PATH                              ; false
            """)
    void what_handles_files_of_the_machine_is_given_on_the_machine(String usage, boolean local) {
        CommandList list = CommandList.of("some", List.of(Command.of("thing", usage, "", 0, 9)))
                .usesKey("thing");
        assertThat(list.commands().getFirst().local()).isEqualTo(local);
    }
}
