/// Seed spores: where they are kept, who may sign them, and the way back by them for a node that was cut off.
package network.mycelium.identity.provider.seed;
