/// Flow control, encodings and input of streams.
package network.mycelium.telemetry.core.stream;
