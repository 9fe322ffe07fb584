package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.NodeProcess.Answer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What packages bring for other programs is tried with those: the unit for systemd, the man page, completion for zsh.
@Tag("docs")
class SystemFilesIT {
    /// Has Ctrl-T write down the line that is being typed, and begin a new one.
    private static final String ZSHRC = """
            fpath=($ZDOTDIR $fpath)
            autoload -U compinit && compinit -u -D
            tell() { print -r -- $BUFFER >>$ZDOTDIR/lines; BUFFER= }
            zle -N tell
            bindkey -e
            bindkey '^T' tell
            PS1='ready> '
            """;

    /// Types each argument and a tab on a terminal, and prints what zsh made of it.
    private static final String TYPIST = """
            zmodload zsh/zpty
            : >$ZDOTDIR/lines
            zpty shell zsh -d -i
            zpty -r shell seen '*ready>*'
            for line; do zpty -w -n shell $line$'\\t\\C-t'; done
            zpty -w shell exit
            zpty -r shell >/dev/null
            cat $ZDOTDIR/lines
            """;

    private final Path parts = ForeignPeers.checkout().resolve("scripts/packages");
    private final Path mycelium = Core.dist().resolve("mycelium");

    @TempDir
    Path temp;

    @Test
    void systemd_finds_nothing_wrong_with_the_unit() throws Exception {
        need("systemd-analyze");
        // The program is not installed, and systemd looks for it in folders of the system alone.
        String unit = Files.readString(parts.resolve("mycelium.service"));
        Path file = Files.writeString(
                temp.resolve("mycelium.service"), unit.replace("ExecStart=mycelium ", "ExecStart=" + mycelium + " "));

        Answer verified = run("systemd-analyze", "verify", "--man=no", file).ok();

        // A line that it does not understand is a warning, and no failure.
        assertThat(verified.err() + verified.out()).doesNotContain("mycelium.service");
    }

    @Test
    void man_shows_the_page_without_a_warning() throws Exception {
        need("man");
        need("groff");
        Path docs = ForeignPeers.checkout().resolve("docs");
        String made = run("bash", "-c", "\"$0\" --help | \"$1\" 1.0.0 \"$2\"", mycelium, parts.resolve("manual"), docs)
                .ok()
                .out();

        Answer shown = run("man", "--warnings=w", "-l", Files.writeString(temp.resolve("mycelium.1"), made))
                .ok();

        assertThat(shown.err()).isEmpty();
        assertThat(shown.out())
                .containsSubsequence("SYNOPSIS", "up [--home DIR]", "component load", "EXIT STATUS", "64", "SEE ALSO");
    }

    @Test
    void zsh_completes_commands_components_and_files() throws Exception {
        need("zsh");
        Files.copy(parts.resolve("completion.zsh"), temp.resolve("_mycelium"));
        Files.writeString(temp.resolve(".zshrc"), ZSHRC);
        Files.createFile(temp.resolve("cellar.backup"));
        try (var _ = NodeProcess.start(temp.resolve("node"))) {
            await().atMost(SOON.multipliedBy(2))
                    .untilAsserted(() -> assertThat(completed(
                                    "mycelium compo", "mycelium component load gree", "mycelium restore cell"))
                            .containsExactly(
                                    "mycelium component",
                                    "mycelium component load greeter",
                                    "mycelium restore cellar.backup"));
        }
    }

    private List<String> completed(String... lines) throws Exception {
        Object[] command = Stream.concat(Stream.of("zsh", "-f", "-c", TYPIST, "typist"), Stream.of(lines))
                .toArray();
        return run(command).ok().out().lines().map(String::strip).toList();
    }

    private static void need(String program) {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program))),
                program + " is missing");
    }

    private Answer run(Object... command) throws Exception {
        Path out = Files.createTempFile(temp, "out", "");
        Path err = Files.createTempFile(temp, "err", "");
        var builder = new ProcessBuilder(
                        Stream.of(command).map(Object::toString).toList())
                .directory(temp.toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        Core.dist() + ":" + System.getenv("PATH"),
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "MYCELIUM_HOME",
                        temp.resolve("node").toString(),
                        "ZDOTDIR",
                        temp.toString(),
                        "TERM",
                        "xterm",
                        "MANWIDTH",
                        "80",
                        "LC_ALL",
                        "C.UTF-8"));
        Process process = builder.start();
        if (!process.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        return new Answer(process.waitFor(), Files.readString(out), Files.readString(err));
    }
}
