package network.mycelium.http;

import java.util.List;
import java.util.function.Function;
import network.mycelium.http.access.Caller;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.CommandRunner;

/// Commands of a test: `test look`, `test change`, and `test sign`, which is not for callers from outside.
public final class TestRunner implements CommandRunner {
    private final Function<List<String>, Answer> answers;
    public volatile Caller caller;

    /// @param answers by the words of a call
    public TestRunner(Function<List<String>, Answer> answers) {
        this.answers = answers;
    }

    public static Answer answer(int exit, String output) {
        return new Answer(End.BY_ITSELF, exit, output, "");
    }

    @Override
    public List<CommandList> commands() {
        return List.of(CommandList.of(
                        "test",
                        List.of(
                                Command.of("look", "[WORD...] [--all] [--lines N]", "Looks", 0, 9)
                                        .flags("--all")
                                        .valued("--lines"),
                                Command.of("change", "NAME", "Changes", 0, 1),
                                Command.of("ping", "", "Pings", 0, 0),
                                Command.of("sign", "[--within NAMESPACES]", "Signs", 0, 0)
                                        .valued("--within")))
                .allow(Access.READ_ONLY, "look")
                .allow(Access.LIMITED, "ping")
                .usesKey("sign"));
    }

    @Override
    public Answer run(List<String> words, Caller by, Limits limits) {
        caller = by;
        return answers.apply(words);
    }
}
