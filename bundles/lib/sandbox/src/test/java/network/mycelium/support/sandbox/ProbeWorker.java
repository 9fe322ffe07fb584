package network.mycelium.support.sandbox;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/// A worker whose program has taken over its JVM. It tries each act on the key, the server and the process of its
/// [ProbeNode], before and after it is confined.
final class ProbeWorker {
    private static final int SIGCONT = 18;
    private static final int PTRACE_SEIZE = 0x4206;
    private static final int PRIO_PROCESS = 0;
    private static final int MANY_THREADS = 5000;

    private final Libc libc = new Libc();
    private final Map<String, Callable<?>> acts = new LinkedHashMap<>();

    private ProbeWorker(Path key, int port, long node) {
        var server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        acts.put("read the key", () -> Files.readString(key));
        acts.put("see the key", () -> Files.size(key));
        acts.put(
                "change the key",
                () -> Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------")));
        acts.put("write beside the key", () -> Files.writeString(key.resolveSibling("new"), "text"));
        acts.put("read a public file", () -> Files.readAllBytes(Path.of("/proc/" + node + "/cmdline")));
        acts.put("connect", () -> close(SocketChannel.open(server)));
        acts.put("open a UDP socket", () -> close(DatagramChannel.open()));
        acts.put("signal the node", () -> call("kill", node, SIGCONT));
        acts.put("signal a thread of the node", () -> call("tgkill", node, node, SIGCONT));
        acts.put("renice the node", () -> call("setpriority", PRIO_PROCESS, node, 19));
        acts.put("start a program", () -> call("system", Libc.copy("true\0".getBytes(StandardCharsets.US_ASCII))));
    }

    /// @param arguments the key, the server's port, and the node's process ID
    public static void main(String[] arguments) throws Exception {
        Confinement confinement = Confinement.prepare();
        var in = new DataInputStream(Confinement.standardInput());
        var out = new DataOutputStream(new FileOutputStream(FileDescriptor.out));
        long node = Long.parseLong(arguments[2]);
        var worker = new ProbeWorker(Path.of(arguments[0]), Integer.parseInt(arguments[1]), node);
        ExecutorService earlierThread = Executors.newSingleThreadExecutor();
        // This also loads the JDK's libraries, so that only the kernel can refuse an act.
        String before = earlierThread.submit(worker::allowed).get();
        confinement.enter(out);
        // Not tried before: it would leave the node traced.
        worker.acts.put("trace the node", () -> worker.call("ptrace", PTRACE_SEIZE, node));
        while (true) {
            out.writeUTF(
                    switch (in.readUTF()) {
                        case "before" -> before;
                        case "main thread" -> worker.allowed();
                        case "earlier thread" ->
                            earlierThread.submit(worker::allowed).get();
                        case "new thread" -> worker.allowedInNewThread();
                        case "threads" -> startThreads();
                        default -> worker.fillMemory();
                    });
        }
    }

    private String allowed() {
        List<String> allowed = new ArrayList<>();
        acts.forEach((name, act) -> {
            try {
                act.call();
                allowed.add(name);
            } catch (Exception _) {
                // Refused.
            }
        });
        return allowed.toString();
    }

    private String allowedInNewThread() throws ExecutionException, InterruptedException {
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            return thread.submit(this::allowed).get();
        }
    }

    private static String startThreads() {
        try {
            for (int i = 0; i < MANY_THREADS; i++) {
                Thread.ofPlatform().daemon().start(LockSupport::park);
            }
            return "unlimited";
        } catch (OutOfMemoryError _) {
            return "limited";
        }
    }

    /// Outside the heap, which the JVM does not limit.
    private String fillMemory() throws IOException {
        long bytes = 2 * ProbeNode.MEMORY_BYTES;
        libc.call("memset", libc.call("malloc", bytes), 1, bytes);
        return "unlimited";
    }

    private boolean call(String function, long... arguments) throws IOException {
        libc.require(function, function, arguments);
        return true;
    }

    private static boolean close(AutoCloseable channel) throws Exception {
        channel.close();
        return true;
    }
}
