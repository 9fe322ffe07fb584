package network.mycelium.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.node.command.Secrets;
import network.mycelium.support.deadline.ProcessTimeout;

/// One run of the host's `restic`, at a low CPU priority. Secrets are in its environment, which other users cannot
/// read.
final class ResticProcess implements Closeable {
    /// Without bytes and without CPU time.
    private static final Duration STALLED = Duration.ofMinutes(30);

    /// For removing its lock after a signal.
    private static final Duration CLEANUP = Duration.ofSeconds(5);

    private static final int ERROR_LINES = 6;
    private static final String RETRY = "returned error, retrying";

    /// restic reads this file first. Since 0.17 it retries that for 15 minutes, also for a missing bucket or a wrong
    /// key.
    private static final String CONFIG = "(<config/";

    /// It does the same if it may not write. Only a check gives up then, because a backup also renews its lock.
    private static final String LOCK = "Save(<lock/";

    private static final int CONFIG_RETRIES = 3;

    /// A function or its source line in the stack trace that follows some errors.
    private static final Pattern STACK_FRAME = Pattern.compile("\\t.*:\\d+|[\\w./-]+\\.[\\w.()*]+");

    /// The exit code of `nice` for a missing program.
    private static final int NOT_FOUND = 127;

    private final Process process;
    private final Target target;
    private final boolean isCheck;
    private final AtomicLong bytes = new AtomicLong();
    private final BooleanSupplier stalled;
    private final Deque<String> errors = new ArrayDeque<>();
    private final Thread errorReader;

    ResticProcess(String program, Target target, Path cache, List<String> arguments, Redirect output)
            throws IOException {
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of("nice", program), arguments.stream()).toList());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("RESTIC_"));
        environment.putAll(target.environment());
        environment.put("RESTIC_REPOSITORY", target.location());
        environment.put("RESTIC_PASSWORD", target.password());
        environment.put("RESTIC_CACHE_DIR", cache.toString());
        this.process = builder.redirectOutput(output).start();
        this.target = target;
        this.isCheck = arguments.getFirst().equals("cat");
        this.stalled = new ProcessTimeout(STALLED, bytes::get).enforce(process);
        this.errorReader = Thread.ofPlatform().daemon().name("restic-errors").start(this::readErrors);
        Thread owner = Thread.currentThread();
        Thread.ofVirtual().name("restic-cancel").start(() -> closeIfInterrupted(owner));
    }

    /// A thread that blocks on a pipe does not notice its interrupt.
    private void closeIfInterrupted(Thread owner) {
        try {
            while (!process.waitFor(1, TimeUnit.SECONDS)) {
                if (owner.isInterrupted()) {
                    close();
                }
            }
        } catch (IOException | InterruptedException _) {
            process.destroyForcibly();
        }
    }

    private void readErrors() {
        int retries = 0;
        try (var lines = process.errorReader(UTF_8)) {
            for (String line; (line = lines.readLine()) != null; ) {
                if (line.contains(RETRY)) {
                    errors.removeIf(earlier -> earlier.contains(RETRY));
                    if ((line.contains(CONFIG) || (isCheck && line.contains(LOCK))) && ++retries == CONFIG_RETRIES) {
                        process.toHandle().destroyForcibly();
                    }
                }
                if (!line.isBlank() && !STACK_FRAME.matcher(line).matches()) {
                    errors.add(line.strip());
                }
                if (errors.size() > ERROR_LINES) {
                    errors.remove();
                }
            }
        } catch (IOException e) {
            errors.add(e.toString());
        }
    }

    void write(byte[] buffer, int offset, int length) throws IOException {
        throwIfInterrupted();
        try {
            process.getOutputStream().write(buffer, offset, length);
            process.getOutputStream().flush();
            bytes.addAndGet(length);
        } catch (IOException e) {
            // Its own message says why it stopped reading.
            await();
            throw e;
        }
    }

    /// Its output, which ends only if restic has succeeded. Closing it ends restic.
    InputStream output() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                throwIfInterrupted();
                int count = process.getInputStream().read(buffer, offset, length);
                if (count < 0) {
                    await();
                } else {
                    bytes.addAndGet(count);
                }
                return count;
            }

            @Override
            public void close() throws IOException {
                ResticProcess.this.close();
            }
        };
    }

    private static void throwIfInterrupted() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the backup was interrupted");
        }
    }

    /// Ends its input, and waits until it has succeeded.
    void finish() throws IOException {
        process.getOutputStream().close();
        await();
    }

    private void await() throws IOException {
        try {
            int exit = process.waitFor();
            errorReader.join();
            if (stalled.getAsBoolean()) {
                throw new IOException("restic made no progress for %d minutes".formatted(STALLED.toMinutes()));
            }
            if (exit == NOT_FOUND) {
                throw new IOException(
                        "restic is not installed on this node. Install version 0.14 or newer, as with `apt-get install restic`.");
            }
            if (exit != 0) {
                String text = errors.isEmpty() ? "exit code " + exit : String.join(" ", errors);
                throw new IOException("restic: " + Secrets.hide(text.replace(target.location(), target.toString())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throwIfInterrupted();
        }
    }

    /// restic 0.14 removes its lock after SIGINT alone, which Java cannot send.
    @Override
    public void close() throws IOException {
        try {
            if (process.isAlive()) {
                new ProcessBuilder("sh", "-c", "kill -INT " + process.pid()).start();
                process.onExit()
                        .completeOnTimeout(process, CLEANUP.toSeconds(), TimeUnit.SECONDS)
                        .join();
            }
        } finally {
            process.destroyForcibly();
        }
    }
}
