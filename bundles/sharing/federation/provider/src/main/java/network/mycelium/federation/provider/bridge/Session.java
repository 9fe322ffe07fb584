package network.mycelium.federation.provider.bridge;

import static network.mycelium.support.protobuf.ProtoValues.nonNegative;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.federation.core.Parsers;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.core.proto.Wire;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.wire.Delimited;

/// The control stream between two bridges after their handshake. It carries pings, service listings and new proofs.
/// Thread-safe.
final class Session {
    static final int MAX_MESSAGE = Handshake.MAX_PROOF + (256 << 10);

    /// What a bridge tells the partner.
    record News(byte[] proof, List<ServiceListing> services) {}

    final boolean outbound;

    private final PartnerLink link;
    private final Stream stream;
    private final Timing timing;
    private final ControlLoop sender;
    private final long origin = System.nanoTime();
    private final AtomicLong unanswered = new AtomicLong();
    private final AtomicReference<Reply> end = new AtomicReference<>();
    private volatile List<ServiceListing> services = List.of();
    private volatile long roundTrip;
    private volatile boolean ready;
    private volatile boolean failed;

    // Guarded by this.
    private long heard = origin;
    private long bytesIn;

    // Of the sender's thread.
    private long pinged;
    private byte[] sentProof;
    private Optional<List<ServiceListing>> sentServices = Optional.empty();

    /// @param proof the one that the handshake sent
    Session(PartnerLink link, Stream stream, boolean outbound, byte[] proof, Timing timing) {
        this.link = link;
        this.stream = stream.trafficClass(TrafficClass.CONTROL);
        this.outbound = outbound;
        this.sentProof = proof;
        this.timing = timing;
        this.sender = ControlLoop.every("federation-session", timing.heartbeat(), this::send);
    }

    Connection connection() {
        return stream.connection();
    }

    PeerId peer() {
        return stream.peer();
    }

    /// Whether the other bridge has sent a message, and so has registered the session too.
    boolean isReady() {
        return ready && !isEnded();
    }

    boolean isEnded() {
        return end.get() != null;
    }

    /// What the other bridge lists.
    List<ServiceListing> services() {
        return services;
    }

    /// In nanoseconds.
    long roundTrip() {
        return roundTrip;
    }

    /// Any byte on the connection counts, because a heartbeat can wait behind bulk data on a slow link.
    synchronized Duration silence() {
        long now = System.nanoTime();
        long count = connection().bytesIn();
        if (count != bytesIn) {
            bytesIn = count;
            heard = now;
        }
        return Duration.ofNanos(now - heard);
    }

    boolean isHealthy() {
        return isReady() && !failed && silence().compareTo(timing.stale()) < 0;
    }

    /// A request timed out, so other sessions come first until the next message.
    void suspect() {
        failed = true;
    }

    /// Sends the link's news soon.
    void wake() {
        sender.wake();
    }

    /// Tells the other bridge why, if that is still possible.
    void end(Reply reason) {
        if (end.compareAndSet(null, reason)) {
            sender.wake();
        }
    }

    /// Receives until the session ends.
    ///
    /// @throws IOException with the reason; a [RefusedException] if the partner has stopped the agreement
    void run() throws IOException {
        // The link closes a silent session. This frees the threads of one that it has dropped.
        stream.timeout(timing.dead().multipliedBy(6));
        sender.start();
        try {
            while (!isEnded()) {
                receive(Parsers.SESSION_MESSAGE.parse(Delimited.read(stream.input(), MAX_MESSAGE)));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid message: " + e.getMessage(), e);
        } finally {
            end(new Reply(Reply.Code.UNAVAILABLE, "the session failed"));
            awaitSender();
        }
    }

    private void awaitSender() {
        try {
            sender.join(timing.heartbeat());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        sender.cancel();
        stream.close();
    }

    private void receive(Wire.SessionMessage message) throws IOException {
        silence();
        if (message.hasEnd()) {
            throw Reply.from(message.getEnd()).failure();
        }
        long ping = nonNegative("ping", message.getPing());
        if (ping > 0) {
            unanswered.set(ping);
            sender.wake();
        }
        long pong = nonNegative("pong", message.getPong());
        if (pong > 0) {
            long sample = Math.clamp(age() - pong, 1, timing.dead().toNanos());
            roundTrip = roundTrip == 0 ? sample : (3 * roundTrip + sample) / 4;
        }
        if (!message.getProof().isEmpty()) {
            link.renewed(this, message.getProof().toByteArray());
        }
        if (message.hasServices()) {
            services = ServiceListing.from(message.getServices());
            link.changed();
        }
        if (!ready || failed) {
            ready = true;
            failed = false;
            link.changed();
        }
    }

    private long age() {
        return System.nanoTime() - origin + 1;
    }

    private void send() {
        Reply reason = end.get();
        try {
            if (reason != null) {
                var last = Wire.SessionMessage.newBuilder().setEnd(reason.toWire());
                Delimited.write(stream, last.build().toByteArray());
                stream.close();
                sender.cancel();
                return;
            }
            byte[] message = next();
            if (message.length > 0) {
                Delimited.write(stream, message);
            }
        } catch (IOException e) {
            // The receiver fails too, and reports it.
            stream.reset();
            sender.cancel();
        }
    }

    private byte[] next() {
        var out = Wire.SessionMessage.newBuilder();
        if (pinged == 0 || age() - pinged >= timing.heartbeat().toNanos() / 2) {
            pinged = age();
            out.setPing(pinged);
        }
        long ping = unanswered.getAndSet(0);
        if (ping > 0) {
            out.setPong(ping);
        }
        News news = link.news();
        if (!sentServices.equals(Optional.of(news.services()))) {
            sentServices = Optional.of(news.services());
            out.setServices(ServiceListing.toWire(news.services()));
        }
        if (!Arrays.equals(sentProof, news.proof())) {
            sentProof = news.proof();
            out.setProof(ByteString.copyFrom(sentProof));
        }
        return out.build().toByteArray();
    }
}
