package network.mycelium.shell.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import network.mycelium.node.command.Json;

/// Writes JSON to a print stream bit by bit, and stops when nobody takes it any more: a long answer is never in memory
/// as a whole, and one without an end has one.
final class Pieces implements Appendable {
    private static final int PIECE = 8 << 10;

    private final PrintStream out;
    private final StringBuilder piece = new StringBuilder(PIECE);

    private Pieces(PrintStream out) {
        this.out = out;
    }

    /// One line.
    ///
    /// @throws IOException if it is not taken
    static void write(PrintStream out, Object data) throws IOException {
        var pieces = new Pieces(out);
        Json.write(pieces, data);
        pieces.flush();
        out.println();
    }

    @Override
    public Appendable append(CharSequence text) throws IOException {
        piece.append(text);
        if (piece.length() >= PIECE) {
            flush();
        }
        return this;
    }

    @Override
    public Appendable append(CharSequence text, int from, int to) throws IOException {
        return append(text.subSequence(from, to));
    }

    @Override
    public Appendable append(char c) throws IOException {
        piece.append(c);
        return this;
    }

    private void flush() throws IOException {
        // Not within a character of two halves.
        int end = piece.length();
        if (end > 0 && Character.isHighSurrogate(piece.charAt(end - 1))) {
            end--;
        }
        out.append(piece, 0, end);
        piece.delete(0, end);
        if (out.checkError()) {
            throw new IOException("The caller has stopped reading the output.");
        }
    }
}
