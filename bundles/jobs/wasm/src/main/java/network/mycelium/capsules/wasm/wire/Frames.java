package network.mycelium.capsules.wasm.wire;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The frames on the pipes of a child process. Each begins with one of these bytes. Both ends come from one bundle,
/// so the format has no version.
///
/// Each process first reports its sandbox. A compiler then reads a module, and answers [#READY] and the compiled
/// module, [#REFUSED] or [#OUT_OF_MEMORY].
///
/// A worker reads a [Task], the entries of `/in` and [#END], and answers with output, the entries of `/out`,
/// [#END] and an [Ending]. It answers [#REFUSED] instead if the module cannot be instantiated.
public final class Frames {
    /// Bytes of standard output follow.
    public static final int STANDARD_OUTPUT = 1;
    /// Bytes of standard error follow.
    public static final int STANDARD_ERROR = 2;
    /// A relative path follows. A directory precedes its entries.
    public static final int DIRECTORY = 3;
    /// A relative path, a size and the content follow.
    public static final int FILE = 4;
    /// No more entries follow.
    public static final int END = 5;
    /// The size and the content of the compiled module follow.
    public static final int READY = 6;
    /// A message for the user follows.
    public static final int REFUSED = 7;
    /// The compiler's heap is full.
    public static final int OUT_OF_MEMORY = 8;

    /// The message for a module that no node can compile.
    public static final String TOO_COMPLEX = "The module is too complex to compile. Run the program with --image.";

    /// The size of a text or a piece of output, in bytes.
    public static final int MAX_PIECE = 1 << 20;

    private Frames() {}

    /// Writes bytes after their length.
    public static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /// Reads what [#writeBytes] wrote, if it has at most `max` bytes.
    public static byte[] readBytes(DataInputStream in, int max) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > max) {
            throw new IOException("A frame of " + length + " bytes exceeds its limit.");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    /// Writes a text as UTF-8.
    public static void writeText(DataOutputStream out, String text) throws IOException {
        writeBytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    /// Reads what [#writeText] wrote.
    public static String readText(DataInputStream in) throws IOException {
        return new String(readBytes(in, MAX_PIECE), StandardCharsets.UTF_8);
    }

    static void writeTexts(DataOutputStream out, List<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            writeText(out, text);
        }
    }

    static List<String> readTexts(DataInputStream in) throws IOException {
        List<String> texts = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            texts.add(readText(in));
        }
        return texts;
    }
}
