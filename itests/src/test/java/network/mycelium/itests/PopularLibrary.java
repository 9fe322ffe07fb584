package network.mycelium.itests;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/// A library of `popular-bundles.txt`, and the source of a bundle that calls it.
///
/// @param bundles each `GROUP:ARTIFACT:VERSION`
record PopularLibrary(String name, List<String> bundles, String returns, String body) {
    static List<PopularLibrary> all() throws IOException {
        try (InputStream in = PopularLibrary.class.getResourceAsStream("/popular-bundles.txt")) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\nlibrary "))
                    .skip(1)
                    .map(text -> new PopularLibrary(
                            text.lines().findFirst().orElseThrow(),
                            lines(text, "bundle "),
                            lines(text, "returns ").getFirst(),
                            String.join("\n", lines(text, "  "))))
                    .toList();
        }
    }

    private static List<String> lines(String text, String prefix) {
        return text.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    /// The line that the caller returns.
    String result() {
        return "result: " + returns;
    }

    /// The symbolic name and the package of the calling bundle.
    String caller() {
        return "probe." + name;
    }

    /// The scope of the caller's Gogo command `call`.
    String scope() {
        return "probe" + name;
    }

    String source() {
        return """
                package %s;
                import java.io.*;
                import java.util.*;
                import java.util.concurrent.Callable;
                import org.osgi.framework.*;
                public class Caller implements BundleActivator, Callable<String> {
                    private BundleContext context;
                    public void start(BundleContext context) {
                        this.context = context;
                        context.registerService(Callable.class, this, new Hashtable<>(
                                Map.of("osgi.command.scope", "%s", "osgi.command.function", "call")));
                    }
                    public void stop(BundleContext context) {}
                    public String call() throws Exception { return "result: " + use(); }
                    private Object use() throws Exception { %s }
                }""".formatted(caller(), scope(), body);
    }

    @Override
    public String toString() {
        return name;
    }
}
