package network.mycelium.repository.provider.command;

import static network.mycelium.node.command.ValueType.LOCATION;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.TEXT;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.Publisher;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.SourceConverter.BundleFile;
import network.mycelium.repository.provider.publish.RepositoryPublisher;
import network.mycelium.repository.provider.source.IndexRegistry;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `repo:` the indexes that this node trusts, and the publisher's tools.
@Component(service = CommandGroup.class)
public final class RepositoryCommands implements CommandGroup {
    private static final String SOURCES = "[location, publisher, sequence:integer, bundles:integer, problem]";
    private static final String PUBLISHER = "The publisher's public key, as `repo keygen` printed it";

    private final IndexRegistry index;
    private final RepositoryPublisher publisher;
    private final BundleContext context;

    @Activate
    public RepositoryCommands(
            BundleContext context, @Reference IndexRegistry index, @Reference RepositoryPublisher publisher) {
        this.context = context;
        this.index = index;
        this.publisher = publisher;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "repo",
                Command.named("list", "List the trusted repositories")
                        .access(Access.READ_ONLY)
                        .answers(SOURCES)
                        .runs(a -> sources(index.sources())),
                Command.named("refresh", "Download the indexes of all repositories again")
                        .access(Access.LIMITED)
                        .answers(SOURCES)
                        .runs(a -> sources(index.refresh())),
                Command.named("add", "Add a repository and trust its publisher")
                        .argument("URL", LOCATION, "The URL or the directory of the repository")
                        .option("--key PUBLISHER", PUBLISHER)
                        .option("--unsigned", "Accept an unsigned index, instead of --key")
                        .example("https://example.org/repo --key ed25519:KEY")
                        .runs(this::add),
                Command.named("remove", "Remove a repository")
                        .argument("URL", LOCATION, "The location that `repo list` shows")
                        .example("https://example.org/repo")
                        .runs(a -> remove(location(a))),
                Command.named("search", "Search the repositories for components and bundles")
                        .argument("[TEXT]", "Part of a name. Default: list everything")
                        .access(Access.READ_ONLY)
                        .answers("[component, bundle, version, bytes:integer, publisher, licence]")
                        .example("ipfs")
                        .runs(a -> search(a.option("TEXT", ""))),
                Command.named("keygen", "Create a publisher's key pair and print its public key")
                        .argument("FILE", PATH, "The file to write the private key to")
                        .example("publisher.key")
                        .runs(a -> publisher.generateKey(a.file("FILE"))),
                SourceArguments.declare(
                                Command.named("publish", "Sign bundles and add them to a repository")
                                        .details("Without a SOURCE, the command signs the index for another 90 days.")
                                        .argument(
                                                "DIRECTORY", PATH, "The repository. It is created if it does not exist")
                                        .requiredOption("--key FILE", PATH, "The private key that `repo keygen` wrote"),
                                "[SOURCE...]")
                        .example("./repo app.jar --key publisher.key")
                        .runs(this::publish),
                Command.named("verify", "Check every signature and digest of a repository")
                        .argument("DIRECTORY", PATH, "The repository")
                        .requiredOption("--key PUBLISHER", TEXT, PUBLISHER)
                        .answers("[bundle, version, verdict]")
                        .example("./repo --key ed25519:KEY")
                        .runs(this::verify),
                Command.named("export", "Write a repository to an archive")
                        .argument("DIRECTORY", PATH, "The repository")
                        .argument("ARCHIVE", PATH, "The file to write")
                        .requiredOption("--key PUBLISHER", TEXT, PUBLISHER)
                        .example("./repo repo.zip --key ed25519:KEY")
                        .runs(this::export),
                Command.named("import", "Verify an archive and add it as a repository")
                        .argument("ARCHIVE", PATH, "The file that `repo export` wrote")
                        .requiredOption("--key PUBLISHER", TEXT, PUBLISHER)
                        .example("repo.zip --key ed25519:KEY")
                        .runs(this::importArchive));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("URL") && command.equals("remove")
                ? index.sources().stream()
                        .map(source -> source.location().toString())
                        .toList()
                : List.of();
    }

    private static Table sources(List<RepositoryIndex.Source> sources) {
        Table table = Table.of("location", "publisher", "sequence", "bundles", "problem");
        sources.forEach(
                s -> table.row(s.location(), s.publisher().orElse("UNSIGNED"), s.sequence(), s.bundles(), s.problem()));
        return table;
    }

    private Object add(Arguments arguments) throws RepositoryException {
        URI location = location(arguments);
        if (!arguments.has("--unsigned") && !arguments.has("--key")) {
            throw new UsageException("Missing option --key. Use --unsigned to accept an index without a signature.");
        }
        Optional<String> key = arguments.has("--unsigned") ? Optional.empty() : Optional.of(arguments.text("--key"));
        return sources(List.of(index.add(location, key)));
    }

    private static URI location(Arguments arguments) {
        return arguments.word(
                0,
                text -> text.matches("[a-z]+:.*")
                        ? URI.create(text)
                        : arguments.path(text).toUri());
    }

    private Object remove(URI location) throws RepositoryException {
        index.remove(location);
        return sources(index.sources());
    }

    private Object search(String text) {
        Table table = Table.of("component", "bundle", "version", "bytes", "publisher", "licence");
        for (BundleRef ref : index.search(text)) {
            table.row(
                    index.componentOf(ref).orElse(""),
                    ref.symbolicName(),
                    ref.version(),
                    ref.size(),
                    ref.publisher().orElse("UNSIGNED"),
                    ref.licence());
        }
        return table;
    }

    private Object publish(Arguments arguments, PrintStream out)
            throws RepositoryException, CommandException, IOException {
        Path key = arguments.file("--key");
        // A wrong key is reported before anything is downloaded.
        publisher.keyId(key);
        try (var sources = new SourceArguments(context, arguments, out)) {
            List<BundleFile> bundles = sources.bundles(index, arguments.path(0));
            Instant expires = Instant.now().plus(Publisher.VALIDITY).truncatedTo(ChronoUnit.SECONDS);
            Table table = published(publisher.publishFiles(arguments.path(0), key, bundles, expires));
            index.refresh();
            return table;
        }
    }

    static Table published(List<BundleRef> bundles) {
        Table table = Table.of("bundle", "version", "sha256");
        bundles.forEach(ref -> table.row(ref.symbolicName(), ref.version(), ref.sha256()));
        return table;
    }

    private Object verify(Arguments arguments) throws RepositoryException {
        Table table = Table.of("bundle", "version", "verdict");
        publisher
                .verify(arguments.path(0), arguments.text("--key"))
                .forEach(c -> table.row(
                        c.bundle().symbolicName(),
                        c.bundle().version(),
                        c.problem().isEmpty() ? "good" : c.problem()));
        return table;
    }

    private Object export(Arguments arguments) throws RepositoryException {
        publisher.exportArchive(arguments.path(0), arguments.text("--key"), arguments.path(1));
        return "Written to " + arguments.word(1) + ".";
    }

    private Object importArchive(Arguments arguments) throws RepositoryException {
        String key = arguments.text("--key");
        Path folder = publisher.importArchive(arguments.path(0), key);
        return sources(List.of(index.add(folder.toUri(), Optional.of(key))));
    }
}
