/// The algorithms of capsules and jobs.
package network.mycelium.capsules.core;
