package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The archive that people download, as `./mycelium dist` makes it. The script tries its node itself.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("docs")
class ArchiveIT {
    @TempDir
    Path temp;

    private static List<String> run(Map<String, String> environment, Object... command) throws Exception {
        var builder =
                new ProcessBuilder(Stream.of(command).map(Object::toString).toList()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        List<String> output = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as(String.join("\n", output)).isZero();
        return output;
    }

    private static List<String> files(Path folder, String below) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve(below))) {
            return all.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString())
                    .toList();
        }
    }

    @Test
    void the_archive_has_its_licences_its_parts_its_pages_and_a_java_of_its_own() throws Exception {
        Path checkout = ForeignPeers.checkout();
        List<String> pages = new ArrayList<>(List.of("LICENSE", "NOTICE", "README.md", "CHANGELOG.md"));
        for (String name : List.of("pom.xml", "LICENSE", "NOTICE", "README.md", "CHANGELOG.md", "docs")) {
            run(Map.of(), "cp", "-r", checkout.resolve(name), temp);
        }
        pages.addAll(files(checkout, "docs"));
        // By a whole build this is there.
        Files.writeString(Files.createDirectory(temp.resolve("target")).resolve("mycelium-sbom.json"), "{}");

        String last = run(
                        Map.of(
                                "checkout", temp.toString(),
                                "dist", Core.dist().toString(),
                                "java_home", System.getProperty("java.home")),
                        checkout.resolve("scripts/dist"),
                        "archive")
                .getLast();

        String archive = last.substring(0, last.indexOf(": "));
        String name = Path.of(archive).getFileName().toString().replace(".tgz", "/");
        assertThat(run(Map.of(), "tar", "-tzf", archive))
                .contains(pages.stream().map(name::concat).toArray(String[]::new))
                .contains(name + "mycelium", name + "runtime/bin/java", name + "node.aot", name + "mycelium-sbom.json")
                .contains(
                        name + "share/man/man1/mycelium.1",
                        name + "share/bash-completion/completions/mycelium",
                        name + "share/zsh/site-functions/_mycelium",
                        name + "share/systemd/mycelium.service");
    }
}
