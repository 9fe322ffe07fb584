package network.mycelium.mycorrhiza.core.forecast;

import java.util.Optional;
import java.util.OptionalDouble;

/// The result of [DemandForecaster#predict].
public sealed interface Prediction {
    /// The history is too short to show a daily cycle.
    record TooLittleHistory(int hours, int neededHours) implements Prediction {
        /// A sentence for the user.
        public String reason() {
            return "A forecast requires " + neededHours + " hours of history, and this node has " + hours + ".";
        }
    }

    /// The demand of one future hour by three methods.
    ///
    /// @param seasonHours the length of the cycle: 168 with two weeks of history, otherwise 24
    /// @param historical the present level of demand, without its cycle
    /// @param cycle the multiplier of the predicted hour
    /// @param weeklyRate the growth per week relative to `historical`; empty before two weeks of history
    /// @param formula `historical * cycle * (1 + weeklyRate * horizonHours / 168)`, and never below zero
    /// @param seasonalNaive the latest demand at the same point of the cycle
    /// @param lastValue the demand of the last hour
    record Forecast(
            int horizonHours,
            int historyHours,
            int seasonHours,
            double historical,
            double cycle,
            OptionalDouble weeklyRate,
            Estimate formula,
            Estimate seasonalNaive,
            Estimate lastValue)
            implements Prediction {}

    /// @param demand in the unit of the history
    /// @param pastError empty if the history is too short to try the method at this horizon
    record Estimate(double demand, Optional<PastError> pastError) {}

    /// The error of a method over the last week. Each forecast read only the hours before its horizon.
    ///
    /// @param forecasts how many hours were predicted
    /// @param meanAbsolute in the unit of the history
    /// @param mape the mean absolute percentage error of the hours with demand; empty if none had any
    record PastError(int forecasts, double meanAbsolute, OptionalDouble mape) {}
}
