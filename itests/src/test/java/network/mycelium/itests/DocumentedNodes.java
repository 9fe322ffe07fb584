package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.testkit.LiveFiles;
import network.mycelium.testkit.NodeControl;
import network.mycelium.testkit.NodeLogs;
import network.mycelium.testkit.NodeProcess;
import org.awaitility.core.ThrowingRunnable;
import org.json.JSONObject;

/// The nodes of somebody who follows a page: its commands are run by a shell as they stand there, with `mycelium` of
/// the distribution, in a home folder and a `/tmp` of their own. So are the folders for backups, for codes and
/// of a stick. A block that names a machine is for the node in `/tmp/MACHINE`.
final class DocumentedNodes implements AutoCloseable {
    private static final Pattern UP = Pattern.compile("mycelium (?:--home (\\S+) )?up");
    private static final Pattern OF_THE_MACHINE =
            Pattern.compile("(?<=[ >])/(var/backups|etc/mycelium|opt/mycelium|media/stick|safe|usb)");

    private final Path scratch;
    private final Path dist;
    private final Map<String, String> variables;
    private final Path home;
    private final Path machine;
    private final PageReader reader = new PageReader();
    private final List<NodeProcess> nodes = new ArrayList<>();

    /// With the distribution that the checkout has built.
    DocumentedNodes(Path scratch) throws IOException {
        this(scratch, Core.dist(), Map.of());
    }

    DocumentedNodes(Path scratch, Path dist, Map<String, String> variables) throws IOException {
        this.scratch = scratch;
        this.dist = dist;
        this.variables = variables;
        this.home = Files.createDirectories(scratch.resolve("home"));
        this.machine = scratch.resolve("machine");
        Path bin = Files.createDirectories(scratch.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("mycelium"), dist.resolve("mycelium"));
    }

    /// With an installed distribution, which has the packaged runtime and the SDK.
    static DocumentedNodes installed(Path scratch) throws Exception {
        var installed = InstalledDistribution.create(scratch, scratch.resolve("home"));
        return new DocumentedNodes(scratch, installed.directory(), installed.environment());
    }

    /// For nodes that run under a condition.
    DocumentedNodes slowly() {
        reader.slowly();
        return this;
    }

    /// Runs all blocks of the pages, in order and on the same nodes, and then stops the nodes.
    ///
    /// @return the differences from the output that the pages show
    List<String> follow(String... pages) throws Exception {
        List<String> problems = new ArrayList<>();
        for (String page : pages) {
            if (problems.isEmpty()) {
                problems.addAll(runPage(page));
            }
        }
        problems.addAll(end());
        return problems;
    }

    private List<String> runPage(String page) throws Exception {
        List<String> problems = new ArrayList<>();
        Set<String> headings = new HashSet<>();
        int run = 0;
        long began = System.nanoTime();
        for (ConsoleBlock block : ConsoleBlock.of(ForeignPeers.checkout().resolve(page))) {
            if (headings.add(block.heading())) {
                prepare(Groundwork.of(page, block.heading()));
            }
            if (block.isRun()) {
                problems.addAll(run(block));
                run++;
            } else {
                System.out.printf(
                        "%s line %d, \"%s\" is not run: %s%n", page, block.line(), block.heading(), block.why());
            }
            if (!problems.isEmpty()) {
                // Later blocks build on this one, and would each wait in vain.
                break;
            }
        }
        System.out.printf("%s: %d blocks in %.0f s%n", page, run, (System.nanoTime() - began) / 1e9);
        if (run == 0) {
            problems.add(page + " shows nothing that is run");
        }
        return problems;
    }

    /// Runs the commands of a block.
    ///
    /// @return what was not as it is shown
    List<String> run(ConsoleBlock block) throws Exception {
        return reader.follow(block, (command, output) -> run(command, nodeOf(block.machine()), output));
    }

    /// Runs one command that no page shows.
    ///
    /// @param output receives its lines
    /// @return its exit code
    int run(String command, List<String> output) throws Exception {
        return run(command, nodeOf(""), output);
    }

    private Path nodeOf(String name) {
        return name.isEmpty() ? home.resolve(".mycelium/node") : scratch.resolve(name);
    }

    /// Runs commands that no page shows, each once. One that pipes into `grep` is a condition, and is awaited.
    void prepare(List<String> commands) {
        for (String command : commands) {
            ThrowingRunnable step = () -> {
                List<String> output = new ArrayList<>();
                assertThat(run(command, nodeOf(""), output))
                        .as("%s: %s", command, output)
                        .isZero();
            };
            if (command.contains("| grep ")) {
                await().pollDelay(Duration.ZERO).atMost(SOON).untilAsserted(step);
            } else {
                assertThatCode(step::run).doesNotThrowAnyException();
            }
        }
    }

    private int run(String written, Path node, List<String> output) throws Exception {
        String command = written.replace("./mycelium", "mycelium").replace("/tmp/", scratch + "/");
        command = OF_THE_MACHINE.matcher(command).replaceAll(Matcher.quoteReplacement(machine.toString()) + "$0");
        Matcher up = UP.matcher(command);
        if (up.matches()) {
            Path booted = up.group(1) == null ? node : Path.of(up.group(1));
            awaitExit(booted);
            nodes.add(NodeProcess.launch(dist, booted).awaitReady());
            return 0;
        }
        return bash(command, node, output);
    }

    /// `node stop` returns before the process ends. A person is slower than that, a test is not.
    private static void awaitExit(Path home) throws Exception {
        Path lock = home.resolve("run/lock");
        String pid = Files.exists(lock) ? Files.readString(lock) : "";
        Optional<ProcessHandle> process = pid.isEmpty() ? Optional.empty() : ProcessHandle.of(Long.parseLong(pid));
        if (process.isPresent()) {
            process.get().onExit().get(SOON.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private int bash(String command, Path node, List<String> output) throws Exception {
        Path out = Files.createTempFile(scratch, "out", "");
        var builder = new ProcessBuilder("bash", "-c", command)
                .directory(scratch.toFile())
                .redirectErrorStream(true)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(out.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("PATH", scratch.resolve("bin") + ":" + environment.get("PATH"));
        environment.put("HOME", home.toString());
        environment.put("MYCELIUM_HOME", node.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.putAll(variables);
        environment.remove("JAVA_TOOL_OPTIONS");
        Process process = builder.start();
        if (!process.waitFor(10, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new IllegalStateException("no end of " + command);
        }
        Files.readString(out, StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.replace(machine.toString(), "")
                        .replace(home.toString(), "~")
                        .replace(scratch + "/", "/tmp/"))
                .forEach(output::add);
        return process.exitValue();
    }

    /// Ends the nodes, also those that commands started in the background.
    ///
    /// @return which of them had died, or had not stopped in order, each with the end of its log
    List<String> end() throws Exception {
        List<String> problems = new ArrayList<>();
        for (Path control : LiveFiles.under(scratch, 5)) {
            if (control.endsWith("run/control")) {
                Path node = control.getParent().getParent();
                try {
                    end(node);
                } catch (ConnectException e) {
                    problems.add("%s has ended and left its control socket. The end of its log:%n%s"
                            .formatted(scratch.relativize(node), NodeLogs.end(node)));
                }
            }
        }
        return problems;
    }

    @Override
    public void close() throws Exception {
        try {
            end();
        } finally {
            for (NodeProcess node : nodes) {
                node.close();
            }
        }
    }

    /// It still writes when nobody can speak to it any more, and its home is to be deleted.
    private static void end(Path home) throws Exception {
        var status = new JSONObject(
                NodeControl.send(home, "node", "status", "--json").ok().out());
        Optional<ProcessHandle> process = ProcessHandle.of(status.getLong("process"));
        NodeControl.send(home, "node", "stop").ok();
        if (process.isPresent()) {
            process.get().onExit().get(SOON.toSeconds(), TimeUnit.SECONDS);
        }
    }
}
