package network.mycelium.node.provider;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `node:resources` what bundles have reserved of this machine, and what is free.
@Component
public final class ResourceCommands implements CommandGroup {
    private final Resources resources;

    @Activate
    public ResourceCommands(@Reference Resources resources) {
        this.resources = resources;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "node",
                Command.named("resources", "Show total, reserved and free off-heap memory, disk space, CPUs and GPUs")
                        .option("--reserved", "List the reservations of each bundle instead")
                        .access(Access.READ_ONLY)
                        .answers("[resource, unit, total:integer, reserved:integer, free:integer] | [bundle, purpose, "
                                + "memory:integer, disk:integer, processors:integer, gpus:integer]")
                        .example("--reserved")
                        .runs(a -> a.has("--reserved") ? reserved() : usage()));
    }

    private Table usage() {
        Table table = Table.of("resource", "unit", "total", "reserved", "free");
        resources
                .usage()
                .forEach((resource, usage) ->
                        table.row(name(resource), unit(resource), usage.total(), usage.reserved(), usage.free()));
        return table;
    }

    private Table reserved() {
        Table table = Table.of("bundle", "purpose", "memory", "disk", "processors", "gpus");
        for (Resources.Reserved one : resources.reserved()) {
            Map<Resource, Long> amounts = new TreeMap<>(one.amounts());
            for (Resource resource : Resource.values()) {
                amounts.putIfAbsent(resource, 0L);
            }
            table.row(
                    one.bundle(),
                    one.purpose(),
                    amounts.get(Resource.MEMORY),
                    amounts.get(Resource.DISK),
                    amounts.get(Resource.PROCESSORS),
                    amounts.get(Resource.GPUS));
        }
        return table;
    }

    private static String name(Resource resource) {
        return resource.name().toLowerCase(Locale.ROOT);
    }

    private static String unit(Resource resource) {
        return switch (resource) {
            case MEMORY, DISK -> "bytes";
            case PROCESSORS -> "thousandths";
            case GPUS -> "devices";
        };
    }
}
