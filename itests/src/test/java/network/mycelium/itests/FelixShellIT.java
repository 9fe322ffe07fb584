package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.NodeProcess.Answer;
import network.mycelium.testkit.TestBundle;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands that Felix operators know, and paths that start in the caller's directory.
@Tag("core")
class FelixShellIT {
    @TempDir
    static Path home;

    @TempDir
    Path here;

    private static NodeProcess node;

    @BeforeAll
    static void start() throws IOException {
        node = NodeProcess.start(home.resolve("node"));
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    /// Runs `mycelium` in another directory than the node's, and expects success.
    private String runHere(String... words) throws Exception {
        List<String> command = new ArrayList<>(
                List.of(NodeProcess.dist().resolve("mycelium").toString(), "--home", node.home.toString()));
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command).directory(here.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process client = builder.start();
        String output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(client.waitFor()).as(output).isZero();
        return output;
    }

    private static String output(String... words) throws IOException {
        return node.send(words).ok().out();
    }

    private static void fails(String message, String... words) throws IOException {
        Answer answer = node.send(words);
        assertThat(answer.exit()).as(answer.toString()).isNotZero();
        assertThat(answer.err()).contains(message);
    }

    @Test
    void paths_start_in_the_directory_of_the_caller() throws Exception {
        TestBundle.named("test.here", "1.0.0").write(here);
        String publisher = runHere("repo", "keygen", "my.key").strip();
        runHere("repo", "publish", "r", "test.here-1.0.0.jar", "--key", "my.key");
        runHere("repo", "export", "r", "r.zip", "--key", publisher);
        assertThat(runHere("repo", "add", "r", "--key", publisher))
                .contains(here.resolve("r").toString());
        assertThat(runHere("felix:install", "test.here-1.0.0.jar")).startsWith("Bundle ID");
        Files.writeString(here.resolve("s.gosh"), "lb -s | grep $1 > found");
        runHere("source", "s.gosh", "test.here");
        assertThat(here.resolve("found")).content().contains("test.here (1.0.0)");
        assertThat(here.resolve("r.zip")).exists();
    }

    @Test
    void felix_commands_and_objects_are_there() throws Exception {
        assertThat(output("lb")).contains("System Bundle");
        assertThat(output("help", "lb")).contains("list all installed bundles", "--location");
        assertThat(output("help", "felix:install")).startsWith("install - install bundle");
        assertThat(output("felix:headers", "network.mycelium.shell")).contains("Bundle-Version");
        assertThat(output("bundle", "1")).contains("SymbolicName");
        assertThat(output("eval", "each (bundles) { echo ($it symbolicname) } | grep scr"))
                .isEqualTo("org.apache.felix.scr\n");
        assertThat(output("eval", "(bundle 0) bundleid")).isEqualTo("0\n");
        assertThat(output("eval", "node status | grep components")).contains("components");
        assertThat(output("eval", "scr:list | head -n 1").lines()).hasSize(1);
        assertThat(output("felix:refresh")).isEmpty();
        fails("would stop the node", "felix:refresh", "0");
    }

    /// The shell bundle embeds only some classes of Gogo and JLine, which a test on the class path does not notice.
    @Test
    void the_embedded_commands_have_all_their_classes() throws Exception {
        Files.writeString(here.resolve("s.gosh"), """
                echo b > f; echo a >> f; sleep 0; cd .; pwd; ls -l; date; set; type lb; format [x]
                sort f | cat -n | head -n 2 | tail -n 1 | wc -l
                cat f | tac; head f; tail f; wc f; getopt ['Usage: x' '  -v --verbose  more'] -v
                l = new ArrayList
                until { $l size } { $l add x }
                while { not { $l isEmpty } } { $l clear }
                each [a b] { if { $it equals a } { continue } else { break } }
                try { throw oops } catch { echo caught ($exception message) }
                """);
        assertThat(runHere("source", "s.gosh")).endsWith("caught oops\n").doesNotContain("Exception", "Error");
    }

    @Test
    void life_cycle_commands_tell_success_from_failure() throws Exception {
        fails("/nosuch", "felix:install", "/nosuch");
        fails("There is no bundle 9999", "felix:stop", "9999");
        fails("Missing argument", "felix:uninstall");
        fails("help COMMAND", "felix:headers", "no.such.bundle");
        Path needy = TestBundle.named("test.needy", "1.0.0")
                .add("Import-Package", "no.such")
                .write(here);
        output("felix:install", needy.toString());
        fails("test.needy", "felix:resolve", "test.needy");
        fails("no.such", "felix:start", "test.needy");

        Path content = TestBundle.named("test.needy", "2.0.0").write(here);
        output("felix:update", "test.needy", content.toString());
        output("felix:refresh", "test.needy");
        assertThat(output("felix:resolve", "test.needy")).isEmpty();
        output("felix:start", "-t", "test.needy");
        assertThat(output("lb", "test.needy")).contains("Active", "2.0.0");
        output("felix:stop", "test.needy");
        output("felix:uninstall", "test.needy");
        assertThat(output("lb", "-s")).doesNotContain("test.needy");
    }
}
