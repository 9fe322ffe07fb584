/// The encoding of capsules, as `capsule.cddl` defines it.
package network.mycelium.capsules.core.format;
