/// The client that sends a command to the running node over its control socket.
package network.mycelium.launcher.client;
