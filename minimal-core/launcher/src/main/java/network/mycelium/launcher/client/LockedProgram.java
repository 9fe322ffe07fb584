package network.mycelium.launcher.client;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.launcher.cli.ExitCode;
import network.mycelium.launcher.cli.LaunchException;

/// Runs the program of `spore lock NAME -- COMMAND` as a child of this client, so with the caller's user, directory and
/// terminal. The node holds the lock meanwhile, and reports each second for how long that is certain.
final class LockedProgram {
    private static final Set<String> VALUED = Set.of("--value", "--wait");
    private static final Pattern HEARTBEAT = Pattern.compile("\\{\"token\":(\\d+),\"millis\":(\\d+)}");

    /// As in a shell.
    private static final int CANNOT_RUN = 127;

    /// From SIGTERM to SIGKILL, where the lock is about to be lost.
    private static final Duration GRACE = Duration.ofSeconds(2);

    /// The same while it is held, and for the node to release it.
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final List<String> request;
    private final List<String> program;
    private final CompletableFuture<String> token = new CompletableFuture<>();

    /// The exit code of the node's command.
    private final CompletableFuture<Integer> ended = new CompletableFuture<>();

    private volatile long heldUntil;

    private LockedProgram(List<String> request, List<String> program) {
        this.request = Stream.concat(request.stream(), Stream.of("--heartbeat")).toList();
        this.program = program;
    }

    /// @return empty for any other command, also for `spore lock -- NAME`
    static Optional<LockedProgram> of(List<String> words) {
        int first = words.getFirst().equals("spore") ? Math.min(2, words.size()) : 1;
        if (!String.join(":", words.subList(0, first)).equals("spore:lock")) {
            return Optional.empty();
        }
        boolean named = false;
        for (int i = first; i < words.size() - 1; i++) {
            String word = words.get(i);
            if (word.equals("--")) {
                return named
                        ? Optional.of(new LockedProgram(words.subList(0, i), words.subList(i + 1, words.size())))
                        : Optional.empty();
            }
            named |= !word.startsWith("--");
            i += VALUED.contains(word) ? 1 : 0;
        }
        return Optional.empty();
    }

    /// @return the program's exit code, or that of the node's command if it got no lock
    int run(Path home) throws LaunchException, IOException {
        try (SocketChannel channel = ControlClient.open(home, NodeFinder.PATIENCE)) {
            var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
            ControlClient.send(out, request);
            Thread.ofPlatform().daemon().name("lock").start(() -> read(channel));
            CompletableFuture.anyOf(token, ended).join();
            if (!token.isDone()) {
                return ended.join();
            }
            OptionalInt exit = runProgram();
            if (exit.isPresent() && !ended.isDone()) {
                release(out);
            }
            return exit.orElse(ExitCode.FAILED);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the lock was held");
        }
    }

    /// The end of the input ends the node's command. Once that has ended, the next caller finds the lock free.
    private void release(DataOutputStream out) {
        try {
            ControlClient.sendInput(out, new byte[0], 0);
            ended.completeOnTimeout(ExitCode.FAILED, TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (IOException e) {
            ControlClient.gone(e);
        }
    }

    /// @return empty if the lock was lost
    private OptionalInt runProgram() throws InterruptedException {
        var builder = new ProcessBuilder(program).inheritIO();
        builder.environment().put("MYCELIUM_LOCK_TOKEN", token.join());
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            System.err.println(e.getMessage());
            return OptionalInt.of(CANNOT_RUN);
        }
        // The lock ends with this process, so the program must end first.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process, TIMEOUT)));
        while (!process.waitFor(100, TimeUnit.MILLISECONDS)) {
            if (ended.isDone() || heldUntil - System.nanoTime() < GRACE.toNanos()) {
                stop(process, GRACE);
                System.err.printf("%s was stopped, because the lock is no longer certain.%n", program.getFirst());
                return OptionalInt.empty();
            }
        }
        return OptionalInt.of(process.exitValue());
    }

    private static void stop(Process process, Duration grace) {
        if (!process.isAlive()) {
            return;
        }
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, grace.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        Stream.concat(process.descendants(), all.stream()).toList().forEach(ProcessHandle::destroyForcibly);
    }

    /// Reads the node's frames: see [ControlClient].
    private void read(SocketChannel channel) {
        var in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel)));
        var line = new ByteArrayOutputStream();
        try {
            while (!ended.isDone()) {
                int kind = in.readUnsignedByte();
                byte[] data = in.readNBytes(Math.clamp(in.readInt(), 0, ControlClient.MAX_FRAME));
                switch (kind) {
                    case 1 -> output(data, line);
                    case 2 -> System.err.writeBytes(data);
                    case 3 -> ended.complete(ByteBuffer.wrap(data).getInt());
                    // It asks for input, of which it gets only the end.
                    case 6 -> {}
                    default -> throw new IOException("the node sent an unknown frame " + kind);
                }
            }
        } catch (IOException e) {
            if (channel.isOpen()) {
                System.err.println("The connection to the node has ended.");
            }
        } finally {
            ended.complete(ExitCode.FAILED);
        }
    }

    private void output(byte[] data, ByteArrayOutputStream line) {
        for (byte next : data) {
            if (next != '\n') {
                line.write(next);
                continue;
            }
            String text = line.toString(StandardCharsets.UTF_8);
            line.reset();
            Matcher heartbeat = HEARTBEAT.matcher(text);
            if (heartbeat.matches()) {
                heldUntil = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(heartbeat.group(2)));
                token.complete(heartbeat.group(1));
            } else {
                System.err.println(text);
            }
        }
    }
}
