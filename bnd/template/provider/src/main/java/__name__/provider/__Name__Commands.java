package __name__.provider;

import __name__.__Name__;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The shell commands of __name__.
@Component
public final class __Name__Commands implements CommandGroup {
    private final __Name__ __name__;

    @Activate
    public __Name__Commands(@Reference __Name__ __name__) {
        this.__name__ = __name__;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "__name__",
                Command.named("answer", "Answer a question")
                        .argument("QUESTION", "The question to answer")
                        .access(Access.READ_ONLY)
                        .answers("text")
                        .example("'Why?'")
                        .runs(arguments -> __name__.answer(arguments.text("QUESTION"))));
    }
}
