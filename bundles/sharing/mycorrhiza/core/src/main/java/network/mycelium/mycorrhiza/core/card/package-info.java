/// A member's part in the topology: its card, its links, and the cards of the others.
package network.mycelium.mycorrhiza.core.card;
