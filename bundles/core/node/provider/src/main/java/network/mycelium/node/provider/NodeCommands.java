package network.mycelium.node.provider;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.NodeControl;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.metrics.NodeMetrics;
import network.mycelium.node.provider.metrics.ProcessMetrics;
import network.mycelium.node.status.NodeStatus;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `node:` the node itself.
@Component(service = CommandGroup.class)
public final class NodeCommands implements CommandGroup {
    private final BundleContext context;
    private final NodeControl control;
    private final NodeStatus status;
    private final NodeMetrics metrics;

    @Activate
    public NodeCommands(
            BundleContext context,
            @Reference NodeControl control,
            @Reference NodeStatus status,
            @Reference NodeMetrics metrics) {
        this.context = context;
        this.control = control;
        this.status = status;
        this.metrics = metrics;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "node",
                Command.named("status", "Show the version, uptime, network and memory use of this node")
                        .access(Access.READ_ONLY)
                        .answers("{home, process:integer, core, java, uptime seconds:integer, bundles:integer, "
                                + "heap used bytes:integer, heap limit bytes:integer, resident bytes:integer, "
                                + "cpu seconds:number, ...}")
                        .runs(a -> status()),
                Command.named("metrics", "Print the metrics in the Prometheus text format")
                        .argument("[TEXT]", "Print only metrics whose name contains this text")
                        .access(Access.READ_ONLY)
                        .answers("texts")
                        .example("libp2p")
                        .runs(a -> metrics(a.option("TEXT", ""))),
                Command.named("stop", "Stop the node").runs(a -> stop()),
                Command.named("restart", "Restart the node within the same process")
                        .runs(a -> restart()));
    }

    private Object status() {
        Runtime runtime = Runtime.getRuntime();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("home", context.getProperty("mycelium.home"));
        values.put("process", ProcessHandle.current().pid());
        values.put("core", context.getProperty("mycelium.core.version"));
        values.put("java", Runtime.version().toString());
        values.put(
                "uptime seconds",
                (System.currentTimeMillis() - Long.parseLong(context.getProperty("mycelium.start"))) / 1000);
        values.put("bundles", context.getBundles().length);
        values.putAll(status.lines());
        values.put("heap used bytes", runtime.totalMemory() - runtime.freeMemory());
        values.put("heap limit bytes", runtime.maxMemory());
        values.put("resident bytes", ProcessMetrics.residentBytes());
        values.put("cpu seconds", ProcessMetrics.cpuSeconds());
        return Table.single(values);
    }

    /// Those whose names contain a text, with what they mean.
    private Object metrics(String text) throws IOException {
        var all = new StringBuilder();
        metrics.write(all);
        List<String> lines = all.toString()
                .lines()
                .filter(line -> line.split("[ {]", 4)[line.startsWith("#") ? 2 : 0].contains(text))
                .toList();
        return new Shown(String.join("\n", lines), lines);
    }

    private Object restart() throws IOException {
        control.restart();
        return "Restarting.";
    }

    private Object stop() {
        control.stop();
        return "Stopping.";
    }
}
