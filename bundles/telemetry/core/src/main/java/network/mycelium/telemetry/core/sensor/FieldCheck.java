package network.mycelium.telemetry.core.sensor;

import java.util.OptionalLong;
import network.mycelium.telemetry.core.wire.SensorFieldState;

/// Learns how one field usually behaves, and then notices when it is stuck or drifts. Not thread-safe.
///
/// The baseline is fixed after the learning period, because one that adapts would follow a slow drift.
final class FieldCheck {
    static final int MIN_READINGS = 30;
    /// A field is checked only if it rose and fell this often. That excludes constants and counters.
    private static final int MIN_CHANGES = 5;

    private static final int MIN_STUCK_RUN = 10;
    private static final double STUCK_PROBABILITY = 1e-9;
    private static final int DRIFT_DEVIATIONS = 4;
    /// So many readings in a row begin or end a drift, so that a spike does neither.
    private static final int DRIFT_RUN = 3;

    private final SensorFieldState.Builder state;
    /// The readings in a row that contradict the present verdict on drift; negative for those below the range.
    private int contrary;
    /// The monotonic time of the previous reading. Maintenance and downtime do not count as learning.
    private OptionalLong previous = OptionalLong.empty();

    FieldCheck(SensorFieldState saved) {
        state = saved.toBuilder();
    }

    SensorFieldState state() {
        return state.build();
    }

    double last() {
        return state.getLast();
    }

    /// Takes a reading without learning or judging it, and withdraws the findings.
    void skip(double value) {
        state.setLast(value).setRun(1).setDrifting(false);
        contrary = 0;
        previous = OptionalLong.empty();
    }

    /// @param now monotonic milliseconds
    /// @param period the length of the learning period in milliseconds
    /// @return whether learning has ended, or a finding has changed
    boolean add(double value, long now, long period) {
        boolean wasStuck = stuck();
        int change = state.getCount() == 0 ? 0 : Double.compare(value, state.getLast());
        state.setRun(change == 0 ? state.getRun() + 1 : 1).setLast(value);
        if (!state.getLearned()) {
            learn(value, change, now - previous.orElse(now));
            previous = OptionalLong.of(now);
            state.setLearned(state.getCount() >= MIN_READINGS && state.getMillis() >= period);
            return state.getLearned();
        }
        boolean driftChanged = varies() && judgeDrift(value);
        return driftChanged || stuck() != wasStuck;
    }

    private void learn(double value, int change, long millis) {
        boolean first = state.getCount() == 0;
        long count = state.getCount() + 1;
        double delta = value - state.getMean();
        double mean = state.getMean() + delta / count;
        state.setCount(count)
                .setMillis(state.getMillis() + millis)
                .setMean(mean)
                .setSquares(state.getSquares() + delta * (value - mean))
                .setMin(first ? value : Math.min(value, state.getMin()))
                .setMax(first ? value : Math.max(value, state.getMax()))
                .setRises(state.getRises() + (change > 0 ? 1 : 0))
                .setFalls(state.getFalls() + (change < 0 ? 1 : 0))
                .setLongestRun(Math.max(state.getLongestRun(), state.getRun()))
                .setAnalog(state.getAnalog() || (value != 0 && value != 1));
    }

    private boolean judgeDrift(double value) {
        if (state.getDrifting()) {
            contrary = value >= state.getMin() && value <= state.getMax() ? contrary + 1 : 0;
        } else {
            double deviation = Math.sqrt(state.getSquares() / (state.getCount() - 1));
            double low = Math.min(state.getMean() - DRIFT_DEVIATIONS * deviation, state.getMin() - deviation);
            double high = Math.max(state.getMean() + DRIFT_DEVIATIONS * deviation, state.getMax() + deviation);
            if (value > high) {
                contrary = Math.max(contrary, 0) + 1;
            } else {
                contrary = value < low ? Math.min(contrary, 0) - 1 : 0;
            }
        }
        if (Math.abs(contrary) < DRIFT_RUN) {
            return false;
        }
        contrary = 0;
        state.setDrifting(!state.getDrifting());
        return true;
    }

    private boolean varies() {
        return state.getLearned() && state.getAnalog() && Math.min(state.getRises(), state.getFalls()) >= MIN_CHANGES;
    }

    boolean learning() {
        return !state.getLearned();
    }

    boolean drifting() {
        return state.getDrifting();
    }

    /// A coarse sensor repeats its value often, and a solar panel all night. The run has to be unlikely for both.
    boolean stuck() {
        if (!varies() || state.getRun() < Math.max(MIN_STUCK_RUN, 4 * state.getLongestRun())) {
            return false;
        }
        long repeats = state.getCount() - 1 - state.getRises() - state.getFalls();
        double repeatRate = (repeats + 2.0) / (state.getCount() + 2.0);
        return Math.pow(repeatRate, state.getRun() - 1.0) < STUCK_PROBABILITY;
    }
}
