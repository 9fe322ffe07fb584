package network.mycelium.telemetry.provider.collect;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.GZIPInputStream;
import network.mycelium.telemetry.core.exposition.Exposition;
import network.mycelium.telemetry.core.exposition.SeriesTable;

/// Reads an exporter once, within limits on time and size. It contacts no address but that of the target.
final class ExporterRequest {
    /// Applies before and after decompression.
    static final int MAX_MIB = 16;

    private ExporterRequest() {}

    /// @throws IOException with a reason for users; the table may then hold a part of the response
    static void read(ScrapeTarget target, SeriesTable table) throws IOException, InterruptedException {
        // Interrupting a virtual thread closes its socket. That also ends a response that trickles.
        var threads = Thread.ofVirtual().name("telemetry-scrape-request").factory();
        try (ExecutorService executor = Executors.newThreadPerTaskExecutor(threads)) {
            Future<Void> request = executor.submit(() -> {
                exchange(target, table);
                return null;
            });
            try {
                request.get(target.timeout().toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                throw new IOException(
                        "no complete response within the timeout of %d ms"
                                .formatted(target.timeout().toMillis()),
                        e);
            } catch (ExecutionException e) {
                throw new IOException(reason(e.getCause()), e);
            } finally {
                request.cancel(true);
            }
        }
    }

    private static String reason(Throwable failure) {
        if (failure.getCause() instanceof SeriesTable.LimitException) {
            return failure.getMessage() + "; raise --max-samples";
        }
        return failure instanceof UnknownHostException
                ? "unknown host " + failure.getMessage()
                : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }

    private static void exchange(ScrapeTarget target, SeriesTable table) throws IOException {
        var connection = (HttpURLConnection) target.url().toURL().openConnection(Proxy.NO_PROXY);
        try {
            connection.setInstanceFollowRedirects(false);
            connection.setUseCaches(false);
            connection.setRequestProperty("Accept", "text/plain;version=0.0.4,application/openmetrics-text;q=0.5");
            connection.setRequestProperty("Accept-Encoding", "gzip");
            // A kept connection would need a thread of the JDK that outlives this bundle.
            connection.setRequestProperty("Connection", "close");
            connection.setRequestProperty(
                    "X-Prometheus-Scrape-Timeout-Seconds",
                    Double.toString(target.timeout().toMillis() / 1e3));
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) {
                throw new IOException(
                        "HTTP status " + status + (status / 100 == 3 ? "; redirects are not followed" : ""));
            }
            var sent = new LimitedInput(connection.getInputStream());
            boolean packed = "gzip".equalsIgnoreCase(connection.getContentEncoding());
            try (InputStream body = packed ? new LimitedInput(new GZIPInputStream(sent)) : sent) {
                var format = Exposition.Format.of(Objects.requireNonNullElse(connection.getContentType(), ""));
                Exposition.read(new InputStreamReader(body, StandardCharsets.UTF_8), format, table);
            }
            // The JDK takes an early end for a regular one, and a number that is cut off still parses.
            if (!packed && sent.count < connection.getContentLengthLong()) {
                throw new IOException("the response is incomplete");
            }
        } finally {
            connection.disconnect();
        }
    }

    private static final class LimitedInput extends FilterInputStream {
        long count;

        LimitedInput(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            int value = in.read();
            add(value < 0 ? 0 : 1);
            return value;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int size = in.read(buffer, offset, length);
            add(Math.max(0, size));
            return size;
        }

        private void add(int bytes) throws IOException {
            count += bytes;
            if (count > MAX_MIB << 20) {
                throw new IOException("the response exceeds the limit of " + MAX_MIB + " MiB");
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
        }
    }
}
