/// Stores streams, and serves them to members, over HTTP and in the shell.
package network.mycelium.telemetry.provider.stream;
