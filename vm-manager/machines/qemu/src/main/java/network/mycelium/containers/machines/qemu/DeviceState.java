package network.mycelium.containers.machines.qemu;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.containers.machines.qemu.spec.Sockets;

/// Transfers the state of a VM's CPUs and devices from one QEMU to another. It uses QEMU's migration without the
/// memory, over a socket in the VM's directory.
final class DeviceState {
    private static final int USUAL = 640 << 10;
    private static final int LARGEST = 64 << 20;

    private static final long LOOK = 200_000;
    private static final int QUICK_TRIES = 5;
    private static final Map<String, Object> WHERE = Map.of("uri", "unix:" + Sockets.INSIDE.devices());

    private DeviceState() {}

    /// @param qemuProcess must be paused
    static byte[] take(QemuProcess qemuProcess) throws IOException {
        Path socket = qemuProcess.sockets.devices();
        Files.deleteIfExists(socket);
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            // It connects at once, or fails at once and says why.
            qemuProcess.call("migrate", WHERE);
            byte[] state = read(qemuProcess, server);
            // Before that, QEMU would treat a resumed VM as stopped.
            await(qemuProcess, () -> "postmigrate".equals(status(qemuProcess, "query-status")));
            return state;
        } finally {
            Files.deleteIfExists(socket);
        }
    }

    private static byte[] read(QemuProcess qemuProcess, ServerSocketChannel server) throws IOException {
        try (SocketChannel channel = Limit.of(QemuProcess.QUICK, server, server::accept)) {
            return Limit.of(QemuProcess.QUICK, channel, () -> read(channel));
        } catch (IOException e) {
            throw new IOException(qemuProcess.name() + ": cannot save the device state: " + qemuProcess.reason(e), e);
        }
    }

    private static byte[] read(SocketChannel channel) throws IOException {
        ByteBuffer state = ByteBuffer.allocate(USUAL);
        while (channel.read(state) >= 0) {
            if (state.position() >= LARGEST) {
                throw new IOException("it is too large");
            } else if (!state.hasRemaining()) {
                state = ByteBuffer.allocate(Math.min(LARGEST, 2 * state.capacity()))
                        .put(state.flip());
            }
        }
        return Arrays.copyOf(state.array(), state.position());
    }

    /// @param qemuProcess waits for it
    static void give(QemuProcess qemuProcess, byte[] state) throws IOException {
        qemuProcess.call("migrate-incoming", WHERE);
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(qemuProcess.sockets.devices()))) {
            ByteBuffer left = ByteBuffer.wrap(state);
            Limit.of(QemuProcess.QUICK, channel, () -> {
                while (left.hasRemaining()) {
                    channel.write(left);
                }
                return left;
            });
        } catch (IOException e) {
            throw new IOException(qemuProcess.name() + ": cannot load the device state: " + qemuProcess.reason(e), e);
        }
        await(qemuProcess, () -> "completed".equals(status(qemuProcess, "query-migrate")));
        Files.deleteIfExists(qemuProcess.sockets.devices());
    }

    /// @param done asked until it is true, or QEMU says that it failed
    private static void await(QemuProcess qemuProcess, Limit.Work<Boolean> done) throws IOException {
        long end = System.nanoTime() + QemuProcess.QUICK.toNanos();
        for (int tries = 0; !done.run(); tries++) {
            // The guest waits, and the first tries only miss the end of QEMU's migration thread.
            if (tries >= QUICK_TRIES) {
                Object migration = status(qemuProcess, "query-migrate");
                if ("failed".equals(migration) || "cancelled".equals(migration) || System.nanoTime() > end) {
                    throw new IOException(qemuProcess.name() + ": the transfer of the device state is " + migration);
                }
            }
            LockSupport.parkNanos(LOOK);
        }
    }

    private static Object status(QemuProcess qemuProcess, String query) throws IOException {
        return qemuProcess.call(query, Map.of()).get("status");
    }
}
