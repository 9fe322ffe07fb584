/// Containers of any node as if they were here: their logs, and programs in them.
package network.mycelium.containers.provider.remote;
