/// Renders series as sparklines, CSV and SVG.
package network.mycelium.telemetry.core.chart;
