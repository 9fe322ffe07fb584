package network.mycelium.telemetry.models.worker;

import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A worker: it loads one model, and runs it until its node closes the pipe. See [WorkerProtocol].
public final class WorkerMain {
    private final DataInputStream in = new DataInputStream(new BufferedInputStream(System.in));
    private final DataOutputStream out =
            new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
    private final OrtEnvironment environment;
    private final Watchdog watchdog;

    private WorkerMain(long memoryBytes) throws OrtException {
        // Nobody reads the standard error of a live worker, so a log would fill the pipe.
        environment = OrtEnvironment.getEnvironment(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL);
        // The node also sets ORT_DISABLE_TELEMETRY, which Windows ignores.
        environment.setTelemetry(false);
        watchdog = new Watchdog(memoryBytes);
        Thread.ofPlatform().name("watchdog").daemon().start(watchdog);
    }

    /// @param arguments the memory limit in bytes, and the number of threads
    public static void main(String[] arguments) throws IOException, OrtException {
        try {
            new WorkerMain(Long.parseLong(arguments[0])).serve(Integer.parseInt(arguments[1]));
        } catch (EOFException _) {
            Runtime.getRuntime().halt(0);
        }
    }

    private void serve(int threads) throws IOException {
        out.write(WorkerProtocol.OK);
        out.flush();
        Optional<OnnxSession> session = load(Path.of(in.readUTF()), threads);
        while (session.isPresent()) {
            run(session.get(), Path.of(in.readUTF()), in.readLong());
            // Otherwise the garbage of this run would count against the memory limit of the next.
            System.gc();
        }
    }

    private Optional<OnnxSession> load(Path model, int threads) throws IOException {
        watchdog.begin();
        try {
            var session = new OnnxSession(environment, Files.readAllBytes(model), threads);
            // Returns the copy of the file to the system.
            System.gc();
            out.write(WorkerProtocol.OK);
            WorkerProtocol.writeList(
                    out, session.inputs.stream().map(TensorSpec::toString).toList());
            WorkerProtocol.writeList(out, session.outputs);
            out.writeLong(watchdog.peak());
            return Optional.of(session);
        } catch (InvalidDataException e) {
            refuse(e.getMessage());
            return Optional.empty();
        } finally {
            watchdog.end();
            out.flush();
        }
    }

    private void run(OnnxSession session, Path input, long limit) throws IOException {
        watchdog.begin();
        try {
            Optional<byte[]> json = session.run(Files.readString(input), limit);
            out.write(json.isPresent() ? WorkerProtocol.OK : WorkerProtocol.OUTPUT_LIMIT);
            if (json.isPresent()) {
                out.writeLong(watchdog.peak());
                out.writeInt(json.get().length);
                out.write(json.get());
            }
        } catch (InvalidDataException e) {
            refuse(e.getMessage());
        } catch (CharacterCodingException _) {
            refuse("The input is not JSON in UTF-8.");
        } finally {
            watchdog.end();
            out.flush();
        }
    }

    private void refuse(String message) throws IOException {
        out.write(WorkerProtocol.REFUSED);
        WorkerProtocol.writeText(out, message);
    }
}
