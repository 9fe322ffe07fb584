package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.stream.IntStream;

/// Stores series on a node by Prometheus's remote write.
public final class PushedSamples {
    private static final int SNAPPY_LITERAL_WITH_32_BIT_LENGTH = 63 << 2;

    private interface Fields {
        void write(CodedOutputStream out) throws IOException;
    }

    private PushedSamples() {}

    /// Stores a series that has grown by 1 each second for the last minute, from 0.
    ///
    /// @param labels names and values in turn
    static void ramp(HttpAccess http, String... labels) throws Exception {
        long start = System.currentTimeMillis() - 60_000;
        push(http, start, IntStream.rangeClosed(0, 60).asDoubleStream().toArray(), labels);
    }

    /// Stores one sample for each second.
    ///
    /// @param start the time of the first, in milliseconds since 1970
    /// @param labels names and values in turn
    public static void push(HttpAccess http, long start, double[] values, String... labels) throws Exception {
        ByteString series = message(out -> {
            for (int i = 0; i < labels.length; i += 2) {
                out.writeBytes(1, label(labels[i], labels[i + 1]));
            }
            for (int second = 0; second < values.length; second++) {
                out.writeBytes(2, sample(start + 1000L * second, values[second]));
            }
        });
        ByteString request = message(out -> out.writeBytes(1, series));
        ByteString snappy = message(out -> {
            out.writeUInt32NoTag(request.size());
            out.writeRawByte(SNAPPY_LITERAL_WITH_32_BIT_LENGTH);
            out.writeFixed32NoTag(request.size() - 1);
            out.writeRawBytes(request);
        });
        try (var client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(
                    HttpRequest.newBuilder(http.root().resolve("/api/v1/prometheus/write"))
                            .header("Authorization", "Bearer " + http.token())
                            .header("Content-Type", "application/x-protobuf")
                            .header("Content-Encoding", "snappy")
                            .POST(HttpRequest.BodyPublishers.ofByteArray(snappy.toByteArray()))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
        }
    }

    private static ByteString label(String name, String value) throws IOException {
        return message(out -> {
            out.writeString(1, name);
            out.writeString(2, value);
        });
    }

    private static ByteString sample(long time, double value) throws IOException {
        return message(out -> {
            out.writeDouble(1, value);
            out.writeInt64(2, time);
        });
    }

    private static ByteString message(Fields fields) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        fields.write(out);
        out.flush();
        return bytes.toByteString();
    }
}
