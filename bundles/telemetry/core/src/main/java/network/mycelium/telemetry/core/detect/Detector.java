package network.mycelium.telemetry.core.detect;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// Scores the samples of one series in constant memory. It follows six statistics, and reports a sample that drives one
/// of them beyond its earlier extremes. So the threshold adapts to each series. Not thread-safe.
public final class Detector {
    /// A sample with a higher score is an anomaly.
    public static final double THRESHOLD = 0.9;
    /// The first samples only teach the detector, and have the score 0.
    public static final int WARM_UP = 300;

    private static final int FAST = 8;
    private static final int SLOW = 48;
    /// The samples after an anomaly in which the detector adopts the new behaviour.
    private static final int SETTLING = 24;
    private static final long HOUR = 3_600_000;
    private static final int HOURS = 24;
    private static final int PROFILE_DAYS = 4;
    private static final double FADING_PER_HOUR = 1.0 / (30 * HOURS);
    /// A series that has hardly moved is treated as if it had moved by this share of its level.
    private static final double LEAST_RANGE = 0.01;
    /// One wild sample widens the range at most by this factor, so it does not blind the detector.
    private static final double MOST_RANGES = 10;
    /// Sums and differences of such values still fit a float.
    private static final double LARGEST = 1e36;
    private static final double MOST_EXCESS = 1000;

    private static final double MARGIN = 0.2;

    private static final Envelope VALUE = new Envelope(0, 0.05, 1);
    private static final Envelope FAST_MEAN = new Envelope(Envelope.SIZE, MARGIN, SLOW);
    private static final Envelope SLOW_MEAN = new Envelope(2 * Envelope.SIZE, MARGIN, SLOW);
    private static final Envelope VOLATILITY = new Envelope(3 * Envelope.SIZE, MARGIN, SLOW);
    private static final Envelope Z_SCORE = new Envelope(4 * Envelope.SIZE, MARGIN, SLOW);
    private static final Envelope DAILY = new Envelope(5 * Envelope.SIZE, MARGIN, SLOW);
    private static final List<Envelope> ENVELOPES = List.of(VALUE, FAST_MEAN, SLOW_MEAN, VOLATILITY, Z_SCORE, DAILY);

    // Further indexes of the state.
    private static final int LAST = 6 * Envelope.SIZE;
    private static final int FAST_AVERAGE = LAST + 1;
    private static final int SLOW_AVERAGE = LAST + 2;
    private static final int MEAN_STEP = LAST + 3;
    private static final int CENTRE = LAST + 4;
    private static final int SPREAD = LAST + 5;
    private static final int RESIDUAL = LAST + 6;
    private static final int HOUR_MEAN = LAST + 7;
    private static final int REPORTED = LAST + 8;
    /// The usual mean of each hour of the day; NaN until it is known.
    private static final int PROFILE = LAST + 9;

    /// The size of [#write]'s output.
    public static final int BYTES = Float.BYTES * (PROFILE + HOURS) + 6 * Integer.BYTES;

    private final float[] state = new float[PROFILE + HOURS];
    private int samples;
    private int hour;
    private int samplesInHour;
    private int hours;
    /// The value of `hours` at the first comparison with the profile; -1 before.
    private int dailySince = -1;

    private int settling;

    public Detector() {
        Arrays.fill(state, PROFILE, state.length, Float.NaN);
    }

    /// Whether the warm-up is over.
    public boolean isReady() {
        return samples >= WARM_UP;
    }

    /// Scores a sample from 0 to 1, and learns from it. NaN and the infinities have the score 0.
    public double score(long time, double value) {
        return score(time, value, 0);
    }

    /// @param other the excess that another detector has found in this sample, in its margins
    double score(long time, double value, double other) {
        if (!Double.isFinite(value)) {
            return 0;
        }
        double least = Math.max(Float.MIN_NORMAL, LEAST_RANGE * Math.abs(state[SLOW_AVERAGE]));
        double bounded = Math.clamp(value, -LARGEST, LARGEST);
        // Without any range, as in a count of errors that was always 0, no value is known to be wild.
        boolean hasScale = isReady() && Math.max(VALUE.range(state), least) > Float.MIN_NORMAL;
        double x = hasScale ? VALUE.clamp(state, bounded, MOST_RANGES * Math.max(VALUE.range(state), least)) : bounded;
        if (samples == 0) {
            state[LAST] = (float) x;
            VALUE.begin(state, x);
        }
        turnHour((int) Math.floorDiv(time, HOUR));
        double z = zScore(x, least);
        average(x);

        double excess = Math.max(other, VALUE.excess(state, x, least));
        VALUE.learn(state, x, true);
        excess = Math.max(excess, follow(FAST_MEAN, state[FAST_AVERAGE], least, excess));
        excess = Math.max(excess, follow(SLOW_MEAN, state[SLOW_AVERAGE], least, excess));
        excess = Math.max(excess, follow(VOLATILITY, state[MEAN_STEP], least, excess));
        excess = Math.max(excess, follow(Z_SCORE, z, 1, excess));
        excess = Math.max(excess, daily(x, least, excess));
        double score = isReady() ? report(Math.min(excess, MOST_EXCESS)) : 0;
        samples = Math.min(samples + 1, WARM_UP);
        return score;
    }

    private void average(double x) {
        approach(FAST_AVERAGE, x, Math.min(samples + 1, FAST));
        approach(SLOW_AVERAGE, x, Math.min(samples + 1, SLOW));
        approach(MEAN_STEP, Math.abs((float) x - state[LAST]), Math.min(samples + 1, SLOW));
        approach(HOUR_MEAN, x, ++samplesInHour);
        state[LAST] = (float) x;
    }

    private void approach(int index, double target, int steps) {
        state[index] += (float) ((target - state[index]) / steps);
    }

    /// Huber's estimates of centre and spread: an outlier counts only as three times the spread.
    private double zScore(double x, double least) {
        double deviation = x - state[CENTRE];
        double spread = state[SPREAD];
        double z = deviation / (spread + Math.max(least, 0.02 * VALUE.range(state)));
        double clipped = spread == 0 || samples < FAST ? deviation : Math.clamp(deviation, -3 * spread, 3 * spread);
        approach(CENTRE, state[CENTRE] + clipped, Math.min(samples + 1, SLOW));
        approach(SPREAD, samples == 0 ? 0 : Math.abs(clipped), Math.min(samples + 1, SLOW));
        return Math.clamp(z, -100, 100);
    }

    private double follow(Envelope envelope, double value, double least, double found) {
        // The averages are unsteady at first.
        if (samples <= SLOW) {
            envelope.begin(state, value);
        }
        double excess = envelope.excess(state, value, least);
        envelope.learn(state, value, !isReady() || settling > 0 || Math.max(found, excess) > 1);
        return excess;
    }

    /// Compares with the same hour of earlier days. The first day gives the profile, and the second its usual error.
    private double daily(double x, double least, double found) {
        float usual = state[PROFILE + Math.floorMod(hour, HOURS)];
        if (Float.isNaN(usual)) {
            return 0;
        }
        approach(RESIDUAL, x - usual, FAST);
        if (dailySince < 0) {
            dailySince = hours;
            DAILY.begin(state, state[RESIDUAL]);
        }
        if (hours - dailySince < HOURS) {
            DAILY.learn(state, state[RESIDUAL], true);
            return 0;
        }
        return follow(DAILY, state[RESIDUAL], least, found);
    }

    private void turnHour(int now) {
        if (now != hour && samplesInHour > 0) {
            int slot = PROFILE + Math.floorMod(hour, HOURS);
            if (Float.isNaN(state[slot])) {
                state[slot] = state[HOUR_MEAN];
            }
            approach(slot, state[HOUR_MEAN], Math.min(hours / HOURS + 1, PROFILE_DAYS));
            // Only hours with samples count, so neither a long gap nor a jump of the clock erases the extremes.
            ENVELOPES.forEach(envelope -> envelope.narrow(state, FADING_PER_HOUR));
            samplesInHour = 0;
            hours++;
        }
        hour = now;
    }

    /// An excess of one margin has the score [#THRESHOLD]. One event is reported once, unless it becomes much larger.
    private double report(double excess) {
        if (settling > 0) {
            settling--;
            if (excess <= Math.max(MOST_RANGES, 2 * state[REPORTED])) {
                return 0;
            }
        }
        if (excess > 1) {
            settling = SETTLING;
            state[REPORTED] = (float) excess;
        }
        // Three decimals compress well. Rounding up keeps an anomaly above the threshold.
        return Math.ceil(1000 * excess / (excess + (1 - THRESHOLD) / THRESHOLD)) / 1000;
    }

    /// Saves what the detector has learned.
    public void write(ByteBuffer out) {
        for (float value : state) {
            out.putFloat(value);
        }
        out.putInt(samples).putInt(hour).putInt(samplesInHour);
        out.putInt(hours).putInt(dailySince).putInt(settling);
    }

    /// Restores what [#write] has saved.
    public static Detector read(ByteBuffer in) {
        var detector = new Detector();
        for (int i = 0; i < detector.state.length; i++) {
            detector.state[i] = in.getFloat();
        }
        detector.samples = in.getInt();
        detector.hour = in.getInt();
        detector.samplesInHour = in.getInt();
        detector.hours = in.getInt();
        detector.dailySince = in.getInt();
        detector.settling = in.getInt();
        return detector;
    }
}
