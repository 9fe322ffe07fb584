package network.mycelium.repository.delta;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import network.mycelium.files.FileTrees;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.delta.jar.JarDelta;
import network.mycelium.repository.delta.jar.Workspace;
import network.mycelium.repository.provider.publish.RepositoryPublisher;
import network.mycelium.testkit.Metric;

/// How many times smaller than the bundle the download is, after a change of one class in each bundled component.
/// The class is that of median size. It gets a new method and a reordered constant pool, and the bundle gets a new
/// version. The peers are the chunks that a node downloads without deltas, and `xdelta3 -9` on the jars.
public final class DeltaBench {
    private final Path work = Files.createTempDirectory("delta-bench");
    private final RepositoryPublisher publisher = new RepositoryPublisher(work);
    private final List<Metric> rows = new ArrayList<>();
    private final Metric median = new Metric("median of the components", "times");
    private final Metric creating = new Metric("creating a delta, CPU, median", "ms");
    private final Metric applying = new Metric("applying a delta, CPU, median", "ms");

    private DeltaBench() throws IOException {}

    public static void main(String[] args) throws Exception {
        var bench = new DeltaBench();
        try (Stream<Path> jars = Files.list(Path.of(System.getProperty("mycelium.dist"), "repository/bundles"))) {
            bench.publisher.generateKey(bench.work.resolve("key"));
            for (Path jar : jars.sorted().toList()) {
                bench.measure(Files.readAllBytes(jar));
            }
        } finally {
            FileTrees.delete(bench.work);
        }
        bench.rows.addAll(List.of(bench.median, bench.creating, bench.applying));
        Metric.print(bench.rows, List.of(args).contains("--json"));
    }

    private void measure(byte[] jar) throws Exception {
        Map<String, byte[]> before = TestJars.unzip(jar);
        var manifest = new Manifest(new ByteArrayInputStream(before.get(JarFile.MANIFEST_NAME)));
        if (!String.valueOf(manifest.getMainAttributes().getValue("Provide-Capability"))
                .contains("mycelium.component;")) {
            return;
        }
        Map<String, byte[]> after = new LinkedHashMap<>(before);
        changeOneClass(after);
        manifest.getMainAttributes().putValue("Bundle-Version", "99.0.1");
        var text = new ByteArrayOutputStream();
        manifest.write(text);
        after.put(JarFile.MANIFEST_NAME, text.toByteArray());
        // One writer for both versions, as in a reproducible build.
        byte[] base = TestJars.zip(before, 6);
        byte[] target = TestJars.zip(after, 6);

        String name = manifest.getMainAttributes().getValue("Bundle-SymbolicName");
        var row = new Metric(
                "%s, %d KB".formatted(name.replaceAll("network.mycelium.|;.*", ""), target.length / 1000), "times");
        rows.add(row);
        double size = target.length;
        double ours = size / deltaBytes(base, target);
        double chunks = size / chunkBytes(base, target);
        double xdelta = Xdelta.isInstalled() ? size / Xdelta.run(work, base, target, "-e", "-9").length : Double.NaN;
        for (Metric metric : List.of(row, median)) {
            metric.ours(ours);
            metric.peer("chunks", chunks);
            metric.peer("xdelta3", xdelta);
        }
    }

    private static void changeOneClass(Map<String, byte[]> entries) {
        List<String> classes = entries.keySet().stream()
                .filter(name -> name.startsWith("network/mycelium/") && name.endsWith(".class"))
                .sorted(Comparator.comparingInt(name -> entries.get(name).length))
                .toList();
        ClassFile files =
                ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL, ClassFile.StackMapsOption.DROP_STACK_MAPS);
        entries.compute(classes.get(classes.size() / 2), (_, bytes) -> {
            ClassModel model = files.parse(bytes);
            return files.transformClass(
                    model,
                    ClassTransform.endHandler(builder -> builder.withMethodBody(
                            "describeChange",
                            MethodTypeDesc.of(ConstantDescs.CD_String),
                            ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                            code -> code.loadConstant("This text is new in this version.")
                                    .areturn())));
        });
    }

    private long deltaBytes(byte[] base, byte[] target) throws IOException {
        Path delta = work.resolve("delta");
        try (var workspace = new Workspace(work)) {
            double start = cpuMillis();
            if (!JarDelta.create(ByteBuffer.wrap(base), ByteBuffer.wrap(target), delta, workspace)) {
                throw new IOException("the delta does not give its target");
            }
            double created = cpuMillis();
            try (InputStream in = Files.newInputStream(delta)) {
                JarDelta.apply(ByteBuffer.wrap(base), in, OutputStream.nullOutputStream(), target.length, workspace);
            }
            creating.ours(created - start);
            applying.ours(cpuMillis() - created);
        }
        return Files.size(delta);
    }

    private long chunkBytes(byte[] base, byte[] target) throws IOException, RepositoryException {
        List<BundleRef> both = publisher.publish(
                work.resolve("repository" + rows.size()),
                work.resolve("key"),
                List.of(Files.write(work.resolve("base.jar"), base), Files.write(work.resolve("target.jar"), target)));
        return both.getLast().chunks().stream()
                .filter(chunk -> !both.getFirst().chunks().contains(chunk))
                .mapToLong(BundleRef.Chunk::size)
                .sum();
    }

    private static double cpuMillis() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e6;
    }
}
