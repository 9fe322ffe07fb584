package network.mycelium.capsules.wasm.wire;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/// How a [Task] ended.
///
/// @param exitCode for [Cause#EXIT]
/// @param trap the engine's message for [Cause#TRAP]
public record Ending(Cause cause, int exitCode, String trap, long fuel, long memoryBytes) {
    /// Writes the ending.
    public void write(DataOutputStream out) throws IOException {
        Frames.writeText(out, cause.name());
        out.writeByte(exitCode);
        Frames.writeText(out, trap);
        out.writeLong(fuel);
        out.writeLong(memoryBytes);
    }

    /// Reads what [#write] wrote.
    public static Ending read(DataInputStream in) throws IOException {
        return new Ending(
                Cause.valueOf(Frames.readText(in)),
                in.readUnsignedByte(),
                Frames.readText(in),
                in.readLong(),
                in.readLong());
    }
}
