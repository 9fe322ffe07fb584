package network.mycelium.support.sandbox;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/// A node with a key and a loopback server. It starts a [ProbeWorker], and prints what that achieved.
final class ProbeNode {
    static final long MEMORY_BYTES = 192L << 20;

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private ProbeNode() {}

    /// @param arguments the home, and further options of the worker's JVM
    public static void main(String[] arguments) throws Exception {
        Path key = Files.writeString(Path.of(arguments[0], "node.key"), "secret");
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var sandbox = new Sandbox("Probe")) {
            List<String> command = new ArrayList<>(List.of(arguments).subList(1, arguments.length));
            command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
            command.addAll(List.of(ProbeWorker.class.getName(), key.toString(), "" + server.getLocalPort()));
            command.add("" + ProcessHandle.current().pid());
            var limits = new SandboxedJvm.Limits(32 << 20, MEMORY_BYTES, 500);
            try (var worker = new SandboxedJvm(sandbox, limits, command, Map.of())) {
                probe(worker, sandbox);
            }
        }
    }

    private static void probe(SandboxedJvm worker, Sandbox sandbox) throws Exception {
        try {
            worker.call(TIMEOUT, (in, _) -> {
                worker.awaitConfinement(in);
                return null;
            });
            System.out.println(sandbox.status().text());
            ask(worker, "before");
            if (!sandbox.status().applied().contains(Protection.FILTER.text)) {
                return;
            }
            for (String thread : List.of("main thread", "earlier thread", "new thread")) {
                ask(worker, thread);
            }
            describe(worker.pid());
            if (sandbox.status().applied().contains(Protection.THREADS.text)) {
                ask(worker, "threads");
            }
            if (sandbox.status().applied().contains(Protection.MEMORY.text)) {
                ask(worker, "memory");
            }
        } catch (ExecutionException e) {
            System.out.println(worker.exceededMemory() ? "memory: limited" : worker.explain(e));
        }
    }

    private static void describe(long pid) throws Exception {
        try (var threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
            System.out.println("users: "
                    + threads.map(thread -> owner(thread.resolve("status")))
                            .flatMap(List::stream)
                            .distinct()
                            .toList());
        }
    }

    private static List<String> owner(Path status) {
        try {
            return Files.readAllLines(status).stream()
                    .filter(line -> line.startsWith("Uid:") || line.startsWith("Gid:"))
                    .flatMap(line -> List.of(line.split("\t", -1)).stream().skip(1))
                    .toList();
        } catch (IOException _) {
            // The thread has ended.
            return List.of();
        }
    }

    private static void ask(SandboxedJvm worker, String question) throws Exception {
        String answer = worker.call(TIMEOUT, (in, out) -> {
            out.writeUTF(question);
            out.flush();
            return in.readUTF();
        });
        System.out.println(question + ": " + answer);
    }
}
