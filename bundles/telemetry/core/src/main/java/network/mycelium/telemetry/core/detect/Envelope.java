package network.mycelium.telemetry.core.detect;

/// The extremes that one statistic of a series has reached. They lie in a detector's array, to spare object headers.
///
/// @param at the index of the first of its [#SIZE] floats
/// @param margin the distance beyond an extreme at which a value is an anomaly, as a share of the range
/// @param lag the samples over which the bounds follow a new extreme, so that a slow departure can add up
record Envelope(int at, double margin, int lag) {
    static final int SIZE = 4;

    private static final int LOW = 0;
    private static final int HIGH = 1;
    private static final int LOWEST = 2;
    private static final int HIGHEST = 3;

    void begin(float[] state, double value) {
        for (int i = 0; i < SIZE; i++) {
            state[at + i] = (float) value;
        }
    }

    double range(float[] state) {
        return (double) state[at + HIGH] - state[at + LOW];
    }

    /// How far a value is beyond the bounds, in margins.
    ///
    /// @param leastRange replaces a smaller range
    double excess(float[] state, double value, double leastRange) {
        float rounded = (float) value;
        double beyond = Math.max(rounded - state[at + HIGH], state[at + LOW] - rounded);
        return beyond <= 0 ? 0 : beyond / (margin * Math.max(range(state), leastRange));
    }

    /// Limits a value to a distance from the bounds.
    double clamp(float[] state, double value, double distance) {
        return Math.max(state[at + LOW] - distance, Math.min(state[at + HIGH] + distance, value));
    }

    void learn(float[] state, double value, boolean atOnce) {
        float steps = atOnce ? 1 : lag;
        state[at + LOWEST] = Math.min(state[at + LOWEST], (float) value);
        state[at + HIGHEST] = Math.max(state[at + HIGHEST], (float) value);
        state[at + LOW] = state[at + LOWEST] + (state[at + LOW] - state[at + LOWEST]) * (1 - 1 / steps);
        state[at + HIGH] = state[at + HIGHEST] + (state[at + HIGH] - state[at + HIGHEST]) * (1 - 1 / steps);
    }

    /// Narrows the range by a share, so that old extremes fade.
    void narrow(float[] state, double share) {
        float each = (float) (range(state) * share / 2);
        state[at + LOW] += each;
        state[at + LOWEST] += each;
        state[at + HIGH] -= each;
        state[at + HIGHEST] -= each;
    }
}
