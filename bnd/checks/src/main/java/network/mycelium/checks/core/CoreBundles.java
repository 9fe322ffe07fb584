package network.mycelium.checks.core;

import aQute.bnd.osgi.Processor;
import aQute.bnd.osgi.repository.ResourcesRepository;
import aQute.bnd.osgi.resource.ResourceBuilder;
import aQute.bnd.osgi.resource.ResourceUtils;
import aQute.bnd.service.Registry;
import biz.aQute.resolve.BndResolver;
import biz.aQute.resolve.LogReporter;
import biz.aQute.resolve.ResolveProcess;
import biz.aQute.resolve.ResolverLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.osgi.resource.Resource;
import org.osgi.service.repository.Repository;
import org.osgi.service.resolver.ResolutionException;

/// Checks the list of the core's bundles by bnd's resolver: out of the listed ones it must choose all, to give what
/// `core.bndrun` requires. It sees nothing else, so it needs no network and decides nothing.
public final class CoreBundles {
    private CoreBundles() {}

    /// @param args `core.bndrun`, and the directory with `core/` and `lib/`
    public static void main(String[] args) throws Exception {
        List<String> problems = check(Path.of(args[0]), Path.of(args[1]));
        problems.forEach(problem -> System.err.println("[ERROR] " + problem));
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    /// @return what is wrong with the list, a line each
    static List<String> check(Path bndrun, Path stage) throws Exception {
        Set<String> listed = new TreeSet<>();
        var repository = new ResourcesRepository();
        for (Path jar : jars(stage)) {
            var builder = new ResourceBuilder();
            builder.addFile(jar.toFile(), jar.toUri());
            Resource resource = builder.build();
            repository.add(resource);
            if (jar.startsWith(stage.resolve("core"))) {
                listed.add(name(resource));
            }
        }
        Set<String> chosen;
        try (var run = new Processor()) {
            run.setProperties(bndrun.toFile());
            chosen = resolve(run, repository);
        } catch (ResolutionException e) {
            return List.of("a bundle is missing in the core; list it in minimal-core/distribution/pom.xml. "
                    + ResolveProcess.format(e, false));
        }
        List<String> problems = new ArrayList<>();
        for (String name : listed) {
            if (!chosen.contains(name)) {
                problems.add(name + " is listed in minimal-core/distribution/pom.xml, but nothing of the core needs it;"
                        + " remove it, or require it in bnd/core.bndrun");
            }
        }
        return problems;
    }

    private static Set<String> resolve(Processor run, Repository repository) throws ResolutionException, IOException {
        Set<String> chosen = new TreeSet<>();
        var registry = new OneRepository(repository);
        try (var log = new ResolverLogger(0)) {
            new ResolveProcess()
                    .resolveRequired(run, null, registry, new BndResolver(log), List.of(), new LogReporter(run))
                    .keySet()
                    .forEach(resource -> chosen.add(name(resource)));
        }
        return chosen;
    }

    private static String name(Resource resource) {
        return ResourceUtils.getIdentity(resource);
    }

    private static List<Path> jars(Path stage) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (String part : List.of("lib", "core")) {
            try (Stream<Path> files = Files.walk(stage.resolve(part))) {
                files.filter(file -> file.toString().endsWith(".jar")).sorted().forEach(jars::add);
            }
        }
        return jars;
    }

    /// What bnd asks for repositories and plugins.
    private record OneRepository(Repository repository) implements Registry {
        @Override
        public <T> List<T> getPlugins(Class<T> type) {
            return new ArrayList<>(type == Repository.class ? List.of(type.cast(repository)) : List.of());
        }

        @Override
        public <T> T getPlugin(Class<T> type) {
            return getPlugins(type).stream().findFirst().orElse(null);
        }
    }
}
