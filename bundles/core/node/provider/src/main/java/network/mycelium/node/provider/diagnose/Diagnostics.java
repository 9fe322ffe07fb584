package network.mycelium.node.provider.diagnose;

import static network.mycelium.node.command.ValueType.PATH;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.files.AtomicFiles;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Table;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.provider.health.HealthCheckRunner;
import network.mycelium.node.provider.log.LogReader;
import network.mycelium.node.provider.settings.NodeSettings;
import network.mycelium.node.provider.settings.Settings;
import network.mycelium.node.status.NodeStatus;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.ComponentServiceObjects;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `node:diagnostics` all that one needs to find a fault: in one answer, or with much more of it in a file.
@Component(service = CommandGroup.class)
public final class Diagnostics implements CommandGroup {
    private static final int LOG_ENTRIES = 50;

    private final BundleContext context;
    private final HealthCheckRunner checkup;
    private final NodeStatus status;
    private final NodeSettings settings;

    // Brought by the shell, which needs these commands in turn.
    @Reference(
            service = CommandRunner.class,
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    volatile ComponentServiceObjects<CommandRunner> commands;

    @Activate
    public Diagnostics(
            BundleContext context,
            @Reference HealthCheckRunner checkup,
            @Reference NodeStatus status,
            @Reference Settings settings) {
        this.context = context;
        this.checkup = checkup;
        this.status = status;
        this.settings = new NodeSettings(settings);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "node",
                Command.named("diagnostics", "Collect diagnostic information for a bug report")
                        .option(
                                "--file FILE",
                                PATH,
                                "Write a full report with logs, settings and threads to this zip file, without secrets")
                        .example("--file report.zip")
                        .runs(this::diagnostics));
    }

    private Object diagnostics(Arguments a) throws IOException, InterruptedException {
        Table all = all();
        if (!a.has("--file")) {
            return all;
        }
        Path file = a.file("--file");
        AtomicFiles.writePrivate(
                file,
                to -> Report.write(to, settings.secrets(), report -> {
                    report.add("report.json", Json.write(all));
                    report.add("settings.json", Json.write(settings.all()));
                    report.addLog(log());
                    report.addThreads();
                    ComponentServiceObjects<CommandRunner> shell = commands;
                    if (shell != null) {
                        report.addAnswers(shell.getService());
                    }
                }));
        return "Written to %s. Secrets are hidden; names and addresses of members are in it.".formatted(file);
    }

    private Path log() {
        return Path.of(context.getProperty("mycelium.home"), "log", "node.0.log");
    }

    private Table all() throws IOException, InterruptedException {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put(
                "java",
                Runtime.version() + " on " + System.getProperty("os.name") + " " + System.getProperty("os.version"));
        values.put("processors", Runtime.getRuntime().availableProcessors());
        values.put("heap limit bytes", Runtime.getRuntime().maxMemory());
        values.put("threads", ManagementFactory.getThreadMXBean().getThreadCount());
        values.putAll(status.lines());
        for (HealthCheckRunner.Result result : checkup.results()) {
            HealthCheck.Finding found = result.finding();
            values.put(
                    "check " + result.check(),
                    found.problems().isEmpty()
                            ? found.detail()
                            : found.problems().stream()
                                    .map(HealthCheck.Problem::problem)
                                    .toList());
        }
        values.put("bundles", bundles());
        values.put("log", LogReader.grave(Path.of(context.getProperty("mycelium.home"), "log"), LOG_ENTRIES));
        return Table.single(values);
    }

    private List<String> bundles() {
        List<String> bundles = new ArrayList<>();
        for (Bundle bundle : context.getBundles()) {
            bundles.add(bundle.getSymbolicName() + " " + bundle.getVersion());
        }
        return bundles;
    }
}
