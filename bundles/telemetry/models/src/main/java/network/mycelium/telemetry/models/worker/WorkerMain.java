package network.mycelium.telemetry.models.worker;

import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import network.mycelium.support.sandbox.Confinement;

/// A worker: it loads one model, and runs it until its node closes the pipe. See [WorkerProtocol].
public final class WorkerMain {
    /// The JDK reads through a native buffer of the requested size.
    private static final int PIECE_BYTES = 1 << 16;

    private final Confinement confinement = Confinement.prepare();
    private final DataInputStream in = new DataInputStream(new BufferedInputStream(Confinement.standardInput()));
    private final DataOutputStream out =
            new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
    private final OrtEnvironment environment;
    private final Watchdog watchdog;

    private WorkerMain(long memoryBytes) throws IOException, OrtException {
        // Nobody reads the standard error of a live worker, so a log would fill the pipe.
        environment = OrtEnvironment.getEnvironment(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL);
        // The node also sets ORT_DISABLE_TELEMETRY, which Windows ignores.
        environment.setTelemetry(false);
        // The operator StringNormalizer uses the first by default, and scikit-learn's models name either.
        confinement.keepLocale("en_US.UTF-8");
        confinement.keepLocale("C.UTF-8");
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
        confinement.enter(out);
        Optional<OnnxSession> session = load(in.readLong(), threads);
        while (session.isPresent()) {
            run(session.get(), in.readLong(), in.readLong());
            // Otherwise the garbage of this run would count against the memory limit of the next.
            System.gc();
        }
    }

    private Optional<OnnxSession> load(long size, int threads) throws IOException {
        watchdog.begin();
        try {
            var session = new OnnxSession(environment, read(size), threads);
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

    private void run(OnnxSession session, long limit, long size) throws IOException {
        watchdog.begin();
        try {
            Optional<byte[]> json = session.run(readText(size), limit);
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

    /// A size beyond that of an array ends the process like any other that exceeds the heap.
    private byte[] read(long size) throws IOException {
        byte[] bytes = new byte[(int) Math.min(size, Integer.MAX_VALUE)];
        for (int at = 0; at < bytes.length; at += Math.min(PIECE_BYTES, bytes.length - at)) {
            in.readFully(bytes, at, Math.min(PIECE_BYTES, bytes.length - at));
        }
        return bytes;
    }

    /// Checks the encoding in pieces, because a decoded copy would take twice the memory of the input.
    private String readText(long size) throws IOException {
        byte[] bytes = read(size);
        new InputStreamReader(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8.newDecoder())
                .transferTo(Writer.nullWriter());
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private void refuse(String message) throws IOException {
        out.write(WorkerProtocol.REFUSED);
        WorkerProtocol.writeText(out, message);
    }
}
