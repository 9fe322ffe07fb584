package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.hosts.ContainerNetwork;

/// A bundle on the founder that knows only the exported API of `containers`, and brings the task driver `echo`.
final class ContainerApiClient implements AutoCloseable {
    private static final String SOURCE = """
            package probe;
            import java.io.*;
            import java.time.Duration;
            import java.util.*;
            import network.mycelium.containers.*;
            import network.mycelium.containers.driver.*;
            import network.mycelium.identity.SealedStatements.Readers;
            import network.mycelium.node.command.*;
            import org.osgi.framework.*;

            public class Probe implements BundleActivator, CommandGroup, TaskDriver, DeploymentListener {
                private final List<String> events = new java.util.concurrent.CopyOnWriteArrayList<>();
                private BundleContext context;
                private AutoCloseable watch;
                private ServiceRegistration<?> driver;

                public void start(BundleContext context) {
                    this.context = context;
                    context.registerService(CommandGroup.class, this, null);
                    watch = use(Deployments.class).watch(this);
                }
                public void stop(BundleContext context) throws Exception { watch.close(); }
                public void changed(DeploymentStatus now) { events.add(now.name() + " ready " + now.readyReplicas()); }
                public void removed(String name) { events.add(name + " removed"); }
                private <T> T use(Class<T> type) { return context.getService(context.getServiceReference(type)); }

                public String name() { return "echo"; }
                public Task start(TaskContext task) {
                    return new Task() {
                        public TaskStatus status() { return TaskStatus.of(TaskStatus.State.READY, ""); }
                        public InputStream logs(LogOptions options) {
                            return new ByteArrayInputStream(task.options().get("text").getBytes());
                        }
                        public void close() { events.add(task.deployment() + " closed"); }
                    };
                }

                public CommandList commands() {
                    return CommandList.of("probe", Command.named("call", "Call the API")
                            .argument("WORD...", "The operation and its arguments")
                            .runs(a -> String.valueOf(call(a.word(0), a.words().subList(1, a.words().size())))));
                }

                private Object call(String operation, List<String> words) throws Exception {
                    Deployments deployments = use(Deployments.class);
                    String first = words.isEmpty() ? "" : words.getFirst();
                    List<ReplicaHandle> replicas = use(Replicas.class).find(first);
                    var out = new ByteArrayOutputStream();
                    switch (operation) {
                        case "apply": return deployments.apply(DeploymentRequest.of(first)).document();
                        case "scale":
                            deployments.scale(first, Integer.parseInt(words.get(1)), false)
                                    .awaitReady(Duration.ofMinutes(2), line -> {});
                            return "ready";
                        case "get": return deployments.get(first)
                                .map(one -> one.readyReplicas() + "/" + one.desiredReplicas() + " " + one.problems());
                        case "delete": return deployments.delete(first);
                        case "events": return events;
                        case "exec": return replicas.getFirst()
                                .exec(words.subList(1, words.size()), InputStream.nullInputStream(), out, out)
                                + " " + out;
                        case "logs": replicas.getFirst().logs(LogOptions.ALL, out); return out;
                        case "status":
                            for (ReplicaHandle each : replicas) {
                                TaskStatus status = each.status();
                                out.write("%s %d %b;".formatted(status.state(), status.exitCode().orElse(-1),
                                        each.usage().processes() > 0).getBytes());
                            }
                            return out;
                        case "images": return use(ContainerImages.class).list().stream()
                                .map(ContainerImages.StoredImage::reference).toList();
                        case "secret": return use(ContainerSecrets.class).put(ContainerSecrets.Kind.SECRET, first,
                                words.get(1).getBytes(), new Readers(Access.STANDARD, List.of(), Map.of())).key();
                        case "register": return driver = context.registerService(TaskDriver.class, this, null);
                        case "unregister": driver.unregister(); return events;
                        default: throw new IllegalArgumentException(operation);
                    }
                }
            }
            """;

    private final ContainerNetwork network;
    private final NodeProcess founder;

    ContainerApiClient(ContainerNetwork network, Path temp) throws IOException {
        this.network = network;
        this.founder = network.nodes.getFirst();
        TestBundle bundle = TestBundle.named("probe", "1.0.0")
                .component("probe")
                .add("Bundle-Activator", "probe.Probe")
                .add("Import-Package", "org.osgi.framework")
                .source("probe.Probe", SOURCE);
        for (String name : List.of("containers", "containers.driver", "identity", "node.command")) {
            bundle.add("Import-Package", "network.mycelium." + name);
        }
        try (Stream<Path> files = Files.walk(NodeProcess.dist())) {
            files.filter(file -> file.getFileName().toString().matches(".*\\.api-[0-9].*\\.jar"))
                    .forEach(bundle::compiledWith);
        }
        founder.use(bundle.write(temp.resolve("probe")), temp.resolve("probe-repository"));
        founder.send("component", "load", "probe").ok();
    }

    private NodeProcess.Answer send(String... words) throws IOException {
        return founder.send(
                Stream.concat(Stream.of("probe", "call"), Stream.of(words)).toArray(String[]::new));
    }

    private String call(String... words) throws IOException {
        return send(words).ok().out().strip();
    }

    private void awaitAnswer(String expected, String... words) {
        await().atMost(SOON).untilAsserted(() -> assertThat(call(words)).contains(expected));
    }

    void runsContainers() throws IOException {
        assertThat(call("images")).contains("busybox");
        call("secret", "word", "sesame");
        String document = """
                {"name": "lib", "image": "busybox", "secrets": ["word"], "restart": "never",
                 "command": ["sh", "-c", "echo started; until test -e /end; do sleep 0.1; done; exit 6"]}""";
        assertThat(call("apply", document)).contains("@sha256:");
        assertThat(send("apply", document.replace("restart", "restrat")).err()).contains("Unknown deployment fields");
        call("scale", "lib", "2");
        awaitAnswer("2/2 []", "get", "lib");
        awaitAnswer("lib ready 2", "events");

        // At least one of the two is on another node.
        assertThat(call("status", "lib")).isEqualTo("READY -1 true;".repeat(2));
        awaitAnswer("started", "logs", "lib");
        assertThat(call("exec", "lib", "cat", "/run/secrets/word")).isEqualTo("0 sesame");
        // The command dies with its container, so its own exit code is open.
        call("exec", "lib", "touch", "/end");
        awaitAnswer("EXITED 6 false;", "status", "lib");

        call("delete", "lib");
        awaitAnswer("lib removed", "events");
        network.awaitGone("lib");
    }

    void bringsADriver(Path temp) throws IOException {
        Path file = Files.writeString(temp.resolve("echo.yaml"), """
                # Only the founder will have this driver.
                name: parrot
                driver: echo
                driverOptions: {text: hello from the driver}
                image: none
                replicas: all
                """);
        network.container("deploy", "--file", file.toString(), "--wait", "0").ok();
        String waiting = "founder: waiting for the task driver echo";
        awaitAnswer(waiting, "get", "parrot");

        call("register");
        awaitAnswer("1/3", "get", "parrot");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(call("get", "parrot")).doesNotContain(waiting));
        assertThat(network.container("logs", "parrot/founder").ok().out()).contains("hello from the driver");
        assertThat(send("exec", "parrot/founder", "sh").err()).contains("does not support exec");

        assertThat(call("unregister")).contains("parrot closed");
        awaitAnswer(waiting, "get", "parrot");
        call("delete", "parrot");
    }

    @Override
    public void close() throws IOException {
        founder.send("component", "unload", "probe").ok();
    }
}
