package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.itests.InstalledDistribution.Result;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `new`, `sdk` and `dev` of an installed distribution, beyond what the tutorial shows.
@Tag("bundles")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AuthoringIT {
    private static final String COMMANDS = "provider/src/main/java/tuner/provider/TunerCommands.java";

    @TempDir
    Path temp;

    private InstalledDistribution mycelium;
    private Path project;

    @BeforeEach
    void install() throws Exception {
        mycelium = InstalledDistribution.create(temp, temp.resolve("user"));
        project = temp.resolve("my projects/tuner");
        mycelium.run("new", "tuner", project).ok();
    }

    private NodeProcess boot() throws IOException {
        return NodeProcess.launch(mycelium.directory(), mycelium.nodeHome()).awaitReady();
    }

    private void replace(String file, String text, String replacement) throws IOException {
        String content = Files.readString(project.resolve(file));
        assertThat(content).contains(text);
        Files.writeString(project.resolve(file), content.replace(text, replacement));
    }

    @Test
    void dev_loads_its_own_build_with_transitive_and_plain_libraries_and_keeps_it_when_a_build_fails()
            throws Exception {
        // commons-text needs commons-lang3; jbcrypt is no bundle.
        replace("provider/pom.xml", "<dependencies>", """
                <dependencies>
                <dependency><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId>
                  <version>1.13.1</version></dependency>
                <dependency><groupId>org.mindrot</groupId><artifactId>jbcrypt</artifactId>
                  <version>0.4</version></dependency>""");
        replace(COMMANDS, "arguments.text(\"QUESTION\")", """
                org.apache.commons.text.WordUtils.capitalize(arguments.text("QUESTION"))
                        + org.mindrot.jbcrypt.BCrypt.gensalt(4).substring(0, 6)""");
        try (var node = boot()) {
            node.use(TestBundle.named("tuner", "9.0.0").component("tuner").write(temp), temp.resolve("other"));

            assertThat(mycelium.run("dev", project).ok().output()).containsPattern("tuner 1\\.0\\.0\\.\\d+ is loaded");
            assertThat(node.send("tuner", "answer", "why?").ok().out()).contains("tuner heard: Why?$2a$04");

            replace(COMMANDS, "tuner.answer(", "tuner.missing(");
            Result failed = mycelium.run("dev", project);
            assertThat(failed.exit()).isEqualTo(1);
            assertThat(failed.output()).contains("TunerCommands.java", "the node is unchanged");
            assertThat(node.send("tuner", "answer", "why?").ok().out()).contains("tuner heard: Why?");
        }
    }

    @Test
    void the_sdk_comes_from_the_distribution_and_names_it_for_tests() throws Exception {
        Path repository = temp.resolve("repository");
        String version = Files.readString(mycelium.directory().resolve("core/00-core/version"))
                .strip();

        mycelium.run("sdk", "--to", repository).ok();

        assertThat(repository.resolve("network/mycelium/sdk/%1$s/sdk-%1$s.pom".formatted(version)))
                .content()
                .contains("<mycelium.dist>" + mycelium.directory().toRealPath() + "</mycelium.dist>")
                .doesNotContain(ForeignPeers.checkout() + "/minimal-core");
        assertThat(repository.resolve("network/mycelium/node.api/%1$s/node.api-%1$s-sources.jar".formatted(version)))
                .isNotEmptyFile();
    }

    @Test
    void mistakes_are_refused_before_anything_is_built() throws Exception {
        for (List<?> arguments : List.of(
                List.of("new", "Tuner"),
                List.of("new", "nosuch", "--example"),
                List.of("sdk", "--to"),
                List.of("dev", temp),
                List.of("dev", project, "--watch", "--release"),
                List.of("dev", project, project),
                List.of("train", "now"))) {
            Result result = mycelium.run(arguments.toArray());
            assertThat(result.exit()).as("%s: %s", arguments, result.output()).isEqualTo(64);
        }
        assertThat(mycelium.run("new", "tuner", project).output()).contains("already exists");
        assertThat(mycelium.run("dev", project).exit()).as("no node runs").isEqualTo(69);
        assertThat(project.resolve("api/target")).doesNotExist();
    }
}
