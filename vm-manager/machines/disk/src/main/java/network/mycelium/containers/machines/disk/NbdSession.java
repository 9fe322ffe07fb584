package network.mycelium.containers.machines.disk;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.ram.GuestDisk.Range;

/// One client's conversation by NBD. The thread that reads requests does a lone one itself; of several at once, those
/// that may wait for the disk go to other threads, and are answered as they end.
final class NbdSession implements Runnable {
    /// The largest read or write, as the protocol recommends.
    static final int MOST = 32 << 20;

    /// How much of a large one is in memory at once.
    private static final int PART = 1 << 18;
    /// The number of concurrent requests, each with its own buffer. Further ones wait in the socket.
    private static final int TOGETHER = 8;

    private static final Logger LOG = System.getLogger(NbdSession.class.getName());
    private static final int REQUEST = 0x25609513;
    private static final int HEAD = 28;
    private static final int REPLY = 0x67446698;
    private static final int REPLY_HEAD = 16;

    private static final int READ = 0;
    private static final int WRITE = 1;
    private static final int DISCONNECT = 2;
    private static final int FLUSH = 3;
    private static final int TRIM = 4;
    private static final int WRITE_ZEROES = 6;
    /// NBD_CMD_FLAG_FUA: the answer waits until the change survives a power cut.
    private static final int THROUGH = 1;
    /// NBD_CMD_FLAG_NO_HOLE: allowed, and no promise is made.
    private static final int NO_HOLE = 2;

    private static final int FAILED = 5;
    private static final int INVALID = 22;
    private static final int FULL = 28;

    private final SocketChannel channel;
    private final BlockDevice disk;
    private final Executor threads;
    private final Wire wire;
    private final Semaphore places = new Semaphore(TOGETHER);
    private final Queue<ByteBuffer> buffers = new ConcurrentLinkedQueue<>();
    private final AtomicReference<String> lastFailure = new AtomicReference<>();
    private final ReentrantLock sending = new ReentrantLock();

    NbdSession(SocketChannel channel, BlockDevice disk, Executor threads) {
        this.channel = channel;
        this.disk = disk;
        this.threads = threads;
        this.wire = Wire.of(channel, HEAD + PART);
    }

    private record Request(int flags, int type, long handle, long offset, int length) {
        static Request of(ByteBuffer head) throws IOException {
            if (head.getInt() != REQUEST) {
                throw new IOException("Invalid NBD request: wrong magic number");
            }
            return new Request(head.getShort(), head.getShort(), head.getLong(), head.getLong(), head.getInt());
        }

        long bytes() {
            return Integer.toUnsignedLong(length);
        }

        /// @return 0 if a disk of this size can do it
        int fault(long size) {
            boolean known = switch (type) {
                case READ, WRITE, TRIM, FLUSH, WRITE_ZEROES -> true;
                default -> false;
            };
            if (!known || (flags & ~(type == WRITE_ZEROES ? THROUGH | NO_HOLE : THROUGH)) != 0) {
                return INVALID;
            }
            if (offset < 0 || offset > size - bytes()) {
                return type == WRITE || type == WRITE_ZEROES ? FULL : INVALID;
            }
            return type == READ && bytes() > MOST ? INVALID : 0;
        }
    }

    @Override
    public void run() {
        try (channel) {
            if (new Handshake(wire, disk.bytes()).hold()) {
                try {
                    while (next()) {
                        // Until the client goes.
                    }
                } finally {
                    places.acquireUninterruptibly(TOGETHER);
                }
            }
        } catch (IOException | RuntimeException e) {
            end(e);
        }
    }

    private boolean next() throws IOException {
        Request request = Request.of(wire.await(HEAD));
        int fault = request.fault(disk.bytes());
        if (request.type == DISCONNECT) {
            return false;
        } else if (request.type == WRITE) {
            write(request, fault);
        } else if (fault != 0) {
            answer(request, fault);
        } else if (request.type == READ && !wire.in().hasRemaining()) {
            with(buffer -> read(request, buffer));
        } else {
            apart(buffer -> serve(request, buffer));
        }
        return true;
    }

    private interface Work {
        void with(ByteBuffer buffer) throws IOException;
    }

    private void with(Work work) throws IOException {
        ByteBuffer buffer = buffers.poll();
        if (buffer == null) {
            buffer = ByteBuffer.allocateDirect(REPLY_HEAD + PART);
        }
        try {
            work.with(buffer.clear());
        } finally {
            buffers.add(buffer);
        }
    }

    /// On another thread, once there is a place.
    private void apart(Work work) throws IOException {
        places.acquireUninterruptibly();
        try {
            threads.execute(() -> {
                try {
                    with(work);
                } catch (IOException | RuntimeException e) {
                    end(e);
                } finally {
                    places.release();
                }
            });
        } catch (RejectedExecutionException e) {
            places.release();
            throw new IOException("The disk is no longer served", e);
        }
    }

    /// Clients that go are nothing new; all else is a fault here.
    private void end(Exception cause) {
        LOG.log(cause instanceof IOException ? Level.DEBUG : Level.ERROR, "Disconnecting an NBD client", cause);
        try {
            channel.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot close an NBD connection", e);
        }
    }

    private void serve(Request request, ByteBuffer buffer) throws IOException {
        switch (request.type) {
            case READ -> read(request, buffer);
            case TRIM -> finish(request, () -> disk.discard(new Range(request.offset, request.bytes())));
            case WRITE_ZEROES -> finish(request, () -> disk.zero(new Range(request.offset, request.bytes())));
            default -> finish(request, disk::flush);
        }
    }

    private interface Change {
        void make() throws IOException;
    }

    /// Makes a change, or finds that it cannot be made.
    private int attempt(Change change) throws IOException {
        try {
            change.make();
            return 0;
        } catch (IOException e) {
            boolean isNew = !Objects.equals(lastFailure.getAndSet(e.getMessage()), e.getMessage());
            LOG.log(isNew ? Level.WARNING : Level.DEBUG, "A disk or volume failed: {0}", e.getMessage());
            return disk.full() ? FULL : FAILED;
        }
    }

    private void finish(Request request, Change change) throws IOException {
        answer(request, attempt(() -> {
            change.make();
            if ((request.flags & THROUGH) != 0) {
                disk.flush();
            }
        }));
    }

    /// Takes the data from the socket as fast as it can be written, part by part.
    private void write(Request request, int known) throws IOException {
        if (request.bytes() > MOST) {
            throw new IOException("The NBD client sent an oversized write of %d bytes".formatted(request.bytes()));
        }
        int fault = known;
        int done = 0;
        while (done < request.length && fault == 0) {
            int length = Math.min(PART, request.length - done);
            ByteBuffer in = wire.await(length);
            ByteBuffer part = in.slice(in.position(), length);
            long offset = request.offset + done;
            in.position(in.position() + length);
            fault = attempt(() -> disk.write(offset, part));
            done += length;
        }
        wire.skip(request.length - done);
        if (fault == 0 && (request.flags & THROUGH) != 0) {
            apart(buffer -> finish(request, disk::flush));
        } else {
            answer(request, fault);
        }
    }

    private void read(Request request, ByteBuffer buffer) throws IOException {
        int first = Math.min(PART, request.length);
        int fault = attempt(() -> disk.read(request.offset, buffer.slice(REPLY_HEAD, first)));
        if (fault != 0) {
            answer(request, fault);
            return;
        }
        sending.lock();
        try {
            wire.send(head(buffer, request, 0).limit(REPLY_HEAD + first).position(0));
            // The answer has begun: whatever fails from here on ends the connection.
            for (int done = first; done < request.length; done += PART) {
                buffer.clear().limit(Math.min(PART, request.length - done));
                disk.read(request.offset + done, buffer);
                wire.send(buffer.flip());
            }
        } finally {
            sending.unlock();
        }
    }

    private void answer(Request request, int fault) throws IOException {
        ByteBuffer reply = head(ByteBuffer.allocate(REPLY_HEAD), request, fault).flip();
        sending.lock();
        try {
            wire.send(reply);
        } finally {
            sending.unlock();
        }
    }

    private static ByteBuffer head(ByteBuffer into, Request request, int fault) {
        return into.clear().putInt(REPLY).putInt(fault).putLong(request.handle);
    }
}
