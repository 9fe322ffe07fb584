/// What all parts of the component need to know about members and addresses.
package network.mycelium.nat.peer;
