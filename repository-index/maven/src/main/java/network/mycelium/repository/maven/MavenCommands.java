package network.mycelium.repository.maven;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Declaration;
import network.mycelium.node.command.Table;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.maven.bundle.Jars;
import network.mycelium.repository.maven.feature.FeaturesFile;
import network.mycelium.repository.maven.resolver.Coordinates;
import network.mycelium.repository.maven.resolver.MavenSession;
import network.mycelium.repository.maven.resolver.MavenSettings;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.repository.RemoteRepository;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `maven:` looks at sources before they are published.
@Component
public final class MavenCommands implements CommandGroup {
    private final MavenConverter converter;

    @Activate
    public MavenCommands(@Reference MavenConverter converter) {
        this.converter = converter;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "maven",
                Command.named("settings", "Show the Maven repositories and settings in use")
                        .localOnly()
                        .answers("[setting, value]")
                        .runs(inSession((session, a) -> settings(session))),
                Command.named("dependencies", "Download an artifact and list its runtime dependencies")
                        .argument("COORDINATES", "The Maven coordinates of the artifact")
                        .localOnly()
                        .answers("[artifact, bundle, bytes:integer]")
                        .example("mvn:org.apache.commons/commons-text/1.13.0")
                        .runs(inSession(
                                (session, a) -> dependencies(session, Coordinates.parse(a.text("COORDINATES"))))),
                Command.named("features", "List the features in a Karaf features file")
                        .argument("SOURCE", "The path or the Maven coordinates of the file")
                        .localOnly()
                        .answers("[feature, version, description]")
                        .example("features.xml")
                        .runs(inSession(MavenCommands::features)));
    }

    private interface SessionQuery {
        Table run(MavenSession session, Arguments arguments) throws Exception;
    }

    private Declaration.Handler inSession(SessionQuery query) {
        return (arguments, out) -> {
            try (MavenSession session = converter.session(warning -> warn(warning, arguments, out))) {
                return query.run(session, arguments);
            }
        };
    }

    private static void warn(String warning, Arguments arguments, PrintStream out) {
        System.getLogger(MavenCommands.class.getName()).log(Level.WARNING, warning);
        if (!arguments.has("--json")) {
            out.println("Warning: " + warning);
        }
    }

    private Table settings(MavenSession session) throws RepositoryException {
        MavenSettings settings = converter.settings();
        Table table = Table.of("setting", "value")
                .row("settings.xml", settings.file().map(Path::toString).orElse("none"))
                .row("local repository", settings.localRepository().toString())
                .row("offline", String.valueOf(settings.isOffline()));
        for (RemoteRepository repository : session.repositories()) {
            var proxy = repository.getProxy();
            table.row(
                    "repository " + repository.getId(),
                    repository.getUrl().replaceFirst("//[^/]*@", "//")
                            + (repository.getMirroredRepositories().isEmpty() ? "" : ", mirror")
                            + (repository.isBlocked() ? ", blocked" : "")
                            + (repository.getAuthentication() == null ? "" : ", with credentials")
                            + (proxy == null ? "" : ", by the proxy " + proxy.getHost() + ":" + proxy.getPort()));
        }
        return table;
    }

    private static Table dependencies(MavenSession session, Coordinates coordinates)
            throws RepositoryException, IOException {
        Table table = Table.of("artifact", "bundle", "bytes");
        for (Artifact artifact : session.resolveWithDependencies(coordinates, List.of())) {
            Path file = artifact.getFile().toPath();
            if (artifact.getExtension().equals("jar")) {
                var headers = Jars.headers(file);
                table.row(
                        Coordinates.text(artifact),
                        Jars.isBundle(headers) ? Jars.symbolicName(headers) : "(plain jar)",
                        Files.size(file));
            }
        }
        return table;
    }

    private static Table features(MavenSession session, Arguments arguments) throws RepositoryException {
        String source = arguments.word(0);
        Path file = Coordinates.isOne(source)
                ? session.resolve(Coordinates.parse(source)).getFile().toPath()
                : arguments.path(source);
        Table table = Table.of("feature", "version", "description");
        FeaturesFile.read(file, source)
                .features()
                .forEach(f -> table.row(f.name(), f.version().toString(), f.description()));
        return table;
    }
}
