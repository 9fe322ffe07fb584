package network.mycelium.incremental;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.maven.artifact.DefaultArtifact;
import org.apache.maven.artifact.handler.DefaultArtifactHandler;
import org.apache.maven.eventspy.AbstractEventSpy;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Dependency;
import org.apache.maven.project.MavenProject;

/// Applies a [BuildPlan] to a run of `mvn verify`: removes the executions that are not due, and offers the jars of
/// earlier runs in their place. `scripts/maven` passes these properties:
///
/// - `incremental.steps`: the [Step]s wanted of the modules that `-pl` names, or of all
/// - `incremental.report`: a file that receives a line for each module that starts and each execution that fails
public final class IncrementalBuild extends AbstractEventSpy {
    /// What a `bnd.bnd` includes from outside of its module.
    private static final Pattern OUTSIDE = Pattern.compile("\\.\\./[\\w./-]+");

    private BuildPlan plan;
    private Path report;
    private List<MavenProject> working = List.of();
    private int started;

    @Override
    public synchronized void onEvent(Object event) throws IOException {
        if (!(event instanceof ExecutionEvent execution)) {
            return;
        }
        MavenProject project = execution.getProject();
        if (execution.getType() == ExecutionEvent.Type.SessionStarted) {
            try {
                prepare(execution.getSession());
            } catch (IOException | RuntimeException e) {
                // Maven only warns of a listener's exception, and would run every step of every module.
                execution.getSession().getResult().addException(e);
                execution.getSession().getProjects().forEach(each -> restrict(each, Set.of()));
            }
        } else if (project != null && working.contains(project)) {
            switch (execution.getType()) {
                case ProjectStarted -> {
                    plan.started(directory(project));
                    report("[%d/%d] %s".formatted(++started, working.size(), path(execution)));
                }
                case ProjectSucceeded -> plan.succeeded(directory(project));
                case ProjectFailed -> report("FAILED %s: %s".formatted(path(execution), firstLine(execution)));
                default -> {}
            }
        }
    }

    private void prepare(MavenSession session) throws IOException {
        report = Path.of(session.getUserProperties().getProperty("incremental.report"));
        Set<Step> wanted = Arrays.stream(session.getUserProperties()
                        .getProperty("incremental.steps")
                        .split(","))
                .map(name -> Step.valueOf(name.toUpperCase(Locale.ROOT)))
                .collect(Collectors.toSet());
        Path root = root(session);
        Map<String, Path> directories = new HashMap<>();
        List<MavenProject> jars = session.getProjects().stream()
                .filter(project -> project.getPackaging().equals("jar"))
                .toList();
        jars.forEach(jar -> directories.put(jar.getGroupId() + ":" + jar.getArtifactId(), directory(jar)));
        List<BuildModule> modules = new ArrayList<>();
        for (MavenProject jar : jars) {
            modules.add(module(jar, root, directories));
        }
        List<Path> named = session.getRequest().getSelectedProjects().stream()
                .map(root::resolve)
                .toList();
        // The key signs the distribution.
        String toolchain = Runtime.version() + " " + System.getenv("MYCELIUM_RELEASE_KEY");
        // A named module that is only a POM has no steps.
        List<Path> selected = directories.values().stream()
                .filter(directory -> named.isEmpty() || named.contains(directory))
                .toList();
        plan = new BuildPlan(modules, selected, wanted, toolchain);
        for (MavenProject project : session.getProjects()) {
            restrict(project, jars.contains(project) ? plan.due(directory(project)) : Set.of());
        }
        working = jars.stream().filter(jar -> !jar.getBuildPlugins().isEmpty()).toList();
    }

    private static BuildModule module(MavenProject project, Path root, Map<String, Path> directories)
            throws IOException {
        Path directory = directory(project);
        List<Path> inputs = new ArrayList<>(List.of(root.resolve("pom.xml")));
        Path bnd = directory.resolve("bnd.bnd");
        String named = project.getProperties().getProperty("incremental.inputs", "")
                + (Files.exists(bnd) ? " " + Files.readString(bnd) : "");
        OUTSIDE.matcher(named).results().forEach(file -> inputs.add(directory.resolve(file.group())));
        List<Path> main = new ArrayList<>();
        List<Path> tests = new ArrayList<>();
        List<Path> fixtures = new ArrayList<>();
        for (Dependency dependency : project.getDependencies()) {
            Path other = directories.get(dependency.getGroupId() + ":" + dependency.getArtifactId());
            if (other != null) {
                boolean forTests = "test".equals(dependency.getScope());
                (dependency.getType().equals("test-jar") ? fixtures : forTests ? tests : main).add(other);
            }
        }
        return new BuildModule(directory, inputs, main, tests, fixtures);
    }

    @SuppressWarnings("deprecation") // MavenProjectHelper, the replacement, is for plugins.
    private static void restrict(MavenProject project, Set<Step> due) {
        project.getBuild().getPlugins().removeIf(plugin -> {
            plugin.getExecutions()
                    .removeIf(execution -> !due.contains(Step.of(execution.getId(), execution.getGoals())));
            return plugin.getExecutions().isEmpty();
        });
        project.getBuild().flushPluginMap();
        if (Set.of(Step.MAIN, Step.FORMAT).containsAll(due)) {
            // The exec plugin resolves them even where no test runs, and they may not be built.
            project.getDependencies().removeIf(dependency -> "test".equals(dependency.getScope()));
        }
        String name =
                project.getBuild().getDirectory() + "/" + project.getBuild().getFinalName();
        File jar = new File(name + ".jar");
        if (!due.contains(Step.MAIN) && jar.exists()) {
            project.getArtifact().setFile(jar);
        }
        File testJar = new File(name + "-tests.jar");
        if (!due.contains(Step.FIXTURES) && testJar.exists()) {
            var artifact = new DefaultArtifact(
                    project.getGroupId(),
                    project.getArtifactId(),
                    project.getVersion(),
                    null,
                    "test-jar",
                    "tests",
                    new DefaultArtifactHandler("jar"));
            artifact.setFile(testJar);
            project.addAttachedArtifact(artifact);
        }
    }

    private void report(String line) throws IOException {
        Files.writeString(report, line + "\n", CREATE, APPEND);
    }

    private static String firstLine(ExecutionEvent failure) {
        String message = String.valueOf(failure.getException().getMessage());
        return message.lines().findFirst().orElse("");
    }

    private static Path path(ExecutionEvent event) {
        return root(event.getSession()).relativize(directory(event.getProject()));
    }

    private static Path root(MavenSession session) {
        return session.getRequest().getMultiModuleProjectDirectory().toPath();
    }

    private static Path directory(MavenProject project) {
        return project.getBasedir().toPath();
    }
}
