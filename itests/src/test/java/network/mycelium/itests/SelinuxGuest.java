package network.mycelium.itests;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.run.ContainerRun;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Runtime;
import network.mycelium.containers.runtime.Settings;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.spec.Options;
import network.mycelium.containers.runtime.spec.Security;

/// Runs containers in the guest of [SelinuxIT], and prints their output after their names. A whole node would take
/// minutes to start there.
final class SelinuxGuest {
    private static final Path HOME = Path.of("/var/lib/mycelium/state/containers");
    private static final Path VOLUME = HOME.resolve("volumes/data");
    private static final String LABEL = "echo label $(cat /proc/self/attr/current); ";
    private static final String WORK =
            "echo >/file && chown 7 /file && echo >/dev/shm/file && echo more >>/data/old/file && echo works; ";

    private final Runtime runtime;

    private SelinuxGuest(Runtime runtime) {
        this.runtime = runtime;
    }

    /// @param args `all`, or `one` for a single container
    public static void main(String[] args) throws Exception {
        try (var runtime = new Runtime(HOME, Settings.USUAL)) {
            var guest = new SelinuxGuest(runtime);
            guest.run(spec("plain", LABEL + WORK));
            if (args[0].equals("all")) {
                guest.neighbours();
                guest.hostPaths();
                guest.others();
            }
            print("health", runtime.warning().orElse("ok"));
        }
    }

    private static Builder spec(String id, String script) {
        return ContainerSpec.of(id, List.of(HOME.resolve("layer")), List.of("sh", "-c", script))
                .mounts(List.of(new Mount(VOLUME, "/data", false, false)));
    }

    /// Puts files with the labels of the host and of one container into a volume, as if a container had escaped to
    /// them.
    private void neighbours() throws Exception {
        Container first = runtime.start(spec("first", "exec sleep 9999")
                .options(new Options(true, List.of(), Map.of(), Map.of(), 1 << 20, false))
                .build());
        exec("first", first, ExecSpec.of("sh", "-c", LABEL + "echo shared >/data/new"));
        exec("terminal", first, ExecSpec.of("sh", "-c", LABEL).onTerminal(80, 24));
        String label = Files.readString(Path.of("/proc", Long.toString(first.pid()), "attr/current"));
        String level = label.trim().split(":", 4)[3];
        Path foreign = Files.writeString(VOLUME.resolve("foreign"), "foreign\n");
        Path host = Files.writeString(VOLUME.resolve("host"), "host\n");
        host("chcon", "-l", level, foreign.toString());
        host("chcon", "--reference=/var/lib/mycelium/state/node.key", host.toString());

        String read = "for name in new foreign host; do cat /data/$name || echo denied $name; done";
        exec("first", first, ExecSpec.of("sh", "-c", read));
        run(spec("second", LABEL + read));
        run(spec("free", LABEL + read).security(new Security(false, false, true, false, Security.CAPABILITIES)));
    }

    private void hostPaths() throws Exception {
        for (String name : List.of("host", "prepared")) {
            run(spec(name, LABEL + "echo >/srv/file && echo works")
                    .mounts(List.of(new Mount(Path.of("/srv", name), "/srv", false, false))));
        }
        run(spec("subpath", LABEL).mounts(List.of(new Mount(HOME.resolve("subpath"), "/srv", false, false))));
    }

    private void others() throws Exception {
        run(spec("tenant", LABEL + WORK).security(new Security(false, true, true, Security.CAPABILITIES)));

        Path input = Files.writeString(HOME.resolve("input"), "input\n");
        Path output = HOME.resolve("output");
        var limits = new ContainerRun.Limits(64 << 20, 1000, 1 << 20, 1 << 20, Duration.ofMinutes(10));
        runtime.runOnce(
                spec("job", "{ " + LABEL + "echo >/file && cat /in/text; } | tee /out/result"),
                new ContainerRun("image", List.of(), Map.of(), Map.of("text", input), output, limits),
                System.out,
                System.out);
        print("job", Files.readString(output.resolve("result")));
    }

    private void run(Builder spec) throws Exception {
        Container container = runtime.start(spec.build());
        container.await();
        try (var logs = container.logs(LogQuery.ALL)) {
            print(container.id(), new String(logs.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static void exec(String name, Container container, ExecSpec what) throws Exception {
        try (Exec exec = container.exec(what)) {
            print(name, new String(exec.out().readAllBytes(), StandardCharsets.UTF_8));
            print(name, new String(exec.err().readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static void host(String... command) throws Exception {
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IllegalStateException(List.of(command) + " failed");
        }
    }

    private static void print(String name, String text) {
        text.lines().forEach(line -> System.out.println(name + ": " + line));
    }
}
