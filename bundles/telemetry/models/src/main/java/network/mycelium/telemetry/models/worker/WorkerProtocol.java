package network.mycelium.telemetry.models.worker;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The messages on the pipes of a worker. It reports its sandbox once it has loaded the runtime, and can then open no
/// file. Each response starts with a status byte.
///
/// | request | response after [#OK] |
/// |---|---|
/// | the size and bytes of the model, once | two lists, which describe its inputs and outputs, and the peak memory |
/// | the output limit, and the size and bytes of an input | the peak memory, and the size and bytes of the JSON |
public final class WorkerProtocol {
    /// The request succeeded.
    public static final int OK = 1;

    /// The model or the input is invalid. A message follows.
    public static final int REFUSED = 2;

    /// The output exceeds its limit.
    public static final int OUTPUT_LIMIT = 3;

    /// The exit code at the memory limit. The JVM uses the same one when its heap is full.
    public static final int MEMORY_EXIT = 3;

    private static final int MAX_TEXT = 900;
    private static final int MAX_LIST_BYTES = 4 << 20;
    /// What a text takes on the node's heap beside its characters.
    private static final int ENTRY_BYTES = 48;

    private WorkerProtocol() {}

    static void writeText(DataOutputStream out, String text) throws IOException {
        out.writeUTF(text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "...");
    }

    static void writeList(DataOutputStream out, List<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            writeText(out, text);
        }
    }

    /// Reads a list of texts.
    public static List<String> readList(DataInputStream in) throws IOException {
        List<String> texts = new ArrayList<>();
        long room = MAX_LIST_BYTES;
        for (int left = in.readInt(); left > 0; left--) {
            texts.add(in.readUTF());
            room -= ENTRY_BYTES + texts.getLast().length();
            if (room < 0) {
                throw new IOException("The worker's list of inputs or outputs exceeds 4 MiB.");
            }
        }
        return texts;
    }
}
