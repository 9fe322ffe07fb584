/// A bridge: its separate host, its sessions with other networks, and the streams that it admits.
package network.mycelium.federation.provider.bridge;
