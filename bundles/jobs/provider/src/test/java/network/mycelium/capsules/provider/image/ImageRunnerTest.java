package network.mycelium.capsules.provider.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.capsules.runner.Limit;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.capsules.runner.RunRequest;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.containers.run.ContainerExit;
import network.mycelium.containers.run.ContainerRun;
import network.mycelium.containers.run.ContainerRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageRunnerTest {
    private final ByteArrayOutputStream error = new ByteArrayOutputStream();

    @TempDir
    Path temp;

    private record FixedExit(Optional<ContainerExit.Limit> limit, List<String> skipped) implements ContainerRunner {
        static final FixedExit CLEAN = new FixedExit(Optional.empty(), List.of());

        @Override
        public Set<String> architectures(String image) {
            return Set.of("arm64");
        }

        @Override
        public String resolve(String image) {
            throw new IllegalArgumentException("Invalid reference " + image);
        }

        @Override
        public ContainerExit run(ContainerRun run, OutputStream standardOutput, OutputStream standardError) {
            return new ContainerExit(limit.isPresent() ? 137 : 0, limit, Duration.ZERO, Duration.ZERO, 0, skipped);
        }
    }

    private RunResult run(FixedExit exit, RunLimits limits, Map<String, Path> inputs) throws Exception {
        var request = new RunRequest(
                new Program.ContainerImage("alpine"), List.of(), Map.of(), inputs, temp.resolve("out"), limits, "", "");
        return new ImageRunner(exit).run(request, OutputStream.nullOutputStream(), error);
    }

    @ParameterizedTest
    @CsvSource({
        "MEMORY, MEMORY, memory limit of 256",
        "OUTPUT, OUTPUT, output limit of 16",
        "FILE_BYTES, FILES, GiB in /out",
        "FILE_COUNT, FILES, 100000 files",
        "PATH_LENGTH, FILES, 1024 bytes for a path",
        "TIME, TIME, time limit of 3600 s"
    })
    void the_result_names_the_limit(ContainerExit.Limit exceeded, Limit limit, String reason) throws Exception {
        RunResult result = run(new FixedExit(Optional.of(exceeded), List.of()), RunLimits.DEFAULT, Map.of());
        assertThat(result.limit()).contains(limit);
        assertThat(result.reason()).contains(reason);
        assertThat(result.reproducible()).isFalse();
    }

    @Test
    void omitted_files_cause_one_warning() throws Exception {
        run(new FixedExit(Optional.empty(), List.of("link", "pipe", "socket")), RunLimits.DEFAULT, Map.of());
        assertThat(error.toString(UTF_8)).hasLineCount(1).contains("/out/link and 2 more");
    }

    @Test
    void inputs_become_readable_and_the_targets_of_their_links_do_not() throws Exception {
        var own = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        Path input = Files.createDirectory(temp.resolve("input"), own);
        Path file = Files.createFile(input.resolve("file"), own);
        Path outside = Files.createFile(temp.resolve("outside"), own);
        Files.createSymbolicLink(input.resolve("link"), outside);
        run(FixedExit.CLEAN, RunLimits.DEFAULT, Map.of("input", input));
        assertThat(mode(input)).isEqualTo("rwxr-xr-x");
        assertThat(mode(file)).isEqualTo("rwxr--r--");
        assertThat(mode(outside)).isEqualTo("rwx------");
    }

    private static String mode(Path path) throws Exception {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void what_no_node_could_run_is_a_fault_of_the_program() {
        assertThatThrownBy(() -> run(FixedExit.CLEAN, RunLimits.DEFAULT.withMemoryBytes(1 << 20), Map.of()))
                .isInstanceOf(ProgramException.class)
                .hasMessageContaining("at least 8 MiB");
        assertThatThrownBy(() -> new ImageRunner(FixedExit.CLEAN).check(new Program.ContainerImage("?")))
                .isInstanceOf(ProgramException.class)
                .hasMessage("Invalid reference ?");
    }
}
