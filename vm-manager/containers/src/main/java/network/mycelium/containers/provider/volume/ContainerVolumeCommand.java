package network.mycelium.containers.provider.volume;

import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `container:volume`, the older form of `volume list` and `volume remove`, for this node only.
@Component(service = CommandGroup.class)
public final class ContainerVolumeCommand implements CommandGroup {
    private final Volumes volumes;
    private final VolumeCommands commands;

    @Activate
    public ContainerVolumeCommand(@Reference Volumes volumes, @Reference VolumeCommands commands) {
        this.volumes = volumes;
        this.commands = commands;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "container",
                List.of(Command.of(
                                "volume",
                                "list | remove VOLUME [--yes]",
                                "List or remove the volumes of this node; the scope `volume` does more",
                                1,
                                2)
                        .flags("--yes")));
    }

    @Override
    public Object run(String command, Arguments arguments, PrintStream out) throws Exception {
        return switch (arguments.word(0)) {
            case "list" -> {
                Table table = Table.of("name");
                volumes.store().names().forEach(table::row);
                yield table;
            }
            case "remove" -> commands.remove(arguments.word(1), arguments.has("--yes"));
            default -> throw new UsageException("There is no `container volume %s`.".formatted(arguments.word(0)));
        };
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return commands.names(kind, command, before);
    }
}
