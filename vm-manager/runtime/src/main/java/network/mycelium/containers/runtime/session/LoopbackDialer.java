package network.mycelium.containers.runtime.session;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Connects to the loopback interface of a container, which is unreachable from outside its network namespace.
public final class LoopbackDialer {
    private static final int CLONE_NEWNET = 0x40000000;
    private static final int O_RDONLY_CLOEXEC = 0x80000;
    private static final int TIMEOUT_MILLIS = 10_000;

    private static final MethodHandle OPEN = function("open", ADDRESS, JAVA_INT);
    private static final MethodHandle SETNS = function("setns", JAVA_INT, JAVA_INT);
    private static final MethodHandle CLOSE = function("close", JAVA_INT);

    private LoopbackDialer() {}

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, arguments));
    }

    /// Tries IPv4, and then IPv6.
    ///
    /// @param namespace the file of a network namespace
    /// @return a blocking channel
    public static SocketChannel connect(Path namespace, int port) throws IOException {
        try {
            return connect(namespace, "127.0.0.1", port);
        } catch (IOException first) {
            try {
                return connect(namespace, "::1", port);
            } catch (IOException second) {
                first.addSuppressed(second);
                throw first;
            }
        }
    }

    private static SocketChannel connect(Path namespace, String address, int port) throws IOException {
        SocketChannel channel = openIn(namespace);
        try {
            channel.socket().setTcpNoDelay(true);
            channel.socket().connect(new InetSocketAddress(InetAddress.ofLiteral(address), port), TIMEOUT_MILLIS);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /// A socket stays in the namespace of the thread that created it. That thread does nothing else, and then ends.
    private static SocketChannel openIn(Path namespace) throws IOException {
        var opened = new CompletableFuture<SocketChannel>();
        Thread.ofPlatform().daemon().name("container-socket").start(() -> {
            try {
                enter(namespace);
                opened.complete(SocketChannel.open());
            } catch (Throwable e) {
                opened.completeExceptionally(e);
            }
        });
        try {
            return opened.join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        }
    }

    private static void enter(Path namespace) throws Throwable {
        try (Arena arena = Arena.ofConfined()) {
            int file = (int) OPEN.invokeExact(arena.allocateFrom(namespace.toString()), O_RDONLY_CLOEXEC);
            if (file < 0) {
                throw new IOException("The network namespace does not exist");
            }
            int entered = (int) SETNS.invokeExact(file, CLONE_NEWNET);
            int _ = (int) CLOSE.invokeExact(file);
            if (entered < 0) {
                throw new IOException("Cannot enter the network namespace");
            }
        }
    }
}
