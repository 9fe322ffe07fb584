package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.setting.Metatype;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `node:config` the settings of all components.
@Component
public final class ConfigCommands implements CommandGroup {
    private final Settings held;
    private final NodeSettings settings;

    @Activate
    public ConfigCommands(@Reference Settings settings) {
        this.held = settings;
        this.settings = new NodeSettings(settings);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "node",
                List.of(Command.of(
                                "config",
                                "[PID [KEY=VALUE...] [--value-file KEY=FILE]]",
                                "Show settings and what they mean, or change them; KEY= removes one; a secret comes from a file, or - for the standard input",
                                0,
                                100)
                        .valued("--value-file")));
    }

    /// Keys end with the sign after which the value stands.
    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "PID" -> Settings.listed(held.described());
            case "KEY" ->
                Metatype.of(before.getFirst(), held.described()).stream()
                        .flatMap(described -> described.settings().keySet().stream())
                        .map(name -> name + "=")
                        .toList();
            default -> List.of();
        };
    }

    @Override
    public Object run(String command, Arguments arguments, PrintStream out) throws IOException {
        String pid = arguments.word(0, "");
        Table table = pid.isEmpty() ? settings.all() : config(pid, arguments, out);
        if (!arguments.has("--json")) {
            // The table has room for the beginning only.
            settings.problems(pid).forEach(problem -> out.println("problem: " + problem.text()));
        }
        return table;
    }

    private Table config(String pid, Arguments arguments, PrintStream out) throws IOException {
        List<String> changes =
                new ArrayList<>(arguments.words().subList(1, arguments.words().size()));
        String[] secret = arguments.option("--value-file", "").split("=", 2);
        if (secret.length == 2) {
            changes.add(secret[0] + "=" + arguments.firstLineOf(secret[1]));
        } else if (arguments.has("--value-file")) {
            throw new UsageException("--value-file takes KEY=FILE");
        }
        if (changes.isEmpty()) {
            return settings.of(pid);
        }
        Table table = settings.change(pid, changes);
        if (!settings.isDescribed(pid) && !arguments.has("--json")) {
            out.println("No installed bundle has settings called " + pid + ": they are kept until one does.");
        }
        return table;
    }
}
