package network.mycelium.containers.provider.command;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/// A serial console ends its lines with CR LF, and the shell would show each CR as an escape sequence.
final class WithoutCarriageReturns extends FilterOutputStream {
    WithoutCarriageReturns(OutputStream out) {
        super(out);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        var kept = new ByteArrayOutputStream(length);
        for (int i = offset; i < offset + length; i++) {
            if (bytes[i] != '\r') {
                kept.write(bytes[i]);
            }
        }
        kept.writeTo(out);
    }
}
