package network.mycelium.capsules.wasm.engine;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import network.mycelium.capsules.wasm.rewrite.InvalidModuleException;
import network.mycelium.capsules.wasm.rewrite.ModuleRewriter;
import network.mycelium.capsules.wasm.wire.Frames;
import network.mycelium.files.Sha256;
import network.mycelium.support.sandbox.Confinement;
import org.objectweb.asm.Label;

/// A child process: a compiler without arguments, or a worker for the compiled module that its argument names.
///
/// The main thread only reads standard input, so the process ends as soon as the node closes that pipe or dies.
public final class ChildMain {
    /// Over 5 KiB for each frame that a program may have. Only the pages in use take memory.
    private static final long STACK_BYTES = 256L << 20;
    /// After a run that used more, the worker returns its heap to the operating system.
    private static final long LARGE_RUN_BYTES = 32L << 20;

    private static final int BUFFER = 1 << 16;

    private final Confinement confinement = Confinement.prepare();
    private final DataInputStream in =
            new DataInputStream(new BufferedInputStream(Confinement.standardInput(), BUFFER));
    private final DataOutputStream out =
            new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER));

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

    private void confine() throws IOException {
        // Endive and a program's random bytes use digests, and the first one reads the JDK's security settings.
        Sha256.start();
        // ASM's classes have an old format, whose verifier is a native library that the JVM loads at the first use.
        var _ = new Label();
        confinement.enter(out);
    }

    private void compiler() throws IOException {
        // Endive reads one of its classes as a resource. The JDK opens the jar again for that, and then keeps it open.
        try (InputStream _ = ChildMain.class.getResourceAsStream("ChildMain.class")) {
            confine();
        }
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
        } catch (OutOfMemoryError _) {
            out.writeByte(Frames.OUT_OF_MEMORY);
            out.flush();
        } catch (StackOverflowError _) {
            refuse(Frames.TOO_COMPLEX);
        } catch (RuntimeException e) {
            // Endive's parser reports some faults with the JDK's exceptions.
            refuse("The module is not valid: " + summary(e) + ". Build or copy it again.");
        }
    }

    private void worker(Path archive) throws IOException {
        var module = new CompiledModule(archive);
        BlockingQueue<ModuleRun> executions = new LinkedBlockingQueue<>();
        confine();
        start(() -> serve(executions));
        while (true) {
            executions.add(new ModuleRun(module, in));
        }
    }

    private void serve(BlockingQueue<ModuleRun> executions) throws IOException, InterruptedException {
        try {
            while (true) {
                if (executions.take().run(out) > LARGE_RUN_BYTES) {
                    System.gc();
                }
            }
        } catch (VerifyError | ClassFormatError e) {
            refuse("The engine cannot compile a function: " + summary(e) + ". Run the program with --image.");
        }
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
