package network.mycelium.telemetry.provider.prometheus;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.airlift.compress.MalformedInputException;
import io.airlift.compress.snappy.SnappyDecompressor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import network.mycelium.telemetry.series.AppendResult;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.TimeSeries;

/// Stores one request of Prometheus's remote write 1.0, a `WriteRequest` compressed with Snappy.
///
/// It decodes the fields directly and stores them in batches, since generated messages would hold each label of the
/// request as an object at once.
final class RemoteWrite {
    static final int MAX_COMPRESSED = 4 << 20;
    static final int MAX_DECOMPRESSED = 8 << 20;
    static final int MAX_LABELS = 128;
    private static final int MAX_SERIES_SAMPLES = 1 << 18;
    private static final int BATCH = 2000;

    // The tags of WriteRequest, TimeSeries, Label and Sample: the field's number and its wire type.
    private static final int SERIES = (1 << 3) | 2;
    private static final int LABEL = (1 << 3) | 2;
    private static final int SAMPLE = (2 << 3) | 2;
    private static final int HISTOGRAM = (4 << 3) | 2;
    private static final int LABEL_NAME = (1 << 3) | 2;
    private static final int LABEL_VALUE = (2 << 3) | 2;
    private static final int SAMPLE_VALUE = (1 << 3) | 1;
    private static final int SAMPLE_TIME = 2 << 3;

    private final TimeSeries store;
    private final List<Sample> batch = new ArrayList<>();
    private int appended;
    private int stored;
    private int refused;
    private String reason = "";

    // The series being read. Its labels may come after its samples.
    private final String[] pairs = new String[2 * MAX_LABELS];
    private int labelCount;
    private long[] times = new long[1];
    private double[] values = new double[1];
    private int sampleCount;

    RemoteWrite(TimeSeries store) {
        this.store = store;
    }

    /// A sender of version 2 falls back to version 1 after the status 415.
    ///
    /// @param type the header `Content-Type`, or null
    /// @param encoding the header `Content-Encoding`, or null
    static void checkFormat(String type, String encoding) {
        if (type != null
                && !type.matches("(?i)application/x-protobuf\\s*(;\\s*proto=\"?prometheus\\.WriteRequest\"?\\s*)?")) {
            throw new RequestRefusal(
                    415, "This node takes remote write 1.0: application/x-protobuf with prometheus.WriteRequest.");
        }
        if (encoding != null && !encoding.equalsIgnoreCase("snappy")) {
            throw new RequestRefusal(415, "This node takes only the content encoding snappy.");
        }
    }

    /// Returns once all samples are on the disk.
    ///
    /// @throws Refusal with 4xx if the sender should not try again, and with 503 if it should
    void store(byte[] compressed) {
        CodedInputStream in = CodedInputStream.newInstance(decompress(compressed));
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == SERIES) {
                    series(in);
                } else {
                    skip(in, tag);
                }
            }
            flush();
            // Also before a refusal, since the sender then forgets the samples that were stored.
            if (appended > 0) {
                store.sync();
            }
        } catch (IOException e) {
            throw new RequestRefusal(
                    400, "The body is not a valid WriteRequest of remote write 1.0: " + e.getMessage(), e);
        } catch (IllegalStateException e) {
            throw new RequestRefusal(503, "The node cannot store samples now: " + e.getMessage(), e);
        }
        if (refused > 0) {
            throw new RequestRefusal(400, "Samples stored: %s, refused: %s. %s".formatted(stored, refused, reason));
        }
    }

    private static byte[] decompress(byte[] compressed) {
        try {
            int size = SnappyDecompressor.getUncompressedLength(compressed, 0);
            if (size < 0 || size > MAX_DECOMPRESSED) {
                throw new RequestRefusal(
                        413,
                        "The body exceeds the limit of %s MiB after decompression. Lower max_samples_per_send."
                                .formatted(MAX_DECOMPRESSED >> 20));
            }
            byte[] plain = new byte[size];
            new SnappyDecompressor().decompress(compressed, 0, compressed.length, plain, 0, size);
            return plain;
        } catch (MalformedInputException | IllegalArgumentException e) {
            throw new RequestRefusal(400, "The body is not in Snappy's block format.", e);
        }
    }

    private static void skip(CodedInputStream in, int tag) throws IOException {
        // The types 3 and 4 are groups, which nest and which remote write does not use.
        if ((tag & 7) == 3 || (tag & 7) == 4 || !in.skipField(tag)) {
            throw new InvalidProtocolBufferException("It has a group.");
        }
    }

    private void series(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        labelCount = 0;
        sampleCount = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case LABEL -> label(in);
                case SAMPLE -> sample(in);
                case HISTOGRAM -> {
                    skip(in, tag);
                    refuse(1, "Native histograms are not supported. Turn send_native_histograms off.");
                }
                default -> skip(in, tag);
            }
        }
        in.popLimit(outer);
        labels().ifPresent(labels -> {
            for (int i = 0; i < sampleCount; i++) {
                batch.add(new Sample(labels, times[i], values[i]));
                if (batch.size() == BATCH) {
                    flush();
                }
            }
        });
    }

    private Optional<Labels> labels() {
        if (labelCount > MAX_LABELS) {
            refuse(sampleCount, "A series exceeds the limit of " + MAX_LABELS + " labels.");
            return Optional.empty();
        }
        try {
            return Optional.of(Labels.of(Arrays.copyOf(pairs, 2 * labelCount)));
        } catch (IllegalArgumentException e) {
            refuse(sampleCount, e.getMessage());
            return Optional.empty();
        }
    }

    private void label(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        String name = "";
        String value = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case LABEL_NAME -> name = in.readStringRequireUtf8();
                case LABEL_VALUE -> value = in.readStringRequireUtf8();
                default -> skip(in, tag);
            }
        }
        in.popLimit(outer);
        if (labelCount < MAX_LABELS) {
            pairs[2 * labelCount] = name;
            pairs[2 * labelCount + 1] = value;
        }
        labelCount++;
    }

    private void sample(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        if (sampleCount == times.length) {
            if (sampleCount >= MAX_SERIES_SAMPLES) {
                throw new RequestRefusal(
                        413, "A series exceeds the limit of " + MAX_SERIES_SAMPLES + " samples in a request.");
            }
            times = Arrays.copyOf(times, 2 * sampleCount);
            values = Arrays.copyOf(values, 2 * sampleCount);
        }
        times[sampleCount] = 0;
        values[sampleCount] = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case SAMPLE_VALUE -> values[sampleCount] = in.readDouble();
                case SAMPLE_TIME -> times[sampleCount] = in.readInt64();
                default -> skip(in, tag);
            }
        }
        in.popLimit(outer);
        sampleCount++;
    }

    private void flush() {
        if (!batch.isEmpty()) {
            AppendResult result = store.append(List.copyOf(batch));
            appended += batch.size();
            stored += result.stored();
            refuse(result.refused(), result.reason());
            batch.clear();
        }
    }

    private void refuse(int samples, String why) {
        reason = refused == 0 ? why : reason;
        refused += samples;
    }
}
