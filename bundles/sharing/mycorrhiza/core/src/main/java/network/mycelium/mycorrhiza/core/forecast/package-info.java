/// Forecasts of hourly demand, each with the error that its method made on the same history.
package network.mycelium.mycorrhiza.core.forecast;
