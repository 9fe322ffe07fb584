package network.mycelium.incremental;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Decides which steps of which modules run. A step is skipped if nothing selected needs it, or if its stamp holds the
/// fingerprint of its inputs. Fingerprints come from content, so switching branches back and forth costs no more than
/// the files that differ.
final class BuildPlan {
    private static final Set<String> OUTPUT = Set.of("target", "node_modules");

    private record Task(Path module, Step step) {}

    private final Map<Path, BuildModule> modules = new HashMap<>();
    private final Map<Task, String> fingerprints = new HashMap<>();
    private final Map<Path, Set<Step>> needed = new HashMap<>();
    private final Map<Path, Set<Step>> due = new HashMap<>();
    private final String toolchain;

    /// @param selected the modules that the steps are wanted of
    /// @param toolchain whatever else all results depend on, such as the version of Java
    BuildPlan(Collection<BuildModule> all, Collection<Path> selected, Set<Step> wanted, String toolchain)
            throws IOException {
        this.toolchain = toolchain;
        for (BuildModule module : all) {
            modules.put(module.directory(), module);
            needed.put(module.directory(), EnumSet.noneOf(Step.class));
        }
        selected.forEach(module -> wanted.forEach(step -> need(new Task(module, step))));
        for (BuildModule module : all) {
            Set<Step> steps = EnumSet.noneOf(Step.class);
            for (Step step : needed.get(module.directory())) {
                if (isDue(module, step)) {
                    steps.add(step);
                }
            }
            due.put(module.directory(), steps);
        }
    }

    Set<Step> due(Path module) {
        return due.get(module);
    }

    /// Removes the stamps of what is about to be overwritten, so that an interrupted step is repeated.
    void started(Path module) throws IOException {
        for (Step step : due(module)) {
            Files.deleteIfExists(modules.get(module).stamp(step));
        }
    }

    void succeeded(Path module) throws IOException {
        for (Step step : due(module)) {
            String fingerprint = fingerprints.get(new Task(module, step));
            if (fingerprint != null) {
                Path stamp = modules.get(module).stamp(step);
                Files.createDirectories(stamp.getParent());
                Files.writeString(stamp, fingerprint);
            }
        }
    }

    private void need(Task task) {
        if (needed.get(task.module()).add(task.step())) {
            prerequisites(task).forEach(this::need);
        }
    }

    private List<Task> prerequisites(Task task) {
        BuildModule module = modules.get(task.module());
        List<Task> tasks = new ArrayList<>();
        switch (task.step()) {
            case MAIN -> module.dependencies().forEach(other -> tasks.add(new Task(other, Step.MAIN)));
            case FIXTURES, LINT, CHECK -> {
                tasks.add(new Task(task.module(), Step.MAIN));
                module.testDependencies().forEach(other -> tasks.add(new Task(other, Step.MAIN)));
                module.fixtureDependencies().forEach(other -> tasks.add(new Task(other, Step.FIXTURES)));
            }
            case UNIT, IT -> tasks.add(new Task(task.module(), Step.FIXTURES));
            case FORMAT -> {}
        }
        return tasks;
    }

    private boolean isDue(BuildModule module, Step step) throws IOException {
        return switch (step) {
            case MAIN, FIXTURES, LINT -> {
                String fingerprint = fingerprint(new Task(module.directory(), step));
                Path stamp = module.stamp(step);
                yield !Files.exists(stamp) || !Files.readString(stamp).equals(fingerprint);
            }
            case FORMAT -> isDue(module, Step.LINT);
            case CHECK, UNIT, IT -> true;
        };
    }

    private String fingerprint(Task task) throws IOException {
        String known = fingerprints.get(task);
        if (known != null) {
            return known;
        }
        BuildModule module = modules.get(task.module());
        Path tests = module.directory().resolve("src/test");
        List<Path> files = new ArrayList<>(module.inputs());
        collect(module.directory(), files);
        MessageDigest digest = sha256();
        digest.update(toolchain.getBytes(UTF_8));
        for (Path file : files) {
            if (Files.isRegularFile(file) && (task.step() != Step.MAIN || !file.startsWith(tests))) {
                digest.update((module.directory().relativize(file) + "\0" + Files.size(file) + "\0").getBytes(UTF_8));
                digest.update(Files.readAllBytes(file));
            }
        }
        for (Task other : task.step() == Step.LINT ? List.<Task>of() : prerequisites(task)) {
            digest.update(fingerprint(other).getBytes(UTF_8));
        }
        String fingerprint = HexFormat.of().formatHex(digest.digest());
        fingerprints.put(task, fingerprint);
        return fingerprint;
    }

    /// The files below a directory in a fixed order, without output and without nested modules.
    private static void collect(Path directory, List<Path> files) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            for (Path child : children.sorted().toList()) {
                if (!Files.isDirectory(child)) {
                    files.add(child);
                } else if (!OUTPUT.contains(child.getFileName().toString())
                        && !Files.exists(child.resolve("pom.xml"))) {
                    collect(child, files);
                }
            }
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
    }
}
