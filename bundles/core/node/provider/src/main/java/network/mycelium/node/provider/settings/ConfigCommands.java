package network.mycelium.node.provider.settings;

import static network.mycelium.node.command.ValueType.KEY_VALUE;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.setting.UnusableSettings;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `node:config` the settings of all components.
@Component
public final class ConfigCommands implements CommandGroup {
    private final Settings held;
    private final NodeSettings settings;

    @Reference(policy = ReferencePolicy.DYNAMIC)
    volatile List<UnusableSettings> reports = List.of();

    @Activate
    public ConfigCommands(@Reference Settings settings) {
        this.held = settings;
        this.settings = new NodeSettings(settings);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "node",
                Command.named("config", "Show or change the settings of this node")
                        .argument("[PID]", "The group of settings. Default: list all groups")
                        .argument("[KEY=VALUE...]", "A setting to change. KEY= without a value restores its default")
                        .option(
                                "--value-file KEY=FILE...",
                                KEY_VALUE,
                                "Set a secret to the first line of a file, or of the standard input for -")
                        .example("network.mycelium.libp2p")
                        .example("network.mycelium.libp2p listen=/ip4/0.0.0.0/tcp/4001")
                        .runs(this::config));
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

    private Object config(Arguments arguments, PrintStream out) throws IOException {
        String pid = arguments.word(0, "");
        Table table = pid.isEmpty() ? settings.all() : showOrChange(pid, arguments, out);
        if (!arguments.has("--json")) {
            // The table has room for the beginning only.
            settings.problems(pid).forEach(problem -> out.println("problem: " + problem.text()));
            if (pid.isEmpty()) {
                held.ignored().forEach(file -> out.println("not read as settings: " + file));
            }
            reports.forEach(report -> report.unusable().forEach((setting, why) -> {
                if (pid.isEmpty() || setting.startsWith(pid + "/")) {
                    out.println("problem: %s: %s".formatted(setting, why));
                }
            }));
        }
        return table;
    }

    private Table showOrChange(String pid, Arguments arguments, PrintStream out) throws IOException {
        List<String> changes = new ArrayList<>(arguments.all("KEY"));
        for (Map.Entry<String, String> secret : arguments.pairs("--value-file").entrySet()) {
            changes.add(secret.getKey() + "=" + arguments.firstLineOf(secret.getValue()));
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
