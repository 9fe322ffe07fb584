package network.mycelium.mycorrhiza.core.forecast;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import network.mycelium.mycorrhiza.core.forecast.Prediction.Estimate;
import network.mycelium.mycorrhiza.core.forecast.Prediction.PastError;

/// Predicts the demand of a future hour from the demand of past hours.
public final class DemandForecaster {
    /// The shortest history that gives a forecast.
    public static final int MIN_HISTORY_HOURS = 2 * DemandModel.DAY;
    /// The longest horizon: four weeks.
    public static final int MAX_HORIZON_HOURS = 4 * DemandModel.WEEK;

    /// A model fitted to an earlier part of the history, and the demand that it should have predicted.
    private record Trial(DemandModel model, double actual) {}

    private DemandForecaster() {}

    /// @param hourly the demand of each hour, oldest first, as [DemandHistory#hourly()] returns it
    /// @param horizonHours 1 is the hour that follows the history
    /// @throws IllegalArgumentException if the horizon is out of range, or a demand is negative or not finite
    public static Prediction predict(double[] hourly, int horizonHours) {
        if (horizonHours < 1 || horizonHours > MAX_HORIZON_HOURS) {
            throw new IllegalArgumentException(
                    "Invalid horizon " + horizonHours + ": expected 1 to " + MAX_HORIZON_HOURS + " hours.");
        }
        for (double demand : hourly) {
            requireAmount(demand);
        }
        if (hourly.length < MIN_HISTORY_HOURS) {
            return new Prediction.TooLittleHistory(hourly.length, MIN_HISTORY_HOURS);
        }
        DemandModel model = new DemandModel(hourly, hourly.length);
        List<Trial> trials = trials(hourly, horizonHours);
        return new Prediction.Forecast(
                horizonHours,
                hourly.length,
                model.season(),
                model.level(),
                model.cycle(horizonHours),
                model.season() == DemandModel.WEEK ? OptionalDouble.of(model.weeklyRate()) : OptionalDouble.empty(),
                estimate(model, trials, fitted -> fitted.formula(horizonHours)),
                estimate(model, trials, fitted -> fitted.seasonalNaive(horizonHours)),
                estimate(model, trials, DemandModel::lastValue));
    }

    static void requireAmount(double demand) {
        if (!Double.isFinite(demand) || demand < 0) {
            throw new IllegalArgumentException("Invalid demand " + demand + ": expected a finite number of 0 or more.");
        }
    }

    private static List<Trial> trials(double[] hourly, int horizon) {
        List<Trial> trials = new ArrayList<>();
        int first = Math.max(hourly.length - DemandModel.WEEK, MIN_HISTORY_HOURS + horizon - 1);
        for (int hour = first; hour < hourly.length; hour++) {
            trials.add(new Trial(new DemandModel(hourly, hour - horizon + 1), hourly[hour]));
        }
        return trials;
    }

    private static Estimate estimate(DemandModel model, List<Trial> trials, ToDoubleFunction<DemandModel> method) {
        double demand = method.applyAsDouble(model);
        if (trials.isEmpty()) {
            return new Estimate(demand, Optional.empty());
        }
        ToDoubleFunction<Trial> error = trial -> Math.abs(method.applyAsDouble(trial.model()) - trial.actual());
        OptionalDouble mape = trials.stream()
                .filter(trial -> trial.actual() > 0)
                .mapToDouble(trial -> 100 * error.applyAsDouble(trial) / trial.actual())
                .average();
        double meanAbsolute = trials.stream().mapToDouble(error).sum() / trials.size();
        return new Estimate(demand, Optional.of(new PastError(trials.size(), meanAbsolute, mape)));
    }
}
