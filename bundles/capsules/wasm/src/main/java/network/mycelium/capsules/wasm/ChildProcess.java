package network.mycelium.capsules.wasm;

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
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.capsules.runner.ProgramException;

/// A child JVM and its pipes. Pipes ignore interruption, so a thread of its own does all reading and writing.
final class ChildProcess implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ChildProcess.class.getName());
    private static final String ENGINE = "network.mycelium.capsules.wasm.engine.";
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
    private static final List<String> WORKER_OPTIONS = List.of(
            "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
            "-Xms24m",
            "-Xmn16m",
            // A function becomes one large method, with a call for most instructions.
            "-XX:-DontCompileHugeMethods",
            "-XX:CompileCommand=quiet",
            "-XX:CompileCommand=inline," + ENGINE + "Intrinsics::*",
            "-XX:CompileCommand=dontinline," + ENGINE + "Intrinsics::outOfBounds",
            "-XX:CompileCommand=inline," + ENGINE + "RawMemoryAccess::*",
            "-XX:CompileCommand=inline,jdk.internal.misc.Unsafe::getUnsafe",
            "-XX:CompileCommand=inline,run.endive.runtime.OpcodeImpl::*");

    private final Process process;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final ExecutorService pipes = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("wasm-pipes").daemon().factory());

    /// One request and its answer.
    interface Exchange<T> {
        T run(DataInputStream in, DataOutputStream out) throws IOException, ProgramException;
    }

    private ChildProcess(String classPath, long heapBytes, List<String> options, List<String> arguments)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(options);
        command.addAll(
                List.of("-Xmx" + Math.ceilDiv(heapBytes, 1 << 20) + "m", "-cp", classPath, ENGINE + "ChildMain"));
        command.addAll(arguments);
        var builder = new ProcessBuilder(command);
        // The node's environment may hold secrets and JVM options. The locale decides how paths are encoded.
        builder.environment().keySet().retainAll(Set.of("LANG", "LC_ALL", "LC_CTYPE", "SystemRoot"));
        process = builder.start();
        in = new DataInputStream(new BufferedInputStream(process.getInputStream(), BUFFER));
        out = new DataOutputStream(new BufferedOutputStream(process.getOutputStream(), BUFFER));
    }

    static ChildProcess compiler(String classPath, long heapBytes) throws IOException {
        return new ChildProcess(classPath, heapBytes, List.of("-Xms32m", "-XX:TieredStopAtLevel=1"), List.of());
    }

    static ChildProcess worker(String classPath, long heapBytes, Path compiled) throws IOException {
        return new ChildProcess(classPath, heapBytes, WORKER_OPTIONS, List.of(compiled.toString()));
    }

    /// Runs an exchange. After any exception the caller closes this process.
    <T> T exchange(Duration timeout, Exchange<T> exchange)
            throws IOException, ProgramException, InterruptedException, TimeoutException {
        try {
            Future<T> answer = pipes.submit(() -> exchange.run(in, out));
            return answer.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException | CancellationException e) {
            throw new IOException("The Wasm process was stopped.", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ProgramException refusal) {
                throw new ProgramException(refusal.getMessage(), e);
            }
            throw new IOException(explain(e.getCause()), e);
        }
    }

    private String explain(Throwable failure) throws InterruptedException {
        if (!process.waitFor(200, TimeUnit.MILLISECONDS)) {
            return "The Wasm run failed on this node: " + failure;
        }
        String ended = "The Wasm process ended unexpectedly with exit code " + process.exitValue() + ". ";
        try (InputStream errors = process.getErrorStream()) {
            return (ended + new String(errors.readNBytes(1000), StandardCharsets.UTF_8)).strip();
        } catch (IOException e) {
            return ended + "Its messages are lost: " + e.getMessage();
        }
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    Duration cpuTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /// Kills the process, and waits until no exchange writes to the caller's streams or files.
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            // Process.destroy also closes the pipes, and could wait for a blocked writer before it kills.
            process.toHandle().destroyForcibly();
            for (Runnable unstarted : pipes.shutdownNow()) {
                ((Future<?>) unstarted).cancel(false);
            }
            if (!process.waitFor(10, TimeUnit.SECONDS) || !pipes.awaitTermination(10, TimeUnit.SECONDS)) {
                LOG.log(Level.WARNING, "The Wasm process " + pid() + " or its output did not stop in time.");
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
