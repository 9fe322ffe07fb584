package network.mycelium.bench.containers;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// Asks the counter of the test guest again and again on one connection, and notes how long each answer takes. Safe
/// from any thread.
final class CounterClient implements AutoCloseable {
    /// Maximum of the random delay between two requests, so that they arrive at any point of a checkpoint interval.
    private static final int REST_MILLIS = 100;

    private record Answer(long askedNanos, long heardNanos) {}

    private final Socket socket;
    /// Guarded by this, as the next.
    private final List<Answer> answers = new ArrayList<>();

    private Exception failure;

    /// @param socket is closed with this
    CounterClient(Socket socket) {
        this.socket = socket;
    }

    CounterClient start() {
        Thread.ofPlatform().daemon().name("client").start(this::ask);
        return this;
    }

    private void ask() {
        var random = new Random(1);
        try {
            var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            for (long expected = 1; ; expected++) {
                long asked = System.nanoTime();
                socket.getOutputStream().write('\n');
                String line = lines.readLine();
                if (!Long.toString(expected).equals(line)) {
                    throw new IOException("The counter is %s; expected %d".formatted(line, expected));
                }
                heard(new Answer(asked, System.nanoTime()));
                Thread.sleep(random.nextInt(REST_MILLIS));
            }
        } catch (IOException | InterruptedException e) {
            synchronized (this) {
                failure = e;
            }
        }
    }

    private synchronized void heard(Answer answer) {
        answers.add(answer);
    }

    /// How long the answers took that came after a moment, counted from then at the earliest: nanoseconds, ascending.
    ///
    /// @param nanos as [System#nanoTime]
    /// @throws IOException if the connection broke, or a number was left out or told twice
    synchronized List<Long> waitsSince(long nanos) throws IOException {
        if (failure != null) {
            throw new IOException("The client lost the connection to its VM", failure);
        }
        return answers.stream()
                .filter(one -> one.heardNanos - nanos > 0)
                .map(one -> one.heardNanos - Math.max(one.askedNanos, nanos))
                .sorted()
                .toList();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
