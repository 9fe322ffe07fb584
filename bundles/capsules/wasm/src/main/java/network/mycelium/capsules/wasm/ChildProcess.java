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
import network.mycelium.support.process.ChildJvm;

/// A compiler or a worker.
final class ChildProcess extends ChildJvm {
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

    /// The CPU time that earlier results reported.
    Duration reportedCpu = Duration.ZERO;

    /// One request and its answer.
    interface Exchange<T> {
        T run(DataInputStream in, DataOutputStream out) throws IOException, ProgramException;
    }

    private ChildProcess(String classPath, long heapBytes, List<String> options, List<String> arguments)
            throws IOException {
        super(
                "Wasm",
                heapBytes,
                Stream.of(options, List.of("-cp", classPath, ENGINE + "ChildMain"), arguments)
                        .flatMap(List::stream)
                        .toList(),
                Map.of());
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
            return call(timeout, exchange::run);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ProgramException refusal) {
                throw new ProgramException(refusal.getMessage(), e);
            }
            throw explain(e);
        }
    }
}
