package network.mycelium.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Messages of `/mycelium/shell/1.0.0`, as `shell.proto` has them.
final class ShellMessages {
    /// Fields of a `Piece`.
    static final int OUT = 1;

    static final int ERROR = 2;
    static final int EXIT = 3;

    private ShellMessages() {}

    static byte[] command(List<String> words) {
        var out = new ProtoWriter();
        words.forEach(word -> out.text(1, word));
        return out.toBytes();
    }

    static List<String> words(byte[] command) throws IOException {
        List<String> words = new ArrayList<>();
        try {
            var in = new ProtoReader(command);
            for (int field; (field = in.next()) != 0; ) {
                if (field == 1) {
                    words.add(in.utf8());
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("Invalid command: " + e.getMessage(), e);
        }
        return words;
    }

    /// @param field [#OUT] or [#ERROR]
    static byte[] piece(int field, byte[] written) {
        return new ProtoWriter().bytes(field, written).toBytes();
    }

    static byte[] exit(int code) {
        return new ProtoWriter().varint(EXIT, code).toBytes();
    }
}
