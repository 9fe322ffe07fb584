package network.mycelium.telemetry.models.runner;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.support.sandbox.Sandbox;
import network.mycelium.support.sandbox.SandboxedJvm;
import network.mycelium.telemetry.models.worker.WorkerProtocol;

/// The node's side of one worker. After any exception the caller closes it.
final class WorkerProcess extends SandboxedJvm {
    /// The memory of a worker before it loads a model.
    static final long OVERHEAD_BYTES = 96L << 20;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final long MAX_HEAP_BYTES = 8L << 30;
    private static final List<String> OPTIONS = List.of(
            "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1", "-XX:-ShrinkHeapInSteps", "-Xms16m", "-Xmn8m");

    /// The CPU time that earlier results reported.
    Duration reportedCpu = Duration.ZERO;

    /// What a worker responds.
    sealed interface Response {}

    record Loaded(LoadedModel loaded) implements Response {}

    record Output(long memoryBytes, byte[] json) implements Response {}

    /// The model or the input is invalid.
    record Refused(String reason) implements Response {}

    record OutputTooLarge() implements Response {}

    /// @param files see [WorkerFiles#options]
    WorkerProcess(Sandbox sandbox, List<String> files, RunLimits limits) throws IOException {
        super(
                sandbox,
                new Limits(
                        Math.min(limits.memoryBytes(), MAX_HEAP_BYTES) + OVERHEAD_BYTES,
                        Math.min(limits.memoryBytes(), Long.MAX_VALUE - OVERHEAD_BYTES) + OVERHEAD_BYTES,
                        limits.milliCpus()),
                Stream.of(OPTIONS, files, mainArguments(limits))
                        .flatMap(List::stream)
                        .toList(),
                // The published library sends usage data to its vendor by default.
                Map.of("ORT_DISABLE_TELEMETRY", "1"));
    }

    private static List<String> mainArguments(RunLimits limits) {
        int threads =
                Math.clamp(limits.milliCpus() / 1000, 1, Runtime.getRuntime().availableProcessors());
        return List.of(
                WorkerProtocol.class.getPackageName() + ".WorkerMain",
                Long.toString(limits.memoryBytes()),
                Integer.toString(threads));
    }

    /// Waits until it has loaded the runtime.
    void awaitStart() throws IOException, InterruptedException {
        try {
            call(START_TIMEOUT, (in, _) -> {
                awaitConfinement(in);
                return null;
            });
        } catch (ExecutionException e) {
            throw explain(e);
        } catch (TimeoutException e) {
            throw new IOException("The ONNX worker did not start within 2 minutes.", e);
        }
    }

    Response load(Path model, Duration timeout)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        return call(timeout, (in, out) -> {
            send(model, out);
            int status = in.readUnsignedByte();
            return status == WorkerProtocol.OK
                    ? new Loaded(
                            new LoadedModel(WorkerProtocol.readList(in), WorkerProtocol.readList(in), in.readLong()))
                    : failure(status, in);
        });
    }

    Response run(Path input, long outputBytes, Duration timeout)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        return call(timeout, (in, out) -> {
            out.writeLong(outputBytes);
            send(input, out);
            int status = in.readUnsignedByte();
            return status == WorkerProtocol.OK ? output(in, outputBytes) : failure(status, in);
        });
    }

    private static void send(Path file, DataOutputStream out) throws IOException {
        long size = Files.size(file);
        out.writeLong(size);
        if (Files.copy(file, out) != size) {
            throw new IOException(file + " changed while it was read.");
        }
        out.flush();
    }

    private static Output output(DataInputStream in, long limit) throws IOException {
        long memoryBytes = in.readLong();
        int length = in.readInt();
        if (length < 0 || length > limit) {
            throw new IOException("The worker announced %d bytes of output.".formatted(length));
        }
        byte[] json = new byte[length];
        in.readFully(json);
        return new Output(memoryBytes, json);
    }

    private static Response failure(int status, DataInputStream in) throws IOException {
        return switch (status) {
            case WorkerProtocol.REFUSED -> new Refused(in.readUTF());
            case WorkerProtocol.OUTPUT_LIMIT -> new OutputTooLarge();
            default -> throw new IOException("The worker sent the unknown status " + status + ".");
        };
    }
}
