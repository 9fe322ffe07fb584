package network.mycelium.telemetry.models;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.ValueType;
import network.mycelium.support.process.ProcessPool;
import network.mycelium.support.sandbox.Sandbox;
import network.mycelium.telemetry.models.runner.OnnxRunner;
import network.mycelium.telemetry.models.runner.RuntimeRelease;
import network.mycelium.telemetry.models.runner.RuntimeStore;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands for ONNX Runtime and its workers.
@Component
public final class RuntimeCommands implements CommandGroup {
    private static final String STATUS =
            "{runtime, stored:flag, content, busyWorkers:integer, idleWorkers:integer, " + Sandbox.Status.FIELDS + "}";

    private final RuntimeStore runtime;
    private final OnnxRunner runner;

    /// Uses the runner of that component.
    @Activate
    public RuntimeCommands(@Reference RunnerComponent component) {
        runtime = component.runtime;
        runner = component.runner;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "model",
                        Command.named("status", "Show ONNX Runtime and its workers on this node")
                                .access(Access.READ_ONLY)
                                .answers(STATUS)
                                .runs(_ -> status()),
                        Command.named("runtime", "Manage ONNX Runtime")
                                .subcommand(Command.named(
                                                "install", "Download ONNX Runtime or add it from a file, and test it")
                                        .argument(
                                                "[FILE]",
                                                ValueType.PATH,
                                                "The jar from Maven Central. Default: download it from a member, or"
                                                        + " else with Maven")
                                        .example("onnxruntime-1.29.0.jar")
                                        .runs(this::install))
                                .answers(STATUS)
                                .example("install onnxruntime-1.29.0.jar")
                                .build())
                .topic(ModelCommands.TOPIC);
    }

    private Shown install(Arguments a) throws IOException, InterruptedException {
        if (a.has("FILE")) {
            runtime.add(a.file("FILE"));
        }
        runner.prepare();
        return new Shown(
                "ONNX Runtime %s is installed.".formatted(runtime.release().version()), status().data());
    }

    private Shown status() {
        RuntimeRelease release = runtime.release();
        ProcessPool.Counts workers = runner.workers();
        boolean stored = runtime.isStored();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("runtime", release.version());
        data.put("stored", stored);
        data.put("content", release.content().toString());
        data.put("busyWorkers", workers.busy());
        data.put("idleWorkers", workers.idle());
        Sandbox.Status sandbox = runner.sandbox();
        sandbox.addTo(data);
        return new Shown(
                "ONNX Runtime %s: %s\nWorkers: %d busy, %d idle\n%s"
                        .formatted(
                                release.version(),
                                stored ? "stored as " + release.content() : "not downloaded yet",
                                workers.busy(),
                                workers.idle(),
                                sandbox.text()),
                data);
    }
}
