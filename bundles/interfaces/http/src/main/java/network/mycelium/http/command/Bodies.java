package network.mycelium.http.command;

import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import network.mycelium.support.deadline.ProgressDeadline;

/// Reads what callers send: JSON, of a bounded size, at a minimum rate.
public final class Bodies {
    static final int MAX_BYTES = 64 << 10;

    /// A value of 1 MiB fits even if JSON escapes every byte.
    static final int MAX_VALUE_BYTES = (6 << 20) + MAX_BYTES;

    /// For each [#CHUNK_BYTES] of a body.
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int CHUNK_BYTES = 16 << 10;

    private Bodies() {}

    /// A body that is not taken.
    static final class Refused extends IOException {
        private static final long serialVersionUID = 1;
        private final int status;

        Refused(int status, String message) {
            super(message);
            this.status = status;
        }

        int status() {
            return status;
        }
    }

    /// @return empty if there is none
    /// @throws Refused if it is too large, too slow, or no JSON by its type
    static String json(HttpServletRequest request, int limit) throws IOException {
        if (request.getContentLengthLong() > limit) {
            throw tooLarge(limit);
        }
        InputStream in = request.getInputStream();
        var deadline = ProgressDeadline.loadAdjusted(TIMEOUT);
        byte[] bytes = within(deadline, () -> read(in, limit, deadline));
        if (bytes.length > 0 && !isJson(request.getContentType())) {
            throw new Refused(415, "Send the body as application/json, in UTF-8.");
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new Refused(400, "The body is not valid UTF-8.");
        }
    }

    static byte[] read(InputStream in, int limit, ProgressDeadline deadline) throws IOException {
        var body = new ByteArrayOutputStream();
        while (true) {
            byte[] chunk = in.readNBytes(Math.min(CHUNK_BYTES, limit + 1 - body.size()));
            body.writeBytes(chunk);
            if (body.size() > limit) {
                throw tooLarge(limit);
            }
            if (chunk.length < CHUNK_BYTES) {
                return body.toByteArray();
            }
            deadline.progressed();
        }
    }

    /// A read ends when a byte comes, and not when time is over: so it has a thread of its own, which can be
    /// interrupted.
    private static byte[] within(ProgressDeadline deadline, Callable<byte[]> read) throws Refused {
        var task = new FutureTask<>(read);
        Thread reader = Thread.ofVirtual().name("http body").start(task);
        try {
            if (!deadline.await((step, unit) -> reader.join(Duration.of(step, unit.toChronoUnit())))) {
                reader.interrupt();
                // The request is this thread's alone again before it is answered.
                reader.join();
                throw new Refused(408, "The body did not arrive within %d seconds.".formatted(TIMEOUT.toSeconds()));
            }
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Refused refused ? refused : new Refused(400, "The body is incomplete.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refused(503, "The node is stopping.");
        }
    }

    private static boolean isJson(String type) {
        return type != null
                && type.toLowerCase(Locale.ROOT).split(";", 2)[0].strip().equals("application/json");
    }

    private static Refused tooLarge(int limit) {
        return new Refused(413, "The body is larger than %d bytes, which is the limit: send less.".formatted(limit));
    }
}
