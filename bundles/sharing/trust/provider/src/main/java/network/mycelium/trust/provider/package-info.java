/// Keeps what this node saw of others, and lets it count where something is given power.
package network.mycelium.trust.provider;
