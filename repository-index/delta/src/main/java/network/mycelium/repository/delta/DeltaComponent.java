package network.mycelium.repository.delta;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.repository.BundleDelta;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleSource;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.DeltaEncoder;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.delta.DeltaHistory.Attempt;
import network.mycelium.repository.delta.DeltaHistory.Result;
import network.mycelium.repository.delta.jar.JarDelta;
import network.mycelium.repository.delta.jar.Workspace;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The component `delta`. As a source of bundles it ranks below local directories, and above peers and web servers.
@Component(immediate = true, property = "service.ranking:Integer=50")
public final class DeltaComponent implements BundleSource, DeltaEncoder, CommandGroup, HealthCheck, MetricSource {
    private final Metrics metrics = new Metrics();
    private final DeltaHistory history = new DeltaHistory(metrics, InstantSource.system());
    private final DeltaSource source;

    @Activate
    public DeltaComponent(BundleContext context, @Reference RepositoryIndex indexes, @Reference BundleStore store) {
        this(Path.of(context.getProperty("mycelium.home"), "cache"), indexes, store);
    }

    /// @param directory for temporary files
    DeltaComponent(Path directory, RepositoryIndex indexes, BundleStore store) {
        source = new DeltaSource(indexes, store, directory, history);
    }

    @Override
    public String name() {
        return source.name();
    }

    @Override
    public boolean mayHave(BundleRef bundle) {
        return source.mayHave(bundle);
    }

    @Override
    public InputStream open(BundleRef bundle) throws IOException {
        return source.open(bundle);
    }

    /// A delta that saves less than half is not worth its place in the index.
    @Override
    public boolean encode(Path base, Path target, Path delta) throws IOException {
        try (var workspace = new Workspace(source.directory())) {
            return JarDelta.create(workspace.map(base), workspace.map(target), delta, workspace)
                    && Files.size(delta) <= Files.size(target) / 2;
        }
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "delta",
                Command.named("status", "Show how many deltas this node applied, and the bytes that they saved")
                        .access(Access.READ_ONLY)
                        .answers("{applied:integer, unavailable:integer, failed:integer, saved:integer}")
                        .runs(_ -> status()),
                Command.named("list", "List the deltas that the trusted indexes offer")
                        .argument("[TEXT]", "Part of the name of a bundle or component")
                        .access(Access.READ_ONLY)
                        .answers("[bundle, version, from, bytes:integer, full:integer, usable:flag]")
                        .example("weather")
                        .runs(arguments -> list(arguments.option("TEXT", ""))),
                Command.named("history", "List the last 50 deltas that this node tried, newest first")
                        .access(Access.READ_ONLY)
                        .answers("[time:time, bundle, version, result, bytes:integer, full:integer, detail]")
                        .runs(_ -> history()));
    }

    private Table status() {
        Map<String, Object> values = new LinkedHashMap<>();
        for (Result result : Result.values()) {
            values.put(result.label(), history.count(result));
        }
        values.put("saved", history.savedBytes());
        return Table.single(values);
    }

    private Table list(String text) {
        List<BundleRef> bundles = source.indexes().search(text);
        Map<String, String> versions = new HashMap<>();
        bundles.forEach(bundle -> versions.put(bundle.sha256(), bundle.version()));
        Table table = Table.of("bundle", "version", "from", "bytes", "full", "usable");
        Set<String> listed = new HashSet<>();
        for (BundleRef bundle : bundles) {
            for (BundleDelta delta : source.indexes().deltas(bundle)) {
                if (listed.add(bundle.sha256() + delta.sha256())) {
                    table.row(
                            bundle.symbolicName(),
                            bundle.version(),
                            versions.getOrDefault(delta.base(), delta.base()),
                            delta.size(),
                            bundle.size(),
                            source.store().contains(delta.base()));
                }
            }
        }
        return table;
    }

    private Table history() {
        Table table = Table.of("time", "bundle", "version", "result", "bytes", "full", "detail");
        for (Attempt one : history.attempts()) {
            BundleRef bundle = one.bundle();
            table.row(
                    one.time(),
                    bundle.symbolicName(),
                    bundle.version(),
                    one.result().label(),
                    one.deltaBytes(),
                    bundle.size(),
                    one.detail());
        }
        return table;
    }

    @Override
    public Finding look() {
        String detail = "%d applied, %d bytes saved".formatted(history.count(Result.APPLIED), history.savedBytes());
        if (!history.keepsFailing()) {
            return new Finding(detail, List.of());
        }
        return new Finding(
                detail,
                List.of(new Problem(
                        "the last three deltas failed, so this node downloads whole bundles: "
                                + history.attempts().getFirst().detail(),
                        "see `delta history`; if digests differ, run this node on the same Java as the publisher")));
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }
}
