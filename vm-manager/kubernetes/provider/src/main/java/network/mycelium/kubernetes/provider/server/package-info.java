/// The HTTP side of the API: routing, access, discovery, lists and watches.
package network.mycelium.kubernetes.provider.server;
