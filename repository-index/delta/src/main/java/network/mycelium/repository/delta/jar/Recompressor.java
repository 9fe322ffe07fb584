package network.mycelium.repository.delta.jar;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/// Turns the expanded form of a jar back into the jar: it compresses the spans, and passes the other bytes through.
final class Recompressor extends OutputStream {
    private final OutputStream out;
    private final Deque<Span> spans;
    /// Both are null between spans.
    private Deflater deflater;

    private DeflaterOutputStream compressing;
    /// Bytes until the next span begins, or the present one ends.
    private long left;

    Recompressor(List<Span> spans, OutputStream out) {
        this.out = out;
        this.spans = new ArrayDeque<>(spans);
        left = nextGap();
    }

    private long nextGap() {
        return spans.isEmpty() ? Long.MAX_VALUE : spans.getFirst().gap();
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int n = (int) Math.min(left, length - done);
            (compressing == null ? out : compressing).write(bytes, offset + done, n);
            done += n;
            left -= n;
            if (left == 0) {
                turn();
            }
        }
    }

    private void turn() throws IOException {
        if (compressing == null) {
            Span span = spans.removeFirst();
            deflater = new Deflater(span.level(), true);
            compressing = new DeflaterOutputStream(out, deflater, Deflation.BUFFER);
            left = span.length();
        } else {
            compressing.finish();
            close();
            left = nextGap();
        }
    }

    /// @throws EOFException if the bytes ended before the last span did
    void finish() throws IOException {
        if (compressing != null || !spans.isEmpty()) {
            throw new EOFException("the delta ends within the entries that it names");
        }
    }

    /// Releases the compressor, and leaves the output open.
    @Override
    public void close() {
        if (deflater != null) {
            deflater.end();
        }
        deflater = null;
        compressing = null;
    }
}
