package network.mycelium.bench.telemetry;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.airlift.compress.snappy.SnappyCompressor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;

/// Generates the remote write requests of one shard of a Prometheus that scrapes hosts. The same arguments give the
/// same bytes. The series are modelled on node_exporter's: 40 CPU counters and 40 other series for each host.
final class ScrapedHosts {
    static final int CPU_SERIES = 40;
    static final int SERIES = 2 * CPU_SERIES;
    static final long INTERVAL = 15_000;

    /// The default `max_samples_per_send` of Prometheus 3.
    private static final int BATCH = 2000;

    private static final List<String> MODES =
            List.of("idle", "user", "system", "iowait", "softirq", "irq", "nice", "steal");
    /// The most hundredths of a second that each mode gains between two scrapes.
    private static final int[] TICKS = {1500, 400, 120, 6, 4, 0, 0, 0};

    private final Random random;
    private final List<List<Generated>> hosts = new ArrayList<>();
    private long time;

    private static final class Generated {
        final ByteString labels;
        final DoubleUnaryOperator next;
        double value;

        Generated(ByteString labels, double value, DoubleUnaryOperator next) {
            this.labels = labels;
            this.value = value;
            this.next = next;
        }
    }

    ScrapedHosts(List<Integer> numbers, long start) throws IOException {
        random = new Random(numbers.hashCode());
        time = start;
        for (int number : numbers) {
            hosts.add(new ArrayList<>());
            host("host-" + number);
        }
    }

    private void host(String host) throws IOException {
        for (int i = 0; i < CPU_SERIES; i++) {
            int ticks = TICKS[i % TICKS.length];
            add(
                    Map.of(
                            "__name__",
                            "node_cpu_seconds_total",
                            "cpu",
                            "" + i / MODES.size(),
                            "mode",
                            MODES.get(i % MODES.size())),
                    host,
                    ticks * (500 + random.nextInt(500)),
                    value -> (Math.round(value * 100) + ticks - random.nextInt(ticks / 2 + 1)) / 100.0);
        }
        for (int i = 0; i < 4; i++) {
            String id = Integer.toString(i);
            add(
                    Map.of("__name__", "node_network_receive_bytes_total", "device", "eth" + id),
                    host,
                    4e10,
                    value -> value + random.nextInt(3_000_000));
            add(
                    Map.of("__name__", "node_disk_reads_completed_total", "device", "nvme" + id),
                    host,
                    7e5,
                    value -> value + Math.max(0, random.nextInt(60) - 40));
            add(
                    Map.of("__name__", "node_filesystem_avail_bytes", "mountpoint", "/data" + id),
                    host,
                    0x1p36,
                    value -> value - 4096 * Math.max(0, random.nextInt(40) - 30));
            add(
                    Map.of("__name__", "node_memory_numa_MemFree", "numa", id),
                    host,
                    0x1p32,
                    value -> value + 4096 * (random.nextInt(501) - 250));
            add(
                    Map.of("__name__", "node_hwmon_temp_celsius", "sensor", "temp" + id),
                    host,
                    45,
                    value -> value + (random.nextInt(3) - 1) / 8.0);
            for (String constant :
                    List.of("up", "mtu_bytes", "speed_bytes", "receive_errs_total", "transmit_errs_total")) {
                add(
                        Map.of("__name__", "node_network_" + constant, "device", "eth" + id),
                        host,
                        constant.contains("errs") ? 0 : 1500,
                        value -> value);
            }
        }
    }

    private void add(Map<String, String> own, String host, double value, DoubleUnaryOperator next) throws IOException {
        Map<String, String> labels = new TreeMap<>(own);
        labels.putAll(Map.of("job", "node", "instance", host + ".example.org:9100"));
        ByteString.Output bytes = ByteString.newOutput();
        var out = CodedOutputStream.newInstance(bytes);
        for (Map.Entry<String, String> label : labels.entrySet()) {
            out.writeTag(1, 2);
            out.writeUInt32NoTag(CodedOutputStream.computeStringSize(1, label.getKey())
                    + CodedOutputStream.computeStringSize(2, label.getValue()));
            out.writeString(1, label.getKey());
            out.writeString(2, label.getValue());
        }
        out.flush();
        hosts.getLast().add(new Generated(bytes.toByteString(), value, next));
    }

    /// The requests for the next scrapes. As in Prometheus, each sample carries its own labels.
    List<byte[]> requests(int scrapes) throws IOException {
        List<byte[]> requests = new ArrayList<>();
        var plain = new ByteArrayOutputStream();
        var out = CodedOutputStream.newInstance(plain);
        int left = scrapes * hosts.size() * SERIES;
        int batched = 0;
        for (int scrape = 0; scrape < scrapes; scrape++) {
            time += INTERVAL;
            for (List<Generated> host : hosts) {
                // One scrape in ten starts a few milliseconds late.
                long scraped = time + (random.nextInt(10) == 0 ? 3 + random.nextInt(8) : 0);
                for (Generated series : host) {
                    sample(out, series, scraped);
                    if (--left == 0 || ++batched % BATCH == 0) {
                        out.flush();
                        requests.add(compress(plain.toByteArray()));
                        plain.reset();
                    }
                }
            }
        }
        return requests;
    }

    private static void sample(CodedOutputStream out, Generated series, long time) throws IOException {
        series.value = series.next.applyAsDouble(series.value);
        int size = CodedOutputStream.computeDoubleSize(1, series.value) + CodedOutputStream.computeInt64Size(2, time);
        out.writeTag(1, 2);
        out.writeUInt32NoTag(series.labels.size() + 2 + size);
        out.writeRawBytes(series.labels);
        out.writeTag(2, 2);
        out.writeUInt32NoTag(size);
        out.writeDouble(1, series.value);
        out.writeInt64(2, time);
    }

    private static byte[] compress(byte[] plain) {
        var snappy = new SnappyCompressor();
        byte[] packed = new byte[snappy.maxCompressedLength(plain.length)];
        return Arrays.copyOf(packed, snappy.compress(plain, 0, plain.length, packed, 0, packed.length));
    }
}
