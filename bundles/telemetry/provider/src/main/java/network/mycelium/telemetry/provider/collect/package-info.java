/// Samples the node's own metrics and its host.
package network.mycelium.telemetry.provider.collect;
