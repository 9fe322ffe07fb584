package network.mycelium.containers.machines.link;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// A network interface of Linux whose cable ends here: packets that the machine sends into it are read, and those that
/// are written come out of it. It goes with this process. One thread reads; any may write.
@SuppressWarnings("restricted")
public final class Tun implements AutoCloseable {
    private static final Linker LINKER = Linker.nativeLinker();
    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERROR = STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle OPEN =
            call("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle CONTROL = call(
            "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle EVENT = call("eventfd", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle POLL =
            call("poll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle READ =
            call("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle WRITE =
            call("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle CLOSE = call("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    /// O_RDWR, O_NONBLOCK and O_CLOEXEC.
    private static final int FLAGS = 0x80802;
    /// EFD_NONBLOCK and EFD_CLOEXEC.
    private static final int EVENT_FLAGS = 0x80800;
    private static final long SET = 0x400454caL;
    /// IFF_TUN and IFF_NO_PI: plain packets.
    private static final short PLAIN = 0x1001;
    private static final int NAME = 16;
    private static final int REQUEST = 40;
    private static final short READABLE = 1;
    private static final int INTERRUPTED = 4;
    private static final int AGAIN = 11;

    private final String name;
    private final int device;
    /// Wakes the reader when this is closed.
    private final int end;

    private final Arena arena = Arena.ofShared();
    private final MemorySegment waiting = arena.allocate(16, 8);
    private final MemorySegment state = arena.allocate(STATE);
    private final ReentrantReadWriteLock use = new ReentrantReadWriteLock();
    private volatile boolean closed;

    private Tun(String name, int device, int end) {
        this.name = name;
        this.device = device;
        this.end = end;
        waiting.set(JAVA_INT, 0, device);
        waiting.set(JAVA_SHORT, 4, READABLE);
        waiting.set(JAVA_INT, 8, end);
        waiting.set(JAVA_SHORT, 12, READABLE);
    }

    private static MethodHandle call(String name, FunctionDescriptor type, Linker.Option... more) {
        Linker.Option[] options = Arrays.copyOf(more, more.length + 1);
        options[more.length] = Linker.Option.captureCallState("errno");
        return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), type, options);
    }

    /// Makes the interface in the network of the thread that calls. It has no address yet, and is down.
    ///
    /// @throws IOException in one line for people, if this process may not, or the name is in use
    public static Tun open(String name) throws IOException {
        if (!name.matches("[a-z0-9-]{1,15}")) {
            throw new IllegalArgumentException("Invalid interface name '%s'".formatted(name));
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            MemorySegment path = arena.allocateFrom("/dev/net/tun");
            int device = check(state, (int) OPEN.invokeExact(state, path, FLAGS), name);
            MemorySegment request = arena.allocate(REQUEST, 8);
            request.setString(0, name);
            request.set(JAVA_SHORT, NAME, PLAIN);
            try {
                check(state, (int) CONTROL.invokeExact(state, device, SET, request), name);
                return new Tun(name, device, check(state, (int) EVENT.invokeExact(state, 0, EVENT_FLAGS), name));
            } catch (IOException e) {
                int left = (int) CLOSE.invokeExact(state, device);
                throw left == 0 ? e : new IOException("Cannot close the device of %s".formatted(name), e);
            }
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("A system call cannot be invoked", e);
        }
    }

    private static int check(MemorySegment state, int result, String name) throws IOException {
        if (result < 0) {
            throw new IOException(
                    "Cannot create the interface %s (error %d): this requires root or CAP_NET_ADMIN, and /dev/net/tun"
                            .formatted(name, (int) ERROR.get(state, 0L)));
        }
        return result;
    }

    /// Waits for a packet.
    ///
    /// @param into a direct buffer; has the packet then, from its position to its limit
    /// @return false once this is closed
    public boolean read(ByteBuffer into) throws IOException {
        MemorySegment target = MemorySegment.ofBuffer(into);
        use.readLock().lock();
        try {
            while (!closed) {
                long count = (long) READ.invokeExact(state, device, target, target.byteSize());
                if (count >= 0) {
                    into.limit(into.position() + (int) count);
                    return true;
                }
                passing("read");
                int ready = (int) POLL.invokeExact(state, waiting, 2L, -1);
                if (ready < 0) {
                    passing("poll");
                }
            }
            return false;
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("A system call cannot be invoked", e);
        } finally {
            use.readLock().unlock();
        }
    }

    private void passing(String what) throws IOException {
        int error = (int) ERROR.get(state, 0L);
        if (error != AGAIN && error != INTERRUPTED) {
            throw new IOException("%s of %s failed with error %d".formatted(what, name, error));
        }
    }

    /// Gives the machine a packet. One that it does not want is dropped, as by any network.
    ///
    /// @return whether the machine took it
    public boolean write(ByteBuffer packet) {
        use.readLock().lock();
        try (Arena own = Arena.ofConfined()) {
            MemorySegment given = MemorySegment.ofBuffer(packet);
            MemorySegment source =
                    given.isNative() ? given : own.allocate(given.byteSize()).copyFrom(given);
            MemorySegment error = own.allocate(STATE);
            return !closed && (long) WRITE.invokeExact(error, device, source, source.byteSize()) >= 0;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("A system call cannot be invoked", e);
        } finally {
            use.readLock().unlock();
        }
    }

    /// Removes the interface, with its routes.
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (Arena own = Arena.ofConfined()) {
            MemorySegment error = own.allocate(STATE);
            MemorySegment one = own.allocate(JAVA_LONG);
            one.set(JAVA_LONG, 0, 1L);
            long woken = (long) WRITE.invokeExact(error, end, one, 8L);
            use.writeLock().lock();
            int failed = Math.min((int) CLOSE.invokeExact(error, device), (int) CLOSE.invokeExact(error, end));
            if (woken < 0 || failed < 0) {
                throw new IllegalStateException("Cannot close the interface %s".formatted(name));
            }
            arena.close();
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("A system call cannot be invoked", e);
        } finally {
            if (use.isWriteLockedByCurrentThread()) {
                use.writeLock().unlock();
            }
        }
    }
}
