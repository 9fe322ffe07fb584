package network.mycelium.repository.delta.jar;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.repository.delta.vcdiff.Varint;

/// A range of a file that is inflated, or compressed again.
///
/// @param gap the bytes between the previous span and this one
/// @param level of the compression; 0 for a span of the base
record Span(int gap, int length, int level) {
    /// As many as a jar has entries.
    private static final int MAX_SPANS = 65_535;

    static void write(List<Span> spans, OutputStream out) throws IOException {
        Varint.write(out, spans.size());
        for (Span span : spans) {
            Varint.write(out, span.gap);
            Varint.write(out, span.length);
            out.write(span.level);
        }
    }

    static List<Span> read(InputStream in) throws IOException {
        int count = Varint.read(in);
        if (count > MAX_SPANS) {
            throw new IOException("the delta names more than %d entries".formatted(MAX_SPANS));
        }
        List<Span> spans = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            var span = new Span(Varint.read(in), Varint.read(in), Varint.readByte(in));
            if (span.level > 9 || span.length == 0) {
                throw new IOException("the delta names an invalid entry");
            }
            spans.add(span);
        }
        return spans;
    }
}
