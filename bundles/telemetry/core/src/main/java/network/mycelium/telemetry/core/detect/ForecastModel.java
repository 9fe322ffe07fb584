package network.mycelium.telemetry.core.detect;

import java.util.Arrays;

/// Predicts evenly spaced values. A model sees only the values before the origin of a prediction.
interface ForecastModel {
    /// The name that users see.
    String name();

    /// @param origins ascending; each is the number of known values
    /// @return the next values after each origin
    double[][] predict(double[] values, int[] origins, int steps);

    /// Repeats the last season.
    record SeasonalNaive(int season) implements ForecastModel {
        @Override
        public String name() {
            return "seasonal-naive";
        }

        @Override
        public double[][] predict(double[] values, int[] origins, int steps) {
            double[][] all = new double[origins.length][steps];
            for (int i = 0; i < origins.length; i++) {
                int start = origins[i] - season;
                Arrays.setAll(all[i], step -> values[start + step % season]);
            }
            return all;
        }
    }

    /// Extends the least-squares line through the last values.
    record Linear(int window) implements ForecastModel {
        @Override
        public String name() {
            return "linear";
        }

        @Override
        public double[][] predict(double[] values, int[] origins, int steps) {
            double[][] all = new double[origins.length][steps];
            for (int i = 0; i < origins.length; i++) {
                int size = Math.min(window, origins[i]);
                int start = origins[i] - size;
                double middle = (size - 1) / 2.0;
                double mean = Arrays.stream(values, start, origins[i]).sum() / size;
                double covariance = 0;
                double variance = 0;
                for (int at = 0; at < size; at++) {
                    covariance += (at - middle) * (values[start + at] - mean);
                    variance += (at - middle) * (at - middle);
                }
                double slope = covariance / variance;
                Arrays.setAll(all[i], step -> mean + slope * (size + step - middle));
            }
            return all;
        }
    }

    /// Additive Holt-Winters. With a season of 1 it is Holt's method.
    ///
    /// @param alpha the share of an error that moves the level
    /// @param beta the share that moves the trend
    /// @param gamma the share that moves the seasonal value
    /// @param carry the share of the last error that remains after each step
    /// @param robust whether an outlier counts only as twice the usual error
    record HoltWinters(int season, double alpha, double beta, double gamma, double carry, boolean robust)
            implements ForecastModel {
        private static final double SCALE_WEIGHT = 0.05;

        @Override
        public String name() {
            return "holt-winters";
        }

        @Override
        public double[][] predict(double[] values, int[] origins, int steps) {
            double level = Arrays.stream(values, 0, season).sum() / season;
            double[] seasonal = new double[season];
            for (int i = 0; i < season; i++) {
                seasonal[i] = values[i] - level;
            }
            double trend = 0;
            double scale = 0;
            double rest = 0;
            double[][] all = new double[origins.length][steps];
            int known = season;
            for (int i = 0; i < origins.length; i++) {
                for (; known < origins[i]; known++) {
                    int slot = known % season;
                    double error = values[known] - level - trend - seasonal[slot];
                    double used = robust && scale > 0 ? Math.max(-2 * scale, Math.min(2 * scale, error)) : error;
                    scale += (Math.abs(used) - scale) * Math.max(SCALE_WEIGHT, 1.0 / (known - season + 1));
                    level += trend + alpha * used;
                    trend += beta * used;
                    // The first seasons are averaged, so that the noise of the very first does not persist.
                    int seasons = known / season + 1;
                    seasonal[slot] += season == 1 ? 0 : Math.max(gamma, 1.0 / seasons) * (1 - alpha) * used;
                    rest = (1 - alpha) * used;
                }
                double carried = rest;
                for (int step = 0; step < steps; step++) {
                    carried *= carry;
                    all[i][step] = level + (step + 1) * trend + seasonal[(known + step) % season] + carried;
                }
            }
            return all;
        }
    }
}
