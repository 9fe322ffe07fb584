package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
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
                        Command.named("volume", "List or remove the volumes of this node")
                                .details("The `volume` commands also grow, export and import volumes.")
                                .subcommand(Command.named("list", "List the volumes of this node")
                                        .alias("ls")
                                        .runs(_ -> list()))
                                .subcommand(VolumeCommands.removeCommand().runs(a -> commands.remove(a)))
                                .build())
                .topic("Containers");
    }

    private Table list() throws IOException {
        Table table = Table.of("name");
        volumes.store().names().forEach(table::row);
        return table;
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return commands.names(kind, command, before);
    }
}
