package network.mycelium.containers.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.containers.secrets.GivenFiles.Change;
import network.mycelium.containers.secrets.GivenFiles.Place;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class GivenFilesTest {
    private static final String PASSWORD = "/run/secrets/password";
    private static final String USER = "/run/secrets/user";
    private static final String SETTINGS = "/etc/app/settings.conf";

    @TempDir
    Path temp;

    private static Map<String, byte[]> version(int number) {
        byte[] value = Integer.toString(number).getBytes(UTF_8);
        return Map.of(PASSWORD, value, USER, value);
    }

    private static Path source(GivenFiles files, String target) {
        return files.places(List.of(target)).getFirst().source();
    }

    @Test
    void files_below_run_are_replaced_and_others_need_a_restart() throws Exception {
        var files = new GivenFiles(temp.resolve("web"));
        Map<String, byte[]> first = Map.of(PASSWORD, new byte[] {'1'}, SETTINGS, new byte[] {'a'});
        files.replace(first);
        assertThat(files.replace(first)).isEqualTo(Change.NONE);
        assertThat(files.places(first.keySet())).extracting(Place::target).containsExactly(SETTINGS, "/run/secrets");
        Path folder = source(files, PASSWORD);
        assertThat(folder.resolve("password")).hasContent("1");
        assertThat(source(files, SETTINGS)).hasContent("a");

        assertThat(files.replace(Map.of(PASSWORD, new byte[] {'2'}, SETTINGS, new byte[] {'a'})))
                .isEqualTo(Change.REPLACED);
        assertThat(folder.resolve("password")).hasContent("2");
        assertThat(files.replace(Map.of(PASSWORD, new byte[] {'2'}, SETTINGS, new byte[] {'b'})))
                .isEqualTo(Change.TO_RESTART);
        // A process that died is followed by one that finds all as it is.
        assertThat(new GivenFiles(temp.resolve("web"))
                        .replace(Map.of(PASSWORD, new byte[] {'2'}, SETTINGS, new byte[] {'b'})))
                .isEqualTo(Change.NONE);

        files.replace(Map.of(USER, new byte[] {'3'}));
        assertThat(folder.resolve("password")).doesNotExist();
        assertThat(folder.resolve("user")).hasContent("3");
        try (var left = Files.list(folder)) {
            assertThat(left.map(path -> path.getFileName().toString()))
                    .hasSize(3)
                    .contains("user", "..data");
        }
        files.remove();
        assertThat(temp.resolve("web")).doesNotExist();
    }

    @Test
    void no_path_leads_out_of_its_folder() throws Exception {
        var files = new GivenFiles(temp.resolve("web"));
        for (String target : List.of("/run/secrets/..data", "/run/../etc/shadow", "/run/secrets/", "run/x", "/..")) {
            assertThatThrownBy(() -> files.replace(Map.of(target, new byte[1])))
                    .as(target)
                    .isInstanceOf(IOException.class);
        }
        files.replace(Map.of("/etc/a%2Fb", new byte[] {'1'}, "/etc/a/b", new byte[] {'2'}));
        assertThat(source(files, "/etc/a%2Fb")).hasContent("1");
        assertThat(source(files, "/etc/a/b")).hasContent("2");
    }

    @Test
    void who_reads_while_they_are_replaced_sees_one_version() throws Exception {
        var files = new GivenFiles(temp.resolve("web"));
        files.replace(version(0));
        Path present = source(files, PASSWORD).resolve("..data");
        var ended = new AtomicBoolean();
        var gone = new AtomicInteger();
        var fault = new AtomicReference<String>("");
        Thread reader = Thread.ofPlatform().start(() -> {
            while (!ended.get()) {
                try {
                    Path version = present.toRealPath();
                    String user = Files.readString(version.resolve("user"));
                    String password = Files.readString(version.resolve("password"));
                    if (!user.equals(password) || user.isEmpty()) {
                        fault.set(user + " beside " + password);
                    }
                } catch (IOException e) {
                    // That version went while it was read: it ended, and did not change.
                    gone.incrementAndGet();
                }
            }
        });
        for (int i = 1; i < 500; i++) {
            files.replace(version(i));
        }
        ended.set(true);
        reader.join();
        assertThat(fault.get()).as("beside %s that went", gone).isEmpty();
    }

    /// Replaces versions until it is killed.
    public static final class Replacing {
        public static void main(String[] arguments) throws IOException {
            var files = new GivenFiles(Path.of(arguments[0]));
            for (int i = 1; ; i++) {
                files.replace(version(i));
                System.out.println(i);
            }
        }
    }

    @Test
    void a_node_killed_while_it_replaces_them_leaves_one_version_whole() throws Exception {
        long seed = Seeds.first();
        var random = new Random(seed);
        Path folder = temp.resolve("web");
        for (int round = 0; round < 4; round++) {
            Process process = new ProcessBuilder(
                            ProcessHandle.current().info().command().orElseThrow(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Replacing.class.getName(),
                            folder.toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try (var out = process.inputReader()) {
                int many = 1 + random.nextInt(300);
                for (int i = 0; i < many; i++) {
                    out.readLine();
                }
                process.destroyForcibly().waitFor();
            }
            var files = new GivenFiles(folder);
            Path seen = source(files, PASSWORD);
            assertThat(Files.readString(seen.resolve("user")))
                    .as("seed %d", seed)
                    .isNotEmpty()
                    .isEqualTo(Files.readString(seen.resolve("password")));
            files.replace(version(-round));
            try (var left = Files.list(seen)) {
                assertThat(left).as("seed %d", seed).hasSize(4);
            }
        }
    }
}
