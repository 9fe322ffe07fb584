package network.mycelium.containers.runtime.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpecFileTest {
    @TempDir
    Path folder;

    @Test
    void a_spec_comes_back_as_it_was() throws Exception {
        ContainerSpec plain =
                ContainerSpec.of("a", List.of(Path.of("/l")), List.of("run")).build();
        ContainerSpec full = ContainerSpec.of(
                        "b", List.of(Path.of("/l 1"), Path.of("/l=2")), List.of("run", "", "a\nb ü"))
                .hostname("b-1")
                .environment(Map.of("A", "1", "B", " = \\ "))
                .directory("/srv")
                .user("1:2")
                .limits(new Limits(1, 0.5, 3, List.of("gpu", "/dev/null")))
                .mounts(List.of(new Mount(Path.of("/a"), "/b", true, false), Mount.inMemory("/c")))
                .networkNamespace(Path.of("/run/netns/x"))
                .labels(Map.of("label", "value"))
                .security(new Security(true, true, false, Set.of("CAP_CHOWN")))
                .restart(Restart.ON_FAILURE)
                .stop("QUIT", Duration.ofMillis(1))
                .fenceFile(Path.of("/fence"))
                .health(Health.of(new Health.Http("10.0.0.1", 80, "/?a=b")))
                .input()
                .probes(new Probes(
                        Optional.empty(),
                        Optional.of(Health.of(new Health.AnyTcp("10.0.0.1", List.of(80, 443)))),
                        Optional.empty()))
                .options(new Options(
                        true, List.of("stop"), Map.of("core", new Options.Ulimit(0, -1)), Map.of("a.b", "1"), 1, true))
                .build();
        for (ContainerSpec spec : List.of(plain, full)) {
            Path file = folder.resolve(spec.id());
            SpecFile.write(file, spec);
            assertEquals(spec, SpecFile.read(file));
        }
    }

    @Test
    void a_file_of_an_earlier_version_has_no_probes_and_no_options() throws Exception {
        ContainerSpec spec =
                ContainerSpec.of("a", List.of(Path.of("/l")), List.of("run")).build();
        Path file = folder.resolve("old");
        SpecFile.write(file, spec);
        Files.write(
                file,
                Files.readAllLines(file).stream()
                        .filter(line -> !line.startsWith(".probes") && !line.startsWith(".options"))
                        .toList());
        assertEquals(spec, SpecFile.read(file));
    }

    @Test
    void what_is_no_spec_is_refused() throws Exception {
        Path file = folder.resolve("torn");
        SpecFile.write(
                file,
                ContainerSpec.of("a", List.of(Path.of("/l")), List.of("run")).build());
        List<String> lines = Files.readAllLines(file);
        Files.write(file, lines.subList(0, lines.size() / 2));
        assertThrows(IOException.class, () -> SpecFile.read(file));
    }

    @Test
    void what_cannot_be_is_refused_with_words() {
        List<Path> layers = List.of(Path.of("/l"));
        for (String id : List.of("", "A", "-a", "a-", "a.b", "../a", "a".repeat(64))) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> ContainerSpec.of(id, layers, List.of("x")).build(),
                    id);
        }
        assertThrows(
                IllegalArgumentException.class,
                () -> ContainerSpec.of("a", layers, List.of()).build());
        for (String target : List.of("/", "etc", "/a/../b", "/a/..")) {
            assertThrows(IllegalArgumentException.class, () -> Mount.inMemory(target), target);
        }
    }
}
