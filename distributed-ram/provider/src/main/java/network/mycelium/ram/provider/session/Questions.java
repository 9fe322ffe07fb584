package network.mycelium.ram.provider.session;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.ram.core.message.Codec;
import network.mycelium.ram.core.message.Opening;
import network.mycelium.ram.core.pair.Answer;
import network.mycelium.ram.core.pair.Ask;
import network.mycelium.wire.Delimited;

/// Puts questions to the other node, on a stream that is opened again when it breaks. Nobody waits for it: where it is
/// behind, the latest question counts.
final class Questions implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Questions.class.getName());
    private static final int MAX = 100;
    private static final int AGAIN_MILLIS = 50;

    private final SessionContext node;
    private final PeerId other;
    private final long session;
    private final Consumer<Answer> answers;
    private final BlockingQueue<Ask> next = new ArrayBlockingQueue<>(1);
    private final Thread thread;
    private volatile boolean closed;

    Questions(SessionContext node, PeerId other, long session, Consumer<Answer> answers) {
        this.node = node;
        this.other = other;
        this.session = session;
        this.answers = answers;
        this.thread = Thread.ofPlatform().daemon().name("questions").unstarted(this::run);
    }

    Questions start() {
        thread.start();
        return this;
    }

    void put(Ask ask) {
        next.clear();
        next.add(ask);
    }

    private void run() {
        while (!closed) {
            try (Stream stream = node.host().open(other, Opening.PROTOCOL)) {
                Delimited.write(stream, Codec.encode(new Opening.Questions(session)));
                Thread reader = Thread.ofPlatform().daemon().name("answers").start(() -> read(stream));
                while (!closed && reader.isAlive()) {
                    Ask ask = next.poll(AGAIN_MILLIS, TimeUnit.MILLISECONDS);
                    if (ask != null) {
                        Delimited.write(stream, Codec.encode(ask));
                    }
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "cannot send a request to {0}: {1}", other, e.getMessage());
                pause();
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(AGAIN_MILLIS);
        } catch (InterruptedException e) {
            closed = true;
        }
    }

    private void read(Stream stream) {
        try {
            while (!closed) {
                answers.accept(Codec.answer(Delimited.read(stream.input(), MAX)));
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "no more responses from {0}: {1}", other, e.getMessage());
            stream.reset();
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
