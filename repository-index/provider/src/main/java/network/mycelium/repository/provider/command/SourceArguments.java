package network.mycelium.repository.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.files.FileTrees;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.login.CallerStreams;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.SourceConverter;
import network.mycelium.repository.SourceConverter.BundleFile;
import network.mycelium.repository.provider.publish.SourceCollector;
import network.mycelium.repository.provider.publish.SourceResolution;
import network.mycelium.repository.provider.source.IndexRegistry;
import network.mycelium.repository.provider.source.UrlReader;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/// The arguments `SOURCE... [--license TEXT] [--feature NAME]` of one command, as bundle files. Closing it
/// deletes those that were downloaded or generated.
final class SourceArguments implements AutoCloseable {
    /// The exit code after which a terminal offers to run the command again with `--yes`.
    private static final int NOT_LOADED = 78;

    private static final CommandRunner.Limits LOAD_LIMITS = new CommandRunner.Limits(Duration.ofMinutes(5), 1 << 20);

    private final BundleContext context;
    private final Arguments arguments;
    private final PrintStream out;
    private final Path directory;

    SourceArguments(BundleContext context, Arguments arguments, PrintStream out) throws IOException {
        this.out = out;
        this.context = context;
        this.arguments = arguments;
        Path work = Files.createDirectories(Path.of(context.getProperty("mycelium.home"), "work"));
        this.directory = Files.createTempDirectory(work, "sources");
    }

    /// Declares these arguments for a command.
    ///
    /// @param syntax `SOURCE...` or `[SOURCE...]`
    static CommandBuilder declare(CommandBuilder command, String syntax) {
        return command.argument(
                        syntax,
                        "The path or URL of a jar, a Karaf features file or an OSGi repository, or mvn: coordinates")
                .option("--license TEXT", "The licence to record for bundles that declare none")
                .option("--feature NAME...", "Take only this Karaf feature. Several may be separated by commas");
    }

    /// Logs a message, and prints it unless the output is JSON.
    void report(Level level, String message) {
        System.getLogger(SourceArguments.class.getName()).log(level, message);
        if (!arguments.has("--json")) {
            out.println(level == Level.WARNING ? "Warning: " + message : message);
        }
    }

    /// Prints a line to the caller's standard error, unless the output is JSON: then only errors go there.
    private synchronized void progress(String line) {
        if (!arguments.has("--json") && arguments.input() instanceof CallerStreams caller) {
            new PrintStream(caller.error(), true, StandardCharsets.UTF_8).println("  " + TerminalText.line(line));
        }
    }

    /// @param repository the directory that they will be published in
    List<BundleFile> bundles(IndexRegistry index, Path repository) throws RepositoryException, CommandException {
        List<String> sources = arguments.all("SOURCE");
        var collector = new SourceCollector(new UrlReader(), arguments::path);
        for (String source : sources) {
            collector.add(source);
        }
        if (arguments.has("--license") && sources.isEmpty()) {
            throw new UsageException("Option --license requires a SOURCE.");
        }
        if (arguments.has("--feature") && collector.foreign().isEmpty()) {
            throw new UsageException("Option --feature requires a Karaf features file as SOURCE.");
        }
        List<String> warnings = new ArrayList<>();
        if (!collector.foreign().isEmpty()) {
            requireConverter(collector.foreign().getFirst());
        }
        List<BundleFile> bundles = new ArrayList<>(collector.download(directory, warnings, this::progress));
        List<BundleFile> requested = new ArrayList<>(collector.named());
        if (!collector.foreign().isEmpty()) {
            SourceConverter.Result result = convert(collector.foreign(), bundles);
            bundles.addAll(result.bundles());
            warnings.addAll(result.warnings());
            requested.addAll(result.requested());
        }
        warnings.addAll(new SourceResolution(context, index, repository).check(bundles, requested, this::progress));
        warnings.stream().distinct().forEach(warning -> report(Level.WARNING, warning));
        if (bundles.isEmpty() && !sources.isEmpty()) {
            throw new CommandException(1, "There is no bundle in %s.".formatted(String.join(", ", sources)));
        }
        String stated = arguments.option("--license", "");
        return bundles.stream()
                .map(b -> b.license().isBlank() ? new BundleFile(b.file(), b.source(), stated) : b)
                .toList();
    }

    private void requireConverter(String source) throws CommandException {
        if (context.getServiceReference(SourceConverter.class) != null) {
            return;
        }
        String why = "Reading " + source + " requires the component maven";
        if (!arguments.has("--yes")) {
            throw new CommandException(NOT_LOADED, why + ", which is not loaded. Add --yes to load it first.");
        }
        progress("loading the component maven");
        loadConverter(why);
    }

    private SourceConverter.Result convert(List<String> sources, List<BundleFile> bundles)
            throws RepositoryException, CommandException {
        ServiceReference<SourceConverter> reference = context.getServiceReference(SourceConverter.class);
        SourceConverter converter = reference == null ? null : context.getService(reference);
        if (converter == null) {
            throw new CommandException(1, "The component maven is not ready. See `component list`.");
        }
        try {
            List<String> features = arguments.all("--feature").stream()
                    .flatMap(names -> Stream.of(names.split(",")))
                    .toList();
            List<Path> files = bundles.stream().map(BundleFile::file).toList();
            return converter.convert(
                    new SourceConverter.Request(sources, files, Set.copyOf(features), directory), this::progress);
        } finally {
            context.ungetService(reference);
        }
    }

    /// By the command, so that it is audited. Commands with sources require full access in the node's own shell.
    private void loadConverter(String why) throws CommandException {
        ServiceReference<CommandRunner> reference = context.getServiceReference(CommandRunner.class);
        if (reference == null) {
            throw new CommandException(1, why + ". Run `component load maven` first.");
        }
        try {
            CommandRunner.Answer answer = context.getService(reference)
                    .run(
                            List.of("component", "load", "maven"),
                            new CommandRunner.Caller("operator (--yes)", "local", Access.FULL),
                            LOAD_LIMITS);
            if (answer.exit() != 0) {
                throw new CommandException(1, why + ", which cannot be loaded: " + answer.error());
            }
            report(Level.INFO, "The component maven is loaded.");
        } finally {
            context.ungetService(reference);
        }
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(directory);
    }
}
