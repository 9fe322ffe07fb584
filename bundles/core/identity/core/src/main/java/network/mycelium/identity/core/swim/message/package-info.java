/// The messages of the membership protocol. `swim.proto` defines their encoding.
package network.mycelium.identity.core.swim.message;
