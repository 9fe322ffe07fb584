package network.mycelium.itests;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.capsules.Capsules;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Command;
import network.mycelium.testkit.TestBundle;

/// A component that signs jobs and results through the public API, without running anything. Its commands are
/// `signer job PROGRAM INPUT` and `signer result JOB OUTPUT`, and print the id of the capsule.
final class ResultSigner {
    static final String COMPONENT = "signer";

    private static final String SOURCE = """
            package test.signer;

            import java.util.*;
            import network.mycelium.capsules.*;
            import network.mycelium.ipfs.ContentStore;
            import network.mycelium.libp2p.multiformats.Cid;
            import network.mycelium.node.command.*;
            import org.osgi.framework.BundleContext;

            public record Commands(BundleContext context) implements CommandGroup {
                public CommandList commands() {
                    return CommandList.of("signer",
                            Command.named("job", "Sign a job").argument("A", "Program").argument("B", "Input")
                                    .runs(this::job),
                            Command.named("result", "Sign a result").argument("A", "Job").argument("B", "Output")
                                    .runs(this::result));
                }

                private <T> T service(Class<T> type) {
                    return context.getService(context.getServiceReference(type));
                }

                private Cid add(String path) throws Exception {
                    return service(ContentStore.class).holder("signer").add(java.nio.file.Path.of(path));
                }

                private String job(Arguments a) throws Exception {
                    var action = new Action("wasm", "wasi-1", new Action.Executable(add(a.text("A"))), List.of(),
                            Map.of(), Map.of("books", add(a.text("B"))), Action.Limits.DEFAULT, "");
                    var job = JobBody.builder(action).verify(3).nonce(1).name("count.wasm").inputNames(Map.of("books", "books/")).build();
                    return service(Capsules.class).sign(job, List.of()).id().toString();
                }

                private String result(Arguments a) throws Exception {
                    Capsules capsules = service(Capsules.class);
                    Capsule job = capsules.fetch(Cid.parse(a.text("A")), List.of());
                    var outcome = new Outcome(
                            0, "", Optional.of(add(a.text("B"))), Optional.empty(), Optional.empty(), 1);
                    var result = new ResultBody(
                            job.id(), "", ((JobBody) job.body()).action(), outcome, ResultBody.Usage.NONE);
                    Capsule signed = capsules.sign(result, List.of());
                    capsules.sync();
                    return signed.id().toString();
                }
            }
            """;

    private ResultSigner() {}

    static TestBundle bundle() throws URISyntaxException {
        TestBundle bundle = TestBundle.named("test.signer", "1.0.0")
                .component(COMPONENT)
                .source("test.signer.Commands", SOURCE)
                .activator(
                        "context.registerService(network.mycelium.node.command.CommandGroup.class,"
                                + " new Commands(context), null);",
                        "");
        for (Class<?> api : List.of(Capsules.class, ContentStore.class, PeerId.class, Command.class)) {
            bundle = bundle.add("Import-Package", api.getPackageName())
                    .compiledWith(Path.of(api.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI()));
        }
        return bundle.add("Import-Package", "network.mycelium.libp2p.multiformats");
    }
}
