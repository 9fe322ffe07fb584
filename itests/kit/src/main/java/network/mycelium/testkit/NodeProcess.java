package network.mycelium.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.testkit.conditions.Condition;
import network.mycelium.testkit.conditions.ProcessConditions;
import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/// A node as a process of its own, started and spoken to by the `mycelium` script of the distribution.
public final class NodeProcess implements AutoCloseable {
    /// The timeout for a process to start or exit on a heavily overloaded host.
    private static final Duration PATIENCE = TestNetwork.SOON.multipliedBy(2);

    /// What a command answered.
    public record Answer(int exit, String out, String err) {
        public Answer ok() {
            if (exit != 0) {
                throw new CommandFailedError(this);
            }
            return this;
        }
    }

    public final Path home;
    private final Process process;
    private final Path output;
    private final boolean slow;
    private final CompletableFuture<Void> cleanedUp;

    private NodeProcess(Path home, Process process, Path output, boolean slow, ProcessConditions conditions) {
        this.slow = slow;
        this.cleanedUp = process.onExit().thenRun(() -> {
            try {
                conditions.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        this.home = home;
        this.process = process;
        this.output = output;
    }

    /// The distribution that nodes are started from: the system property `mycelium.dist`, which the build sets.
    ///
    /// @throws IllegalStateException if it is not set
    public static Path dist() {
        String folder = System.getProperty("mycelium.dist", "");
        if (folder.isEmpty()) {
            throw new IllegalStateException(
                    "No distribution to start nodes from: set the system property mycelium.dist to its directory.");
        }
        return Path.of(folder);
    }

    public static NodeProcess start(Path home, String... options) throws IOException {
        return launch(dist(), home, options).awaitReady();
    }

    /// @param prefix what the command line begins with
    public static NodeProcess startBy(List<String> prefix, Path home) throws IOException {
        return launch(prefix, dist(), home).awaitReady();
    }

    public static NodeProcess launch(Path dist, Path home, String... options) throws IOException {
        return launch(List.of(), dist, home, options);
    }

    /// @param prefix what the command line begins with
    public static NodeProcess launch(List<String> prefix, Path dist, Path home, String... options) throws IOException {
        return launch(Condition.selected(), prefix, dist, home, options);
    }

    /// @param conditions of which those of a network are left to the host that the prefix names
    public static NodeProcess launch(
            Set<Condition> conditions, List<String> prefix, Path dist, Path home, String... options)
            throws IOException {
        var applied = new ProcessConditions(conditions);
        List<String> command = new ArrayList<>(applied.prefix());
        command.addAll(prefix);
        command.addAll(List.of(dist.resolve("mycelium").toString(), "up", "--no-shell"));
        command.addAll(List.of("--home", home.toString()));
        command.addAll(List.of(options));
        Path output = Files.createTempFile("node", ".out");
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        NodeLogs.of(home, output);
        return new NodeProcess(home, builder.start(), output, !conditions.isEmpty(), applied);
    }

    /// Waits for something on this node. Under a [Condition] it waits longer and polls less often, because each poll
    /// takes CPU time from the node.
    public ConditionFactory await(String what) {
        return Awaitility.await(what)
                .pollDelay(Duration.ZERO)
                .pollInterval(slow ? TestNetwork.SLOW_POLL : Duration.ofMillis(100))
                .atMost(slow ? TestNetwork.SLOWLY : TestNetwork.SOON)
                .ignoreExceptionsMatching(Patience::isNotThereYet);
    }

    public NodeProcess awaitReady() {
        Awaitility.await()
                .ignoreNoExceptions()
                .pollInterval(Duration.ofMillis(10))
                .atMost(slow ? TestNetwork.SLOWLY : PATIENCE)
                .untilAsserted(() -> {
                    if (!process.isAlive()) {
                        throw new IllegalStateException("the node ended with " + process.exitValue() + ": " + output());
                    }
                    Assertions.assertThat(output()).as(() -> NodeLogs.end(home)).contains("ready in");
                });
        return this;
    }

    /// What the JDK's tool answers to one of its commands.
    ///
    /// @throws IOException with what it printed, if it fails
    public String jcmd(String command) throws IOException, InterruptedException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        // The default is ten seconds, and the node may be paused for that long.
        String patience = "-J-Dsun.tools.attach.attachTimeout=" + TestNetwork.SOON.toMillis();
        Process tool = new ProcessBuilder(jcmd.toString(), patience, Long.toString(pid()), command)
                .redirectErrorStream(true)
                .start();
        String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (tool.waitFor() != 0) {
            throw new IOException(output);
        }
        return output;
    }

    /// Writes where all threads are, also the virtual ones, to `log/threads.log`, which [NodeLogs] keeps.
    ///
    /// @return what came of it, for the message of a failure
    String dumpThreads() {
        try {
            return jcmd("Thread.dump_to_file -overwrite "
                    + home.resolve("log/threads.log").toAbsolutePath());
        } catch (IOException e) {
            return "Its threads are not known: " + e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "Its threads are not known: interrupted.";
        }
    }

    public String output() throws IOException {
        return Files.readString(output);
    }

    /// Runs a command on the node.
    public Answer run(String... words) throws IOException, InterruptedException {
        Path out = Files.createTempFile("command", ".out");
        Path err = Files.createTempFile("command", ".err");
        List<String> command =
                new ArrayList<>(List.of(dist().resolve("mycelium").toString()));
        command.addAll(List.of("--home", home.toString()));
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process p = builder.start();
        if (!p.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            p.destroyForcibly();
            throw new IllegalStateException("no answer to " + command);
        }
        return new Answer(p.exitValue(), Files.readString(out), Files.readString(err));
    }

    /// Follows a topic until one message came, and gives what was printed.
    public CompletableFuture<String> hearOne(String topic) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return run("p2p", "follow", topic, "--count", "1", "--seconds", "150")
                        .ok()
                        .out();
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    /// Publishes a bundle in a repository, by a key of its own, and has this node use it.
    public void use(Path jar, Path repository) throws IOException {
        String key = repository + ".pem";
        if (!Files.exists(Path.of(key))) {
            send("repo", "keygen", key).ok();
        }
        send("repo", "publish", repository.toString(), jar.toString(), "--key", key)
                .ok();
        send("repo", "add", repository.toString(), "--unsigned").ok();
    }

    /// Speaks over the control socket itself, without starting a process: for many commands, and for killing in
    /// time.
    public Answer send(String... words) throws IOException {
        NodeControl.Answer answer = NodeControl.send(home, words);
        return new Answer(answer.exit(), answer.out(), answer.err());
    }

    /// Repeats a command until it succeeds.
    ///
    /// @deprecated This hides a command that fails for users. Await its precondition, such as
    ///     [TestNetwork#awaitOffered], then [#send] it once.
    @Deprecated
    public Answer patiently(String... words) {
        var answer = new AtomicReference<Answer>();
        await(String.join(" ", words))
                .untilAsserted(() -> answer.set(send(words).ok()));
        return answer.get();
    }

    /// What the node counted or measured: all samples of a metric added up, whatever their labels; 0 if there are
    /// none.
    public double metric(String name) {
        // A bundle that does not tell its metrics within a second is left out.
        String all = await("all metrics")
                .until(() -> send("node", "metrics").ok().out(), told -> !told.contains("mycelium_metrics_missing"));
        return all.lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /// SIGKILL, as a power cut would.
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor();
    }

    /// Stops all that it does, as a paused virtual machine does; its connections stay open.
    public void freeze() throws IOException, InterruptedException {
        signal("-STOP");
    }

    /// After [#freeze].
    public void resume() throws IOException, InterruptedException {
        signal("-CONT");
    }

    private void signal(String signal) throws IOException, InterruptedException {
        if (new ProcessBuilder("kill", signal, Long.toString(pid())).start().waitFor() != 0) {
            throw new IOException("the process " + pid() + " cannot be sent the signal " + signal);
        }
    }

    /// SIGTERM.
    ///
    /// @return the exit code
    public int terminate() throws InterruptedException {
        process.destroy();
        return awaitExit();
    }

    public int awaitExit() throws InterruptedException {
        if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("the node still runs");
        }
        return process.exitValue();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /// Those that it started, and those that they started.
    public List<ProcessHandle> processes() {
        return process.descendants().toList();
    }

    public long pid() {
        return process.pid();
    }

    @Override
    public void close() throws Exception {
        kill();
        cleanedUp.join();
    }
}
