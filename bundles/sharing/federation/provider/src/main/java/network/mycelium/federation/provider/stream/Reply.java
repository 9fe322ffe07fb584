package network.mycelium.federation.provider.stream;

import static network.mycelium.support.protobuf.ProtoValues.constant;

import java.io.IOException;
import java.io.InputStream;
import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.Parsers;
import network.mycelium.federation.core.proto.Wire;

/// Whether a request is admitted.
///
/// @param reason empty for [#OK]
public record Reply(Code code, String reason) {
    public static final Reply OK = new Reply(Code.OK, "");
    public static final int MAX_BYTES = 2 << 10;

    /// The outcome of a request.
    public enum Code {
        OK,
        /// Another bridge or a later attempt may succeed.
        UNAVAILABLE,
        /// The agreement does not allow it.
        REFUSED
    }

    public Reply {
        reason = Names.printable(reason);
    }

    public static Reply of(IOException failure) {
        return new Reply(
                failure instanceof RefusedException ? Code.REFUSED : Code.UNAVAILABLE,
                String.valueOf(failure.getMessage()));
    }

    /// Reads a reply, and returns if it is [#OK].
    ///
    /// @throws IOException what [#failure] returns, or an error of the stream
    public static void expect(InputStream in) throws IOException {
        Reply reply = Frames.read(in, MAX_BYTES, Reply::parse);
        if (reply.code != Code.OK) {
            throw reply.failure();
        }
    }

    public IOException failure() {
        return code == Code.REFUSED ? new RefusedException(reason) : new UnavailableException(reason);
    }

    public byte[] toBytes() {
        return toWire().toByteArray();
    }

    public Wire.Reply toWire() {
        return Wire.Reply.newBuilder()
                .setCodeValue(code.ordinal())
                .setReason(reason)
                .build();
    }

    public static Reply parse(byte[] bytes) {
        return from(Parsers.REPLY.parse(bytes));
    }

    public static Reply from(Wire.Reply in) {
        return new Reply(constant("code", Code.values(), in.getCodeValue()), in.getReason());
    }
}
