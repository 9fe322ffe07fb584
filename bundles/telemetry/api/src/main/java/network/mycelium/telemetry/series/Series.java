package network.mycelium.telemetry.series;

/// The samples of one series, in ascending order of time. Immutable.
public final class Series {
    private final Labels labels;
    private final long[] times;
    private final double[] values;
    private final int size;

    /// Takes the first `size` elements of the arrays without a copy. The caller must not change them afterwards.
    ///
    /// @throws IllegalArgumentException if an array is shorter
    public Series(Labels labels, long[] times, double[] values, int size) {
        if (size < 0 || size > times.length || size > values.length) {
            throw new IllegalArgumentException("The arrays do not hold " + size + " samples.");
        }
        this.labels = labels;
        this.times = times;
        this.values = values;
        this.size = size;
    }

    /// A series with one sample.
    public static Series of(Labels labels, long time, double value) {
        return new Series(labels, new long[] {time}, new double[] {value}, 1);
    }

    /// What identifies the series.
    public Labels labels() {
        return labels;
    }

    /// The number of samples.
    public int size() {
        return size;
    }

    /// The time of a sample, for an index below [#size].
    public long time(int index) {
        return times[index];
    }

    /// The value of a sample, for an index below [#size].
    public double value(int index) {
        return values[index];
    }

    @Override
    public String toString() {
        return labels + " with " + size + " samples";
    }
}
