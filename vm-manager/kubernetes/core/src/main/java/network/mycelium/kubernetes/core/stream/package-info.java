/// The wire formats of exec and port forwarding: WebSocket and SPDY frames, over blocking streams.
package network.mycelium.kubernetes.core.stream;
