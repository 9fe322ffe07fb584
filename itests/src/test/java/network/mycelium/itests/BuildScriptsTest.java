package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The scripts that find the build's tools and judge a test run.
class BuildScriptsTest {
    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
    private static final String PASSED = "<testcase name=\"passes\" classname=\"a.ATest\" time=\"0.1\"/>";

    private record Result(int exit, String output) {}

    @TempDir
    Path temp;

    @BeforeEach
    void begin() throws IOException {
        Files.setLastModifiedTime(write("run/begun", ""), FileTime.fromMillis(1000));
        write("itests/expected-skips.txt", "# Reasons.\n\n-Psoak\n");
    }

    @Test
    void the_summary_lists_every_failed_test_and_step() throws Exception {
        report("one", PASSED, result("fails", "<failure message=\"expected &lt;1&gt;\" type=\"AssertionError\"/>"));
        report("two", result("throws", "<error message=\"refused\" type=\"IOException\"/>"));
        write("run/lint.report", "[1/2] one\nFAILED two: format violations\n");
        write("run/lint.log", "\u001b[0m[ERROR] two/A.java:3: [UnusedVariable]\n");

        Result summary = summary(Map.of());

        assertThat(summary.exit()).isOne();
        assertThat(summary.output())
                .contains("a.ATest.fails: AssertionError: expected <1>", "a.ATest.throws: IOException: refused")
                .contains("two/A.java:3: [UnusedVariable]", "Run ./mycelium format.")
                .endsWith("1 passed, 2 failed, 0 skipped\n");
    }

    @Test
    void a_crashed_test_jvm_fails_the_run_although_no_test_failed() throws Exception {
        report("one", PASSED);
        assertThat(summary(Map.of())).isEqualTo(new Result(0, "1 passed, 0 failed, 0 skipped\n"));

        write("run/modules.report", "FAILED two: The forked VM terminated\n");
        assertThat(summary(Map.of()).exit()).isOne();
    }

    @Test
    void reports_of_an_earlier_run_do_not_count_and_a_run_without_tests_fails() throws Exception {
        Files.setLastModifiedTime(report("one", PASSED), FileTime.fromMillis(0));

        assertThat(summary(Map.of())).isEqualTo(new Result(1, "No test ran.\n0 passed, 0 failed, 0 skipped\n"));
    }

    @Test
    void continuous_integration_accepts_only_listed_skips() throws Exception {
        report(
                "one",
                result("long", "<skipped message=\"it takes -Psoak\"/>"),
                result("vm", "<skipped message=\"Assumption failed: QEMU is missing\"/>"));

        Result local = summary(Map.of());
        assertThat(local.exit()).isZero();
        assertThat(local.output())
                .contains("a.ATest.long: it takes -Psoak\n", "a.ATest.vm: QEMU is missing (fails in CI)\n")
                .endsWith("0 failed, 2 skipped\n");
        Result ci = summary(Map.of("CI", "true"));
        assertThat(ci.exit()).isOne();
        assertThat(ci.output()).contains("not expected: QEMU is missing").endsWith("1 failed, 1 skipped\n");
    }

    @Test
    void without_maven_the_script_downloads_one_and_refuses_a_wrong_checksum() throws Exception {
        Path script = Files.copy(CHECKOUT.resolve("mycelium"), temp.resolve("mycelium"));
        Map<String, String> environment = Map.of(
                "PATH", programsWithoutMaven().toString(),
                "JAVA_HOME", System.getProperty("java.home"),
                "MAVEN_USER_HOME", temp.resolve("m2").toString(),
                "MVNW_REPOURL", "file://" + temp.resolve("mirror"));

        Result missing = run(environment, "bash", script.toString(), "build");
        assertThat(missing.exit()).isOne();
        assertThat(missing.output()).contains("cannot download", "Set MVNW_REPOURL");

        write(missing.output().replaceAll("(?s).*cannot download file://(\\S+) .*", "$1"), "not Maven");
        Result forged = run(environment, "bash", script.toString(), "build");
        assertThat(forged.exit()).isOne();
        assertThat(forged.output()).contains("has the wrong checksum");
        try (Stream<Path> left = Files.walk(temp.resolve("m2"))) {
            assertThat(left.filter(Files::isRegularFile)).isEmpty();
        }
    }

    private Path programsWithoutMaven() throws IOException {
        Path bin = Files.createDirectory(temp.resolve("bin"));
        for (String program : List.of("readlink", "dirname", "mkdir", "mktemp", "curl", "sha512sum", "rm", "tar")) {
            Path found = Stream.of(System.getenv("PATH").split(":"))
                    .map(directory -> Path.of(directory, program))
                    .filter(Files::isExecutable)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(program + " is not installed"));
            Files.createSymbolicLink(bin.resolve(program), found);
        }
        return bin;
    }

    private static String result(String name, String element) {
        return "<testcase name=\"%s\" classname=\"a.ATest\">\n%s\n</testcase>".formatted(name, element);
    }

    private Path report(String module, String... cases) throws IOException {
        return write(
                module + "/target/surefire-reports/TEST-a.ATest.xml",
                "<testsuite name=\"a.ATest\" time=\"1\">\n" + String.join("\n", cases) + "\n</testsuite>");
    }

    private Result summary(Map<String, String> environment) throws Exception {
        return run(environment, CHECKOUT + "/scripts/test-summary", temp.toString(), temp + "/run");
    }

    private static Result run(Map<String, String> environment, String... command) throws Exception {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().remove("CI");
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), output);
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(temp.resolve(file).getParent());
        return Files.writeString(temp.resolve(file), text);
    }
}
