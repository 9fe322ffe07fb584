package network.mycelium.capsules.provider.image;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.capsules.runner.Limit;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.capsules.runner.RunRequest;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.capsules.runner.RunUsage;
import network.mycelium.containers.run.ContainerExit;
import network.mycelium.containers.run.ContainerRun;
import network.mycelium.containers.run.ContainerRunner;
import network.mycelium.node.command.Sizes;

/// Runs a job's image as a container. Thread-safe.
final class ImageRunner implements JobRunner {
    private final ContainerRunner containers;

    ImageRunner(ContainerRunner containers) {
        this.containers = containers;
    }

    @Override
    public String kind() {
        return Program.IMAGE;
    }

    @Override
    public boolean reproducible() {
        return false;
    }

    @Override
    public Program check(Program program) throws ProgramException, IOException, InterruptedException {
        try {
            return new Program.ContainerImage(containers.resolve(reference(program)));
        } catch (IllegalArgumentException e) {
            throw new ProgramException(e.getMessage(), e);
        }
    }

    @Override
    public Set<String> architectures(Program program) throws ProgramException, IOException, InterruptedException {
        try {
            return containers.architectures(reference(program));
        } catch (IllegalArgumentException e) {
            throw new ProgramException(e.getMessage(), e);
        }
    }

    private static String reference(Program program) throws ProgramException {
        if (program instanceof Program.ContainerImage image) {
            return image.reference();
        }
        throw new ProgramException("The program is not a container image.");
    }

    @Override
    public RunResult run(RunRequest request, OutputStream standardOutput, OutputStream standardError)
            throws ProgramException, IOException, InterruptedException {
        RunLimits limits = request.limits();
        for (Path input : request.inputs().values()) {
            allowReading(input);
        }
        ContainerExit exit;
        try {
            var run = new ContainerRun(
                    reference(request.program()),
                    request.arguments(),
                    request.environment(),
                    request.inputs(),
                    request.output(),
                    new ContainerRun.Limits(
                            limits.memoryBytes(),
                            limits.milliCpus(),
                            limits.outputBytes(),
                            limits.fileBytes(),
                            limits.time()));
            exit = containers.run(run, standardOutput, standardError);
        } catch (IllegalArgumentException e) {
            throw new ProgramException(e.getMessage(), e);
        }
        if (!exit.skipped().isEmpty()) {
            standardError.write(warning(exit.skipped()).getBytes(StandardCharsets.UTF_8));
        }
        return new RunResult(
                exit.exitCode(),
                exit.exceeded().map(ImageRunner::limit),
                exit.exceeded()
                        .map(limit -> "The program exceeded the " + describe(limit, limits) + ".")
                        .orElse(""),
                0,
                new RunUsage(exit.cpuTime(), exit.elapsed(), exit.memoryBytes()),
                false);
    }

    /// The image chooses its user, and the node's umask may hide the inputs from that user.
    private static void allowReading(Path input) throws IOException {
        try (Stream<Path> tree = Files.walk(input)) {
            for (Path path : tree.filter(each -> !Files.isSymbolicLink(each)).toList()) {
                Set<PosixFilePermission> mode = Files.getPosixFilePermissions(path);
                boolean changed = mode.addAll(Set.of(PosixFilePermission.GROUP_READ, PosixFilePermission.OTHERS_READ));
                if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                    changed |=
                            mode.addAll(Set.of(PosixFilePermission.GROUP_EXECUTE, PosixFilePermission.OTHERS_EXECUTE));
                }
                if (changed) {
                    Files.setPosixFilePermissions(path, mode);
                }
            }
        }
    }

    private static String warning(List<String> skipped) {
        String more = skipped.size() == 1 ? "" : " and " + (skipped.size() - 1) + " more";
        return "mycelium: The result omits symbolic links and special files: /out/" + skipped.getFirst() + more + ".\n";
    }

    private static Limit limit(ContainerExit.Limit limit) {
        return switch (limit) {
            case MEMORY -> Limit.MEMORY;
            case OUTPUT -> Limit.OUTPUT;
            case FILE_BYTES, FILE_COUNT, PATH_LENGTH -> Limit.FILES;
            case TIME -> Limit.TIME;
        };
    }

    private static String describe(ContainerExit.Limit limit, RunLimits limits) {
        Duration time = limits.time();
        return switch (limit) {
            case MEMORY ->
                "memory limit of " + Sizes.text(limits.memoryBytes()) + ", which includes the files that it writes";
            case OUTPUT -> "output limit of " + Sizes.text(limits.outputBytes());
            case FILE_BYTES -> "limit of " + Sizes.text(limits.fileBytes()) + " in /out";
            case FILE_COUNT -> "limit of " + ContainerExit.MAX_ENTRIES + " files and directories in /out";
            case PATH_LENGTH -> "limit of " + ContainerExit.MAX_PATH + " bytes for a path in /out";
            case TIME ->
                "time limit of " + (time.toNanosPart() == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms");
        };
    }
}
