package network.mycelium.telemetry.provider.collect;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.GZIPInputStream;
import network.mycelium.support.web.CheckedInput;
import network.mycelium.support.web.WebClient;
import network.mycelium.support.web.WebRequest;
import network.mycelium.support.web.WebResponse;
import network.mycelium.telemetry.core.exposition.Exposition;
import network.mycelium.telemetry.core.exposition.SeriesTable;

/// Reads an exporter once, within limits on time and size. It follows no redirect.
final class ExporterRequest {
    /// Applies before and after decompression.
    static final int MAX_MIB = 16;

    private static final WebClient CLIENT = WebClient.ofHost();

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
        // The caller limits the time of the whole request.
        var request = new WebRequest("GET", target.url(), Duration.ZERO)
                .withoutKeepAlive()
                .header("Accept", "text/plain;version=0.0.4,application/openmetrics-text;q=0.5")
                .header("Accept-Encoding", "gzip")
                .header(
                        "X-Prometheus-Scrape-Timeout-Seconds",
                        Double.toString(target.timeout().toMillis() / 1e3));
        try (WebResponse response = CLIENT.send(request)) {
            int status = response.status();
            if (status != 200) {
                throw new IOException(
                        "HTTP status " + status + (status / 100 == 3 ? "; redirects are not followed" : ""));
            }
            InputStream sent = limited(response.content());
            boolean packed =
                    "gzip".equalsIgnoreCase(response.header("Content-Encoding").orElse(""));
            try (InputStream body = packed ? limited(new GZIPInputStream(sent)) : sent) {
                var format =
                        Exposition.Format.of(response.header("Content-Type").orElse(""));
                Exposition.read(new InputStreamReader(body, StandardCharsets.UTF_8), format, table);
            }
        }
    }

    private static InputStream limited(InputStream in) {
        return new CheckedInput(in, (count, _) -> {
            if (count > MAX_MIB << 20) {
                throw new IOException("the response exceeds the limit of " + MAX_MIB + " MiB");
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
        });
    }
}
