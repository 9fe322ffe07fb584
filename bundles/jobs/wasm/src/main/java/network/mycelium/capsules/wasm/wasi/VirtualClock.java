package network.mycelium.capsules.wasm.wasi;

import java.nio.ByteBuffer;

/// The clocks of one run. A unit of fuel takes a nanosecond, and sleep only advances the time.
final class VirtualClock {
    /// The real time at the start, and of every file: 1 January 2000, in nanoseconds.
    static final long EPOCH = 946_684_800_000_000_000L;

    /// A century of sleep, after which the clocks follow the fuel alone and cannot overflow.
    private static final long MAX_SLEEP = 100 * 365L * 86_400 * 1_000_000_000;

    private static final int SUBSCRIPTION = 48;
    private static final int EVENT = 32;
    private static final int MAX_SUBSCRIPTIONS = 4096;

    private final Fuel fuel;
    private long slept;

    VirtualClock(Fuel fuel) {
        this.fuel = fuel;
    }

    long now(int clock) {
        return switch (clock) {
            case 0 -> EPOCH + fuel.used() + slept;
            case 1 -> fuel.used() + slept;
            case 2, 3 -> fuel.used(); // the CPU time of the process and the thread
            default -> throw new Errno.Failure(Errno.INVAL);
        };
    }

    /// `poll_oneoff`. Descriptors are always ready, so the call sleeps only if all subscriptions are timeouts.
    void poll(Call call, DescriptorTable descriptors) {
        int count = call.i32(2);
        Errno.INVAL.raiseIf(count <= 0 || count > MAX_SUBSCRIPTIONS);
        fuel.chargeBytes((long) SUBSCRIPTION * count);
        ByteBuffer subscriptions = Call.structure(SUBSCRIPTION * count);
        subscriptions.put(call.memory.readBytes(call.i32(0), SUBSCRIPTION * count));
        long[] waits = new long[count];
        long shortest = Long.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            waits[i] = timeLeft(subscriptions, i * SUBSCRIPTION);
            shortest = Math.min(shortest, waits[i]);
        }
        slept += Math.min(shortest, MAX_SLEEP - slept);
        int events = 0;
        for (int i = 0; i < count; i++) {
            if (waits[i] == shortest) {
                int at = i * SUBSCRIPTION;
                byte kind = subscriptions.get(at + 8);
                boolean closed = kind != 0 && !descriptors.has(subscriptions.getInt(at + 16));
                ByteBuffer event = Call.structure(EVENT).putLong(subscriptions.getLong(at));
                event.putShort((short) (closed ? Errno.BADF.code : 0)).put(kind);
                call.memory.write(call.i32(1) + EVENT * events++, Call.bytes(event));
            }
        }
        call.putInt(3, events);
    }

    private long timeLeft(ByteBuffer subscriptions, int at) {
        byte kind = subscriptions.get(at + 8);
        Errno.INVAL.raiseIf(kind < 0 || kind > 2);
        if (kind != 0) {
            return 0;
        }
        long now = now(subscriptions.getInt(at + 16));
        long timeout = subscriptions.getLong(at + 24);
        boolean absolute = (subscriptions.get(at + 40) & 1) != 0;
        return timeout < 0 ? Long.MAX_VALUE : Math.max(0, absolute ? timeout - now : timeout);
    }
}
