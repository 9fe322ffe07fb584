package network.mycelium.bench.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.SplittableRandom;

/// An exporter on loopback whose gauges change at every scrape.
final class GaugeExporter implements AutoCloseable {
    private final HttpServer server;
    private volatile int gauges;

    GaugeExporter() throws IOException {
        var random = new SplittableRandom(1);
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                var text = new StringBuilder("# TYPE queue_length gauge\n");
                for (int i = 0; i < gauges; i++) {
                    text.append("queue_length{queue=\"q%d\"} %d\n".formatted(i, random.nextInt(100)));
                }
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(text.toString().getBytes(UTF_8));
            }
        });
        server.start();
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    void serve(int count) {
        gauges = count;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
