package network.mycelium.node.provider.log;

/// Buffers text for a reader that may be slow. Writers never wait: text that does not fit is dropped and counted.
final class Backlog {
    /// Characters that wait at most; a single entry may be longer.
    static final int ROOM = 256 << 10;

    private final StringBuilder waiting = new StringBuilder();
    private int missed;
    private Exception end;

    /// What waited.
    ///
    /// @param missed how many came after it, and are lost
    record Piece(String text, int missed) {}

    synchronized void add(String text) {
        if (missed > 0 || !waiting.isEmpty() && waiting.length() + text.length() >= ROOM) {
            missed++;
            return;
        }
        waiting.append(text).append('\n');
        notifyAll();
    }

    /// Nothing more comes.
    synchronized void end(Exception why) {
        end = why;
        notifyAll();
    }

    /// Waits until there is something.
    ///
    /// @throws Exception why nothing more comes
    synchronized Piece take() throws Exception {
        while (waiting.isEmpty()) {
            if (end != null) {
                throw end;
            }
            wait();
        }
        var piece = new Piece(waiting.toString(), missed);
        waiting.setLength(0);
        missed = 0;
        return piece;
    }
}
