package network.mycelium.telemetry.provider.collect;

import java.util.List;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;

/// One reading of the node and its host.
///
/// @param source the labels of the node's own series
/// @param samples stale markers included
public record Round(long time, Labels source, List<Sample> samples, List<RaplZone> zones) {}
