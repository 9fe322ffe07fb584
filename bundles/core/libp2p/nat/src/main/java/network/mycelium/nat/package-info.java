/// The component `nat`: it connects members behind routers by relays and hole punching.
package network.mycelium.nat;
