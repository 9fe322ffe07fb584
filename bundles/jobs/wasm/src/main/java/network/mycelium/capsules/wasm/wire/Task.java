package network.mycelium.capsules.wasm.wire;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/// One run of a worker's module.
///
/// @param arguments with the program's name
/// @param environment entries of the form `NAME=VALUE`
public record Task(
        List<String> arguments,
        List<String> environment,
        String seed,
        long memoryBytes,
        long fuel,
        long outputBytes,
        long fileBytes) {
    /// The frames that a program may have on its stack.
    public static final int MAX_DEPTH = 50_000;

    /// Writes the task.
    public void write(DataOutputStream out) throws IOException {
        Frames.writeTexts(out, arguments);
        Frames.writeTexts(out, environment);
        Frames.writeText(out, seed);
        out.writeLong(memoryBytes);
        out.writeLong(fuel);
        out.writeLong(outputBytes);
        out.writeLong(fileBytes);
    }

    /// Reads what [#write] wrote.
    public static Task read(DataInputStream in) throws IOException {
        return new Task(
                Frames.readTexts(in),
                Frames.readTexts(in),
                Frames.readText(in),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong());
    }
}
