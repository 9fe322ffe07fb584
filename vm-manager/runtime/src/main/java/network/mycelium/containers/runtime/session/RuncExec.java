package network.mycelium.containers.runtime.session;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.support.deadline.Polling;
import network.mycelium.support.deadline.ProcessTimeout;
import network.mycelium.support.deadline.ProgressDeadline;

/// A program in a container, as a process of runc that passes on its streams.
///
/// For a terminal, `script` stands before runc: Java cannot make a terminal, and `script` is on every Linux.
public final class RuncExec implements Exec {
    private static final Duration TO_DIE = Duration.ofSeconds(5);
    private static final int LOOKS = 500;
    private static final ProcessTimeout START = new ProcessTimeout(Duration.ofSeconds(30));

    /// Says which terminal it is, sets its size, and becomes what was asked for.
    private static final String ON_TERMINAL =
            "tty >\"$TTY_FILE\"; stty cols \"$COLUMNS\" rows \"$LINES\"; exec $COMMAND";

    private final Process process;
    private final Path pidFile;
    private final Optional<Path> terminal;

    private RuncExec(Process process, Path pidFile, Optional<Path> terminal) {
        this.process = process;
        this.pidFile = pidFile;
        this.terminal = terminal;
    }

    /// @param command of runc; no word in it has a space
    /// @param silent whether its output is thrown away
    /// @param files what it reads and, at last, where it writes its process; removed when it has ended
    public static RuncExec start(List<String> command, Optional<ExecSpec.Size> size, boolean silent, List<Path> files)
            throws IOException {
        Path pidFile = files.getLast();
        Optional<Path> terminal = size.map(any -> pidFile.resolveSibling(pidFile.getFileName() + ".tty"));
        var builder = new ProcessBuilder(command);
        if (size.isPresent()) {
            builder.command("script", "--quiet", "--return", "--flush", "--command", ON_TERMINAL, "/dev/null");
            builder.environment().put("SHELL", "/bin/sh");
            builder.environment().put("COMMAND", String.join(" ", command));
            builder.environment().put("TTY_FILE", terminal.get().toString());
            builder.environment().put("COLUMNS", Integer.toString(size.get().columns()));
            builder.environment().put("LINES", Integer.toString(size.get().rows()));
        }
        if (silent) {
            builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD);
        }
        Process process = builder.start();
        var garbage = new ArrayList<>(files);
        terminal.ifPresent(garbage::add);
        var _ = process.onExit()
                .thenRun(() -> garbage.forEach(file -> file.toFile().delete()));
        return new RuncExec(process, pidFile, terminal);
    }

    @Override
    public OutputStream in() {
        return process.getOutputStream();
    }

    @Override
    public InputStream out() {
        return process.getInputStream();
    }

    @Override
    public InputStream err() {
        return process.getErrorStream();
    }

    @Override
    public void resize(ExecSpec.Size size) {
        if (terminal.isPresent() && process.isAlive()) {
            try {
                String device = Files.readString(terminal.get()).strip();
                // The kernel tells runc of it, which passes it on.
                new ProcessBuilder("stty", "-F", device, "cols", "" + size.columns(), "rows", "" + size.rows())
                        .start()
                        .waitFor(TO_DIE.toMillis(), TimeUnit.MILLISECONDS);
            } catch (IOException e) {
                // It has just ended, and its terminal with it.
                return;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public int waitFor() throws InterruptedException {
        return process.waitFor();
    }

    /// Whether it ends within that time. Neither the time that runc takes to start it counts, nor a pause of this node.
    public boolean ends(Duration longest) throws InterruptedException {
        var polling = new Polling(Duration.ofMillis(10), Duration.ofMillis(100));
        return START.await(process.toHandle(), polling.until(() -> !process.isAlive() || Files.exists(pidFile)))
                && ProgressDeadline.after(longest).await(process::waitFor);
    }

    @Override
    public void close() {
        if (!process.isAlive()) {
            return;
        }
        try {
            // runc cannot forward SIGKILL, and the process that it has just started would outlive it.
            for (int i = 0; i < LOOKS && process.isAlive() && Files.notExists(pidFile); i++) {
                process.waitFor(TO_DIE.toMillis() / LOOKS, TimeUnit.MILLISECONDS);
            }
            long inside = Long.parseLong(Files.readString(pidFile).strip());
            ProcessHandle.of(inside).ifPresent(ProcessHandle::destroyForcibly);
            process.waitFor(TO_DIE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (IOException | NumberFormatException e) {
            // It has ended, or does not begin: runc is all there is.
            process.destroy();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
    }
}
