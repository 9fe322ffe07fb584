package network.mycelium.capsules.wasm;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.support.sandbox.Sandbox;
import network.mycelium.support.sandbox.SandboxedJvm;

/// A compiler or a worker.
final class ChildProcess extends SandboxedJvm {
    private static final String ENGINE = "network.mycelium.capsules.wasm.engine.";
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

    private Duration reportedCpu = Duration.ZERO;

    /// One request and its answer.
    interface Exchange<T> {
        T run(DataInputStream in, DataOutputStream out) throws IOException, ProgramException;
    }

    private ChildProcess(Sandbox sandbox, String classPath, Limits limits, List<String> options, List<String> arguments)
            throws IOException {
        super(
                sandbox,
                limits,
                Stream.of(options, List.of("-cp", classPath, ENGINE + "ChildMain"), arguments)
                        .flatMap(List::stream)
                        .toList(),
                Map.of());
    }

    static ChildProcess compiler(Sandbox sandbox, String classPath, Limits limits) throws IOException {
        return new ChildProcess(sandbox, classPath, limits, List.of("-Xms32m", "-XX:TieredStopAtLevel=1"), List.of());
    }

    static ChildProcess worker(Sandbox sandbox, String classPath, Limits limits, Path compiled) throws IOException {
        return new ChildProcess(sandbox, classPath, limits, WORKER_OPTIONS, List.of(compiled.toString()));
    }

    /// The CPU time since the previous call, or the start; zero once the process has ended.
    Duration takeCpuTime() {
        Duration used = cpuTime().minus(reportedCpu);
        reportedCpu = reportedCpu.plus(used);
        return used.isNegative() ? Duration.ZERO : used;
    }

    /// Runs an exchange. After any exception the caller closes this process.
    <T> T exchange(Duration timeout, Exchange<T> exchange)
            throws IOException, ProgramException, InterruptedException, TimeoutException {
        try {
            return call(timeout, exchange::run);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ProgramException refusal) {
                throw new ProgramException(refusal.getMessage(), e);
            }
            throw explain(e);
        }
    }
}
