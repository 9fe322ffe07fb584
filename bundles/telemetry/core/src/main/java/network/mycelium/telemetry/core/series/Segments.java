package network.mycelium.telemetry.core.series;

import com.google.protobuf.UnsafeByteOperations;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.telemetry.core.wire.ReplicaPosition;
import network.mycelium.telemetry.core.wire.Segment;
import network.mycelium.telemetry.core.wire.SegmentSummary;
import network.mycelium.telemetry.series.Labels;

/// Packs chunks into segments. A segment contains its own labels, so damage to one affects no other.
public final class Segments {
    /// The most bytes of an uncompressed segment.
    private static final int MAX_BYTES = 4 << 20;

    private static final StrictParser<Segment> PARSER = new StrictParser<>(Segment.getDescriptor(), Segment.parser())
            .limit(Segment.getDescriptor(), "symbols", 1 << 18)
            .limit(Segment.getDescriptor(), "parts", 1 << 16)
            .limit(Segment.getDescriptor(), "positions", 1 << 14);

    /// The content of a segment.
    public record Content(List<Chunk> chunks, Map<String, ReplicaPosition> positions) {}

    private Segments() {}

    /// Divides chunks into groups of about a size, and keeps their order.
    public static List<List<Chunk>> divide(List<Chunk> chunks, int bytes) {
        List<List<Chunk>> groups = new ArrayList<>();
        Set<String> symbols = new HashSet<>();
        int start = 0;
        int size = 0;
        for (int i = 0; i < chunks.size(); i++) {
            Labels labels = chunks.get(i).labels();
            size += chunks.get(i).bytes();
            for (int label = 0; label < labels.size(); label++) {
                size += symbols.add(labels.name(label)) ? labels.name(label).length() : 0;
                size += symbols.add(labels.value(label)) ? labels.value(label).length() : 0;
            }
            if (size >= bytes || i == chunks.size() - 1) {
                groups.add(chunks.subList(start, i + 1));
                symbols.clear();
                start = i + 1;
                size = 0;
            }
        }
        return groups;
    }

    /// Encodes any number of chunks. The last segment holds the positions.
    public static List<byte[]> encodeAll(List<Chunk> chunks, Map<String, ReplicaPosition> positions) {
        List<List<Chunk>> groups = divide(chunks, 512 << 10);
        List<byte[]> segments = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            segments.add(encode(groups.get(i), i == groups.size() - 1 ? positions : Map.of()));
        }
        return segments;
    }

    /// Encodes a group of [#divide].
    public static byte[] encode(List<Chunk> chunks, Map<String, ReplicaPosition> positions) {
        Segment.Builder segment = Segment.newBuilder().putAllPositions(positions);
        Map<String, Integer> symbols = new HashMap<>();
        Function<String, Integer> add = symbol -> segment.addSymbols(symbol).getSymbolsCount() - 1;
        for (Chunk chunk : chunks) {
            Segment.Part.Builder part = Segment.Part.newBuilder()
                    .setFirstTime(chunk.firstTime())
                    .setSpan(chunk.lastTime() - chunk.firstTime())
                    .setCount(chunk.count())
                    .setSamples(UnsafeByteOperations.unsafeWrap(chunk.bits()));
            for (int i = 0; i < chunk.labels().size(); i++) {
                part.addLabels(symbols.computeIfAbsent(chunk.labels().name(i), add));
                part.addLabels(symbols.computeIfAbsent(chunk.labels().value(i), add));
            }
            segment.addParts(part);
        }
        var bytes = new ByteArrayOutputStream();
        try (var deflater = new Deflater(Deflater.BEST_SPEED);
                var out = new DeflaterOutputStream(bytes, deflater, 8192)) {
            out.write(segment.build().toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot compress in memory", e);
        }
        return bytes.toByteArray();
    }

    /// @throws IllegalArgumentException if the bytes are not a segment
    public static Content decode(byte[] bytes) {
        Segment segment = PARSER.parse(inflate(bytes));
        List<Chunk> chunks = new ArrayList<>(segment.getPartsCount());
        for (Segment.Part part : segment.getPartsList()) {
            require(part.getLabelsCount() <= 2 * SampleCheck.MAX_LABELS + 8, "too many labels");
            String[] pairs = new String[part.getLabelsCount()];
            for (int i = 0; i < pairs.length; i++) {
                require(Integer.compareUnsigned(part.getLabels(i), segment.getSymbolsCount()) < 0, "an unknown symbol");
                pairs[i] = segment.getSymbols(part.getLabels(i));
            }
            int count = part.getCount();
            // Each sample takes at least two bits.
            require(
                    count >= 0
                            && count
                                    <= Math.min(
                                            Chunk.MAX_SAMPLES,
                                            4L * part.getSamples().size()),
                    "a wrong count");
            chunks.add(new Chunk(
                    Labels.of(pairs),
                    part.getFirstTime(),
                    part.getFirstTime() + part.getSpan(),
                    count,
                    part.getSamples().toByteArray()));
        }
        return new Content(chunks, segment.getPositionsMap());
    }

    private static byte[] inflate(byte[] bytes) {
        try (var in = new InflaterInputStream(new ByteArrayInputStream(bytes))) {
            byte[] inflated = in.readNBytes(MAX_BYTES + 1);
            require(inflated.length <= MAX_BYTES, "more than 4 MiB");
            return inflated;
        } catch (IOException e) {
            throw new IllegalArgumentException("A segment is not in the zlib format: " + e.getMessage(), e);
        }
    }

    private static void require(boolean condition, String fault) {
        if (!condition) {
            throw new IllegalArgumentException("A segment has " + fault + ".");
        }
    }

    /// What a query needs to know to skip a segment.
    public static SegmentSummary summary(List<Chunk> chunks, int bytes) {
        List<String> metrics =
                chunks.stream().map(chunk -> chunk.labels().metric()).sorted().toList();
        return SegmentSummary.newBuilder()
                .setFirstTime(chunks.stream().mapToLong(Chunk::firstTime).min().orElseThrow())
                .setLastTime(chunks.stream().mapToLong(Chunk::lastTime).max().orElseThrow())
                .setFirstMetric(metrics.getFirst())
                .setLastMetric(metrics.getLast())
                .setSamples(chunks.stream().mapToLong(Chunk::count).sum())
                .setBytes(bytes)
                .build();
    }
}
