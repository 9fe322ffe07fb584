package network.mycelium.capsules.provider.capsule;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.format.SignatureCheck;
import network.mycelium.capsules.core.senary.Senary;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.testkit.Metric;

/// Measures signing, verification, sync, queries and senary.
///
/// Arguments: a scratch directory; the checkout; optionally `--json`. pycose runs if `python3` finds the libraries of
/// `itests/peers/capsules`. `-Dcapsules=N` sets the size of the store that is queried.
public final class CapsuleBench {
    private static final int CAPSULES = Integer.getInteger("capsules", 1_000_000);
    private static final int ANCESTORS = 1000;
    private static final int BATCH = 10_000;
    private static final int RUNS = 3;

    private final Map<String, Metric> metrics = new LinkedHashMap<>();

    private CapsuleBench() {}

    public static void main(String[] arguments) throws Exception {
        Path scratch = Files.createTempDirectory(Path.of(arguments[0]), "capsules");
        var bench = new CapsuleBench();
        try (var members = new TestMembers(scratch)) {
            CapsuleNode oak = members.open("oak");
            Capsule result = bench.signAndSync(oak, members);
            bench.verify(result, Path.of(arguments[1]));
            bench.ancestors(members, result);
            bench.senary();
        } finally {
            try (Stream<Path> files = Files.walk(scratch)) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
        Metric.print(bench.metrics.values(), List.of(arguments).contains("--json"));
    }

    private Metric metric(String name, String unit) {
        return metrics.computeIfAbsent(name, _ -> new Metric(name, unit));
    }

    private static double secondsSince(long start) {
        return (double) (System.nanoTime() - start) / 1e9;
    }

    private static double cpuSeconds() {
        return (double) ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e9;
    }

    private Capsule signAndSync(CapsuleNode oak, TestMembers members) throws Exception {
        Capsule job = oak.capsules.sign(TestMembers.job(TestMembers.ACTION, 1), List.of());
        CapsuleNode elm = members.open("elm");
        Capsule result = job;
        for (int run = 0; run < RUNS; run++) {
            long start = System.nanoTime();
            for (int i = 0; i < BATCH; i++) {
                result = oak.capsules.sign(TestMembers.result(job, TestMembers.content(run + "/" + i)), List.of());
            }
            oak.capsules.sync();
            metric("results signed and stored", "1/s").ours(BATCH / secondsSince(start));
            start = System.nanoTime();
            long received = elm.sync.pull(oak.signers.self(), false).received;
            elm.capsules.sync();
            if (received < BATCH) {
                throw new IllegalStateException("Only %d capsules arrived".formatted(received));
            }
            metric("sync of 10,000 capsules, in memory", "s").ours(secondsSince(start));
        }
        return result;
    }

    private void verify(Capsule result, Path checkout) throws Exception {
        Metric metric = metric("capsules verified, a core", "1/s");
        SignatureCheck signatures = TestMembers.key("oak")::verify;
        byte[] encoded = result.encoded();
        for (int run = 0; run < RUNS; run++) {
            double start = cpuSeconds();
            for (int i = 0; i < BATCH; i++) {
                CapsuleCodec.verify(encoded, signatures);
            }
            metric.ours(BATCH / (cpuSeconds() - start));
            Process python = new ProcessBuilder(
                            "python3",
                            "itests/peers/capsules/check.py",
                            "rate",
                            HexFormat.of().formatHex(encoded),
                            "1")
                    .directory(checkout.toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String rate = new String(python.getInputStream().readAllBytes(), UTF_8);
            if (python.waitFor() == 0) {
                metric.peer("pycose", Double.parseDouble(rate.strip()));
            }
        }
    }

    /// Fills a store with interleaved histories, and queries each of a few once, after a restart.
    private void ancestors(TestMembers members, Capsule sample) throws Exception {
        // The store checks no signatures, and a million real ones would only prolong the preparation.
        byte[] signature = new byte[64];
        Envelopes signer = Fakes.of(Envelopes.class, Map.of("self", _ -> sample.signer(), "signCose", _ -> signature));
        CapsuleNode ash = members.open("ash");
        Cid[] heads = new Cid[CAPSULES / ANCESTORS];
        for (int i = 0; i < heads.length * (ANCESTORS + 1); i++) {
            int history = i % heads.length;
            List<Cid> parents = heads[history] == null ? List.of() : List.of(heads[history]);
            var header = new Capsule.Header(TestMembers.NETWORK, Instant.EPOCH, parents, Optional.empty());
            Capsule capsule = CapsuleCodec.sign(signer, header, TestMembers.version("file" + history, "" + i));
            ash.store.put(capsule, false);
            heads[history] = capsule.id();
        }
        members.stop("ash");
        Lineage lineage = members.open("ash").lineage;
        for (int history = 0; history < Math.min(21, heads.length); history++) {
            long start = System.nanoTime();
            double cpu = cpuSeconds();
            int found = lineage.ancestors(heads[history], Integer.MAX_VALUE).size();
            metric("1,000 ancestors, CPU time", "ms").ours((cpuSeconds() - cpu) * 1e3);
            metric(String.format(Locale.ROOT, "1,000 ancestors among %,d", CAPSULES), "ms")
                    .ours(secondsSince(start) * 1e3);
            if (found != ANCESTORS) {
                throw new IllegalStateException("Found %d ancestors".formatted(found));
            }
        }
    }

    private void senary() throws IOException {
        byte[] bytes = new byte[2_000_000];
        new Random(1).nextBytes(bytes);
        byte[] digits = Senary.encode(bytes).getBytes(US_ASCII);
        for (int run = 0; run < 31; run++) {
            double start = cpuSeconds();
            Senary.encode(new ByteArrayInputStream(bytes), OutputStream.nullOutputStream());
            metric("senary encoded, a core", "MB/s").ours(bytes.length / 1e6 / (cpuSeconds() - start));
            start = cpuSeconds();
            Senary.decode(new ByteArrayInputStream(digits), OutputStream.nullOutputStream());
            metric("senary decoded, a core", "MB/s").ours(bytes.length / 1e6 / (cpuSeconds() - start));
        }
    }
}
