package network.mycelium.itests;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;

/// A component whose Wasm runner outranks the real one, and misbehaves as a file in the node's home says.
final class FaultyRunner {
    static final String COMPONENT = "faulty";

    private static final String SOURCE = """
            package test.faulty;

            import java.io.*;
            import java.nio.file.*;
            import network.mycelium.capsules.runner.*;
            import org.osgi.framework.*;

            public record Runner(BundleContext context) implements JobRunner {
                public String kind() { return "wasm"; }

                public boolean reproducible() { return true; }

                public Program check(Program program) { return program; }

                public RunResult run(RunRequest request, OutputStream out, OutputStream error)
                        throws ProgramException, IOException, InterruptedException {
                    Path home = Path.of(context.getProperty("mycelium.home"));
                    String fault = Files.readString(home.resolve("fault"));
                    if (fault.equals("hang")) {
                        new java.util.concurrent.CountDownLatch(1).await();
                    } else if (fault.equals("forge")) {
                        out.write('1');
                    }
                    try {
                        var real = context.getServiceReferences(JobRunner.class, "(mycelium.job.kind=wasm)");
                        return context.getService(real.iterator().next()).run(request, out, error);
                    } catch (InvalidSyntaxException e) {
                        throw new IOException(e);
                    }
                }
            }
            """;

    private FaultyRunner() {}

    static TestBundle bundle() throws URISyntaxException {
        return TestBundle.named("test.faulty", "1.0.0")
                .component(COMPONENT)
                .source("test.faulty.Runner", SOURCE)
                .activator(
                        "context.registerService(network.mycelium.capsules.runner.JobRunner.class,"
                                + " new Runner(context),"
                                + " new java.util.Hashtable<>(java.util.Map.of(\"service.ranking\", 10)));",
                        "")
                .add("Import-Package", JobRunner.class.getPackageName())
                .compiledWith(Path.of(JobRunner.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI()));
    }

    /// @param fault `hang`, `forge` or `none`
    static void set(NodeProcess node, String fault) throws IOException {
        Files.writeString(node.home.resolve("fault"), fault);
    }
}
