/// Circuit relay v2 (libp2p/specs, `relay/circuit-v2.md`): the relay, its client, and the forwarding of ticket holders.
package network.mycelium.nat.relay;
