/// What a seed spore says, byte by byte: `seed.proto`. Reading and writing them at their places, and who may
/// sign one, is the provider's.
package network.mycelium.identity.core.seed;
