package network.mycelium.telemetry.models.worker;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The messages on the pipes of a worker. Each response starts with a status byte.
///
/// | request | response after [#OK] |
/// |---|---|
/// | none; the worker has loaded the runtime | nothing |
/// | the path of the model, once | two lists, which describe its inputs and outputs, and the peak memory |
/// | the path of an input, and the output limit | the peak memory, and the length and bytes of the JSON |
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
        for (int left = in.readInt(); left > 0; left--) {
            texts.add(in.readUTF());
        }
        return texts;
    }
}
