package network.mycelium.ipfs.core.bitswap;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;

/// A connected peer as one of whom blocks may be had: how fast it is, what it was asked for, and what is still to be
/// told to it.
final class Source {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

    /// Of a wantlist, of which a peer remembers as many.
    private static final int MAX_ASKED = 512;
    private static final int MAX_MESSAGE = 1_024;
    private static final long LEAST_WINDOW = 1 << 20;
    private static final long MOST_WINDOW = 4 << 20;
    /// A window is what comes in this part of a second.
    private static final double WINDOW_SECONDS = 0.25;
    /// Smaller blocks tell of the round trip, and not of the rate.
    private static final int TELLING = 16 << 10;
    private static final long FLOW_GAP = 10 * SECOND;
    private static final double FIRST_RATE = 8 << 20;
    private static final double LEAST_RATE = 1 << 10;

    private final PeerId peer;
    private final Map<Multihash, Integer> asked = new HashMap<>();
    private final Map<Cid, Want> outbox = new LinkedHashMap<>();

    /// Bytes of the blocks that it was asked for, as far as they are known.
    private long inFlight;
    /// Bytes a second.
    private double rate = FIRST_RATE;
    /// Less than 0 before the first answer.
    private long roundTrip = -1;
    private long heard;
    private long lastAsked = Long.MIN_VALUE / 2;
    private long lastBlock;
    private long progressAt = Long.MIN_VALUE / 2;
    private int flowed;
    private int strikes;
    private int lies;
    private long restsUntil = Long.MIN_VALUE;

    Source(PeerId peer) {
        this.peer = peer;
    }

    PeerId peer() {
        return peer;
    }

    /// How long a block of so many bytes would take if it were asked for now, in nanoseconds.
    long expected(int size) {
        return (long) ((inFlight + size) / rate * SECOND) + Math.max(0, roundTrip);
    }

    boolean hasRoom(int size) {
        long window = Math.clamp((long) (rate * WINDOW_SECONDS), LEAST_WINDOW, MOST_WINDOW);
        // A second block keeps a slow link busy while the first is verified and stored.
        return asked.size() < 2 || inFlight + size <= window && asked.size() < MAX_ASKED;
    }

    void ask(Want want, int size, long now) {
        if (asked.isEmpty()) {
            heard = now;
            progressAt = now;
        }
        Integer before = asked.put(want.cid().hash(), size);
        inFlight += size - (before == null ? 0 : before);
        tell(want, now);
    }

    void tell(Want want, long now) {
        lastAsked = now;
        outbox.put(want.cid(), want);
    }

    /// It need not send this block any more.
    void cancel(Cid cid) {
        settled(cid.hash());
        outbox.put(cid, Want.cancel(cid));
    }

    /// Nothing is expected of it any more for this block.
    void settled(Multihash hash) {
        Integer size = asked.remove(hash);
        inFlight -= size == null ? 0 : size;
    }

    /// A block that it was asked for came.
    void delivered(int size, long askedAt, long now) {
        long took = Math.max(1, now - Math.max(askedAt, lastBlock));
        lastBlock = now;
        progressAt = now;
        strikes = 0;
        if (size >= TELLING) {
            double sample = (double) size / took * SECOND;
            // A lower sample is averaged as time per byte, so that a slow link is known after one block.
            double next = sample < rate ? 1 / (0.75 / rate + 0.25 / sample) : rate + (sample - rate) / 4;
            rate = Math.max(LEAST_RATE, next);
        } else {
            answered(now - askedAt);
        }
    }

    /// It answered after that time.
    void answered(long nanos) {
        roundTrip = roundTrip < 0 ? nanos : roundTrip + (nanos - roundTrip) / 4;
    }

    void heard(long now) {
        heard = now;
    }

    /// How long it may take to say whether it has a block.
    long patience() {
        return roundTrip < 0 ? 2 * SECOND : Math.clamp(5 * roundTrip, 200 * MILLISECOND, 5 * SECOND);
    }

    /// How long nothing has come although it was asked for blocks, in parts of what is too long.
    double silence(long now) {
        long limit = roundTrip < 0 ? 2 * SECOND : Math.clamp(8 * roundTrip, SECOND, 5 * SECOND);
        return asked.isEmpty() ? 0 : (double) (now - heard) / limit;
    }

    /// Bytes of a large message came from it.
    void received(int bytes, long now) {
        heard = now;
        flowed += bytes;
        if (flowed >= TELLING) {
            flowed = 0;
            progressAt = now;
        }
    }

    /// Whether it keeps sending, or was asked a moment ago. A pause of a busy peer does not end that; a trickle does.
    boolean isSending(long now) {
        return now - progressAt <= FLOW_GAP;
    }

    boolean isAsked() {
        return !asked.isEmpty();
    }

    /// Whether blocks may still come from it, also some that are not wanted any more.
    boolean mayGive(long now) {
        return !asked.isEmpty() || now - lastAsked < 30 * SECOND;
    }

    /// It was too slow, or lied: others are asked for a while.
    void rest(long now) {
        strikes = Math.min(strikes + 1, 6);
        rate = Math.max(LEAST_RATE, rate / 2);
        restsUntil = now + (SECOND << strikes);
    }

    /// @return how often that was
    int lied() {
        return ++lies;
    }

    void wake() {
        restsUntil = Long.MIN_VALUE;
    }

    boolean rests(long now) {
        return restsUntil > now;
    }

    boolean hasNews() {
        return !outbox.isEmpty();
    }

    /// What is to be told to it now.
    List<Want> takeNews() {
        List<Want> news = new ArrayList<>();
        for (Iterator<Want> all = outbox.values().iterator(); all.hasNext() && news.size() < MAX_MESSAGE; ) {
            news.add(all.next());
            all.remove();
        }
        return news;
    }
}
