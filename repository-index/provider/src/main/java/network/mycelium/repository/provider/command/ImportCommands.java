package network.mycelium.repository.provider.command;

import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.repository.NetworkRepository;
import network.mycelium.repository.provider.publish.NetworkImports;
import network.mycelium.repository.provider.publish.RepositoryPublisher;
import network.mycelium.repository.provider.source.IndexRegistry;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network import`: an operator signs what no publisher has signed, and offers it to the network.
@Component(service = CommandGroup.class)
public final class ImportCommands implements CommandGroup {
    private final BundleContext context;
    private final IndexRegistry index;
    private final NetworkImports imports;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile NetworkRepository network;

    @Activate
    public ImportCommands(
            BundleContext context, @Reference IndexRegistry index, @Reference RepositoryPublisher publisher) {
        this.index = index;
        this.context = context;
        this.imports = new NetworkImports(publisher, Path.of(context.getProperty("mycelium.home"), "state", "imports"));
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "network",
                SourceArguments.declare(
                                Command.named("import", "Sign third-party bundles and offer them to the network"),
                                "SOURCE...")
                        .topic("Repositories")
                        .usesKey()
                        .localOnly()
                        .answers("[bundle, version, sha256]")
                        .example("mvn:org.apache.commons/commons-text/1.13.0")
                        .runs(this::offer));
    }

    private Object offer(Arguments arguments, PrintStream out) throws Exception {
        NetworkRepository repository = network;
        if (repository == null) {
            throw new IllegalStateException(
                    "This node belongs to no network; `network init` creates one, `network join` joins one.");
        }
        try (var sources = new SourceArguments(context, arguments, out)) {
            NetworkImports.Imported imported = imports.offer(sources.bundles(index, imports.repository()), repository);
            if (!imported.inEffect()) {
                sources.report(
                        Level.INFO,
                        "Proposed; others sign it with `network approve publisher %s`."
                                .formatted(imported.publisher()));
            }
            return RepositoryCommands.published(imported.bundles());
        }
    }
}
