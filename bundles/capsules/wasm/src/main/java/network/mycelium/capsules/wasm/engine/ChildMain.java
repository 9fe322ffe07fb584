package network.mycelium.capsules.wasm.engine;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import network.mycelium.capsules.wasm.rewrite.InvalidModuleException;
import network.mycelium.capsules.wasm.rewrite.ModuleRewriter;
import network.mycelium.capsules.wasm.wire.Frames;

/// A child process: a compiler without arguments, or a worker for the compiled module that its argument names.
///
/// The main thread only reads standard input, so the process ends as soon as the node closes that pipe or dies.
public final class ChildMain {
    /// Over 5 KiB for each frame that a program may have. Only the pages in use take memory.
    private static final long STACK_BYTES = 256L << 20;
    /// After a run that used more, the worker returns its heap to the operating system.
    private static final long LARGE_RUN_BYTES = 32L << 20;

    private static final int BUFFER = 1 << 16;

    private final DataInputStream in =
            new DataInputStream(new BufferedInputStream(new FileInputStream(FileDescriptor.in), BUFFER));
    private final DataOutputStream out =
            new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER));
    private long reportedCpuNanos;

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private ChildMain() {}

    /// Runs until standard input ends.
    public static void main(String[] arguments) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> fail(failure));
        try {
            if (arguments.length == 0) {
                new ChildMain().compiler();
            } else {
                new ChildMain().worker(Path.of(arguments[0]));
            }
        } catch (EOFException _) {
            Runtime.getRuntime().halt(0);
        }
    }

    private void compiler() throws IOException {
        byte[] module = Frames.readBytes(in, ModuleRewriter.MAX_BYTES);
        start(() -> compile(module));
        in.readByte();
    }

    private void compile(byte[] module) throws IOException {
        try {
            byte[] archive = ModuleCompiler.compile(module);
            out.writeByte(Frames.READY);
            out.writeLong(archive.length);
            out.write(archive);
            out.flush();
        } catch (InvalidModuleException e) {
            refuse(e.getMessage());
        } catch (OutOfMemoryError | StackOverflowError _) {
            refuse("The module is too complex to compile. Run the program with --image.");
        } catch (RuntimeException e) {
            // Endive's parser reports some faults with the JDK's exceptions.
            refuse("The module is not valid: " + summary(e) + ". Build or copy it again.");
        }
    }

    private void worker(Path archive) throws IOException {
        var module = new CompiledModule(archive);
        BlockingQueue<Execution> executions = new LinkedBlockingQueue<>();
        out.writeByte(Frames.READY);
        out.flush();
        start(() -> serve(executions));
        while (true) {
            executions.add(new Execution(module, in));
        }
    }

    private void serve(BlockingQueue<Execution> executions) throws IOException, InterruptedException {
        try {
            while (true) {
                if (executions.take().run(out, this::cpuNanosSinceLastRun) > LARGE_RUN_BYTES) {
                    System.gc();
                }
            }
        } catch (VerifyError | ClassFormatError e) {
            refuse("The engine cannot compile a function: " + summary(e) + ". Run the program with --image.");
        }
    }

    private long cpuNanosSinceLastRun() {
        long before = reportedCpuNanos;
        reportedCpuNanos = ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(Duration::toNanos)
                .orElse(before);
        return reportedCpuNanos - before;
    }

    private void refuse(String message) throws IOException {
        out.writeByte(Frames.REFUSED);
        Frames.writeText(out, message);
        out.flush();
    }

    private static String summary(Throwable failure) {
        String message = failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
        return message.substring(0, Math.min(message.length(), 300)).replaceAll("[\\s\\p{C}]+", " ");
    }

    private static void start(Work work) {
        Thread.ofPlatform().name("program").daemon().stackSize(STACK_BYTES).start(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException e) {
                fail(e);
            }
        });
    }

    /// The node reads standard error only after the end, so the text stays below the capacity of a pipe.
    private static void fail(Throwable failure) {
        System.err.writeBytes(
                (failure.getClass().getName() + ": " + summary(failure)).getBytes(StandardCharsets.UTF_8));
        System.err.flush();
        Runtime.getRuntime().halt(1);
    }
}
