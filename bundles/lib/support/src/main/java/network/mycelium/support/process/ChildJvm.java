package network.mycelium.support.process;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A child JVM and its pipes. Pipes ignore interruption, so a thread of its own does all reading and writing.
public class ChildJvm implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ChildJvm.class.getName());
    private static final int BUFFER = 1 << 16;
    private static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            // The JVM writes no file, and nothing to the pipe that carries frames.
            "-Xlog:disable",
            "-XX:+DisplayVMOutputToStderr",
            "-XX:+SuppressFatalErrorMessage",
            "-XX:-CreateCoredumpOnCrash",
            "-XX:+DisableAttachMechanism");

    private final String name;
    private final Process process;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final ExecutorService pipes;

    /// One request and its response.
    public interface Call<T> {
        /// Runs on the thread of the pipes.
        T run(DataInputStream in, DataOutputStream out) throws Exception;
    }

    /// Starts the process with the node's Java runtime.
    ///
    /// @param name for messages and the thread, such as `Wasm`
    /// @param arguments further JVM options, the main class and its arguments
    /// @param environment the only variables that it gets, apart from the locale
    public ChildJvm(String name, long heapBytes, List<String> arguments, Map<String, String> environment)
            throws IOException {
        this.name = name;
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.add("-Xmx" + Math.ceilDiv(heapBytes, 1 << 20) + "m");
        command.addAll(arguments);
        var builder = new ProcessBuilder(command);
        // The node's environment may hold secrets and JVM options. The locale decides how paths are encoded.
        builder.environment().keySet().retainAll(Set.of("LANG", "LC_ALL", "LC_CTYPE", "SystemRoot"));
        builder.environment().putAll(environment);
        process = builder.start();
        in = new DataInputStream(new BufferedInputStream(process.getInputStream(), BUFFER));
        out = new DataOutputStream(new BufferedOutputStream(process.getOutputStream(), BUFFER));
        pipes = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name(name + " pipes").daemon().factory());
    }

    /// Runs a call. After any exception the caller closes this process.
    ///
    /// @throws IOException if this object was closed
    /// @throws ExecutionException with what the call threw; see [#explain]
    public final <T> T call(Duration timeout, Call<T> call)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        try {
            Future<T> answer = pipes.submit(() -> call.run(in, out));
            return answer.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException | CancellationException e) {
            throw new IOException("The " + name + " process was stopped.", e);
        }
    }

    /// After a failed call: the exit code, if the process has ended or is about to.
    public final OptionalInt exitCode() throws InterruptedException {
        return process.waitFor(200, TimeUnit.MILLISECONDS) ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
    }

    /// Describes a failed call. If the process has ended, it includes the start of its standard error.
    public final IOException explain(ExecutionException failure) throws InterruptedException {
        if (exitCode().isEmpty()) {
            return new IOException("The " + name + " run failed on this node: " + failure.getCause(), failure);
        }
        String ended = "The " + name + " process ended unexpectedly with exit code " + process.exitValue() + ". ";
        try (InputStream errors = process.getErrorStream()) {
            String messages = new String(errors.readNBytes(1000), StandardCharsets.UTF_8);
            return new IOException((ended + messages).strip(), failure);
        } catch (IOException e) {
            return new IOException(ended + "Its messages are lost: " + e.getMessage(), failure);
        }
    }

    /// The process ID.
    public final long pid() {
        return process.pid();
    }

    /// Whether the process has not ended.
    public final boolean isAlive() {
        return process.isAlive();
    }

    /// The CPU time since the start; zero once the process has ended.
    public final Duration cpuTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /// Kills the process, and waits until no call writes to the caller's streams or files.
    @Override
    public final void close() {
        boolean interrupted = Thread.interrupted();
        try {
            // Process.destroy also closes the pipes, and could wait for a blocked writer before it kills.
            process.toHandle().destroyForcibly();
            for (Runnable unstarted : pipes.shutdownNow()) {
                ((Future<?>) unstarted).cancel(false);
            }
            if (!process.waitFor(10, TimeUnit.SECONDS) || !pipes.awaitTermination(10, TimeUnit.SECONDS)) {
                LOG.log(Level.WARNING, "The " + name + " process " + pid() + " or its output did not stop in time.");
            }
        } catch (InterruptedException _) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
