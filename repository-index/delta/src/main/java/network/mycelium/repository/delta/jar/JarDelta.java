package network.mycelium.repository.delta.jar;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import network.mycelium.repository.delta.jar.ZipEntries.Entry;
import network.mycelium.repository.delta.vcdiff.VcdiffDecoder;
import network.mycelium.repository.delta.vcdiff.VcdiffEncoder;

/// Creates and applies the delta between two jars.
public final class JarDelta {
    /// The most bytes of a jar whose changed entries are inflated.
    static final long MAX_EXPANDED = 256L << 20;

    static final byte[] MAGIC = {'M', 'Y', 'D', 1};

    private JarDelta() {}

    /// Writes a delta, and checks that it gives the target.
    ///
    /// @return false if it does not, or if a jar expands beyond the limit
    public static boolean create(ByteBuffer base, ByteBuffer target, Path delta, Workspace workspace)
            throws IOException {
        List<Entry> before = ZipEntries.deflated(base);
        List<Entry> after = ZipEntries.deflated(target);
        List<Span> inflated = baseSpans(base, changed(before, after));
        List<Span> compressed = new ArrayList<>();
        try {
            ByteBuffer from = workspace.write(MAX_EXPANDED, out -> expand(base, inflated, out));
            ByteBuffer to = workspace.write(
                    MAX_EXPANDED, out -> compressed.addAll(expandTarget(target, changed(after, before), out)));
            try (var out = new BufferedOutputStream(new BestGzip(Files.newOutputStream(delta)))) {
                out.write(MAGIC);
                Span.write(inflated, out);
                Span.write(compressed, out);
                VcdiffEncoder.encode(from, to, out);
            }
            var comparison = new Deflation.Comparison(target);
            try (InputStream in = Files.newInputStream(delta)) {
                apply(base, in, comparison, target.limit(), workspace);
            }
            return comparison.isComplete();
        } catch (LimitedOutput.ExceededException | ZipException e) {
            return false;
        }
    }

    /// Writes the target. The caller verifies it.
    ///
    /// @param limit the most bytes that the target may have
    /// @throws IOException if the delta is damaged, does not fit the base, or exceeds a limit
    public static void apply(ByteBuffer base, InputStream delta, OutputStream target, long limit, Workspace workspace)
            throws IOException {
        try (var in = new BufferedInputStream(new GZIPInputStream(delta))) {
            if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
                throw new IOException("the delta has an unknown format");
            }
            List<Span> inflated = Span.read(in);
            try (var out = new Recompressor(Span.read(in), new LimitedOutput(target, limit))) {
                ByteBuffer source = workspace.write(MAX_EXPANDED, file -> expand(base, inflated, file));
                VcdiffDecoder.decode(source, in, out, MAX_EXPANDED);
                out.finish();
            }
        }
    }

    /// Entries that both jars have stay compressed: they are copied as they are.
    private static List<Entry> changed(List<Entry> entries, List<Entry> others) {
        Set<Long> shared = others.stream().map(Entry::fingerprint).collect(Collectors.toSet());
        return entries.stream()
                .filter(entry -> !shared.contains(entry.fingerprint()))
                .toList();
    }

    private static List<Span> baseSpans(ByteBuffer base, List<Entry> entries) throws IOException {
        List<Span> spans = new ArrayList<>();
        int position = 0;
        for (Entry entry : entries) {
            if (Deflation.isValid(entry.in(base))) {
                spans.add(new Span(entry.offset() - position, entry.length(), 0));
                position = entry.offset() + entry.length();
            }
        }
        return spans;
    }

    private static void expand(ByteBuffer base, List<Span> spans, OutputStream out) throws IOException {
        int position = 0;
        for (Span span : spans) {
            if ((long) span.gap() + span.length() > base.limit() - position) {
                throw new IOException("the delta names an entry beyond the end of its base");
            }
            copy(base.slice(position, span.gap()), out);
            Deflation.inflate(base.slice(position + span.gap(), span.length()), out);
            position += span.gap() + span.length();
        }
        copy(base.slice(position, base.limit() - position), out);
    }

    /// Inflates those of the entries that can be compressed to the same bytes again.
    private static List<Span> expandTarget(ByteBuffer target, List<Entry> entries, OutputStream out)
            throws IOException {
        List<Span> spans = new ArrayList<>();
        int position = 0;
        for (Entry entry : entries) {
            // A CRC of 0 marks the empty entries, and inflating those gains nothing.
            OptionalInt level = entry.crc() == 0 ? OptionalInt.empty() : Deflation.level(entry.in(target));
            if (level.isPresent()) {
                int gap = entry.offset() - position;
                copy(target.slice(position, gap), out);
                spans.add(new Span(gap, (int) Deflation.inflate(entry.in(target), out), level.getAsInt()));
                position = entry.offset() + entry.length();
            }
        }
        copy(target.slice(position, target.limit() - position), out);
        return spans;
    }

    private static void copy(ByteBuffer bytes, OutputStream out) throws IOException {
        Channels.newChannel(out).write(bytes);
    }

    private static final class BestGzip extends GZIPOutputStream {
        BestGzip(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }
}
